package org.etcdbench.runner;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Quantities;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;
import org.etcdbench.core.util.Units;

/**
 * Shows how a size such as {@code 4KB} was read. It often means 4,096 bytes, and tests whose keys
 * or values differ in size cannot be compared.
 */
final class DecimalSizes {
  private static final Set<Setting<?>> OF_KEYS_AND_VALUES =
      Set.of(Settings.KEY_SIZE, Settings.VALUE_SIZE, Settings.DB_VALUE_SIZE);

  private static final Pattern SIZE = Pattern.compile("(?i)(\\d[\\d_]*(?:\\.\\d+)?)\\s?([KM])i?B?");

  private DecimalSizes() {}

  static List<String> warnings(List<StatedValue> values) {
    return values.stream()
        .filter(value -> OF_KEYS_AND_VALUES.contains(value.setting()))
        .flatMap(
            value ->
                SIZE.matcher(value.text())
                    .results()
                    .filter(DecimalSizes::isAmbiguous)
                    .map(size -> warning(value.name(), size)))
        .distinct()
        .toList();
  }

  private static boolean isAmbiguous(MatchResult size) {
    return !size.group().toLowerCase(Locale.ROOT).contains("i")
        && Quantities.bytes(size.group()).isPresent()
        && Quantities.unambiguousBytes(size.group()).isEmpty();
  }

  private static String warning(String key, MatchResult size) {
    return key
        + " "
        + size.group()
        + " is read as "
        + Units.grouped((double) Quantities.bytes(size.group()).orElseThrow(), 0)
        + " bytes; for multiples of 1,024, write "
        + size.group(1)
        + size.group(2).toUpperCase(Locale.ROOT)
        + "iB";
  }
}
