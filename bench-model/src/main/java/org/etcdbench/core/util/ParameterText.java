package org.etcdbench.core.util;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The form in which results store the parameters of a custom test: {@code keys=10, mode=fast}. */
public final class ParameterText {
  private static final String SEPARATOR = ", ";

  private ParameterText() {}

  /** Names must contain no {@code =}, and neither names nor values a comma. */
  public static String format(Map<String, String> parameters) {
    return Joiner.on(SEPARATOR).withKeyValueSeparator('=').join(parameters);
  }

  /** Skips parts without a name, which an imported table may have. */
  public static Map<String, String> parse(String text) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String part : Splitter.on(SEPARATOR).split(text)) {
      int sign = part.indexOf('=');
      if (sign > 0) {
        parameters.put(part.substring(0, sign), part.substring(sign + 1));
      }
    }
    return Collections.unmodifiableMap(parameters);
  }
}
