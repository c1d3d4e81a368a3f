package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes as etcd's and Kubernetes' documentation write them. */
public final class Quantities {
  private static final Pattern FORM =
      Pattern.compile(
          "(-?\\d{1,18}(?:_\\d{1,18}){0,6}(?:\\.\\d{1,9})?)\\s?(?:([KMGTkmgt])([iI])?)?([Bb])?");
  private static final Pattern UNAMBIGUOUS =
      Pattern.compile("-?[\\d_.]+\\s?(?:B|[KMGT]iB?|[kMGT])?");
  private static final Pattern CPUS = Pattern.compile("-?\\d{1,9}(\\.\\d{1,9}|m)?");
  private static final String PREFIXES = "KMGT";

  private Quantities() {}

  /**
   * Reads a size such as {@code 256}, {@code 4KiB}, {@code 2Gi}, {@code 1.5GiB} or {@code 8GB}.
   * Units without an {@code i} are powers of 1,000.
   *
   * @return empty if the text is not a whole number of bytes
   */
  public static OptionalLong bytes(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    // Kubernetes reads 500m as half a byte, and most people mean 500 MB
    if (!matcher.matches() || text.strip().endsWith("m")) {
      return OptionalLong.empty();
    }
    String prefix = matcher.group(2);
    int power = prefix == null ? 0 : PREFIXES.indexOf(prefix.toUpperCase(Locale.ROOT)) + 1;
    BigDecimal unit = BigDecimal.valueOf(matcher.group(3) == null ? 1000 : 1024).pow(power);
    try {
      return OptionalLong.of(
          new BigDecimal(matcher.group(1).replace("_", "")).multiply(unit).longValueExact());
    } catch (ArithmeticException e) {
      return OptionalLong.empty();
    }
  }

  /**
   * Parses a size with an unambiguous unit: binary units, or Kubernetes' {@code k}, {@code M} and
   * {@code G}. Rejects {@code 4KB} and {@code 4K}, which often mean 4,096 bytes.
   */
  public static OptionalLong unambiguousBytes(String text) {
    return UNAMBIGUOUS.matcher(text.strip()).matches() ? bytes(text) : OptionalLong.empty();
  }

  /** Reads a number of CPUs such as {@code 0.5} or {@code 500m}; empty for other text. */
  public static OptionalDouble cpus(String text) {
    if (!CPUS.matcher(text).matches()) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(
        text.endsWith("m")
            ? Double.parseDouble(text.replace("m", "")) / 1000
            : Double.parseDouble(text));
  }
}
