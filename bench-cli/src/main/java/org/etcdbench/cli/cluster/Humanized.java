package org.etcdbench.cli.cluster;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Sizes as etcdctl prints them. */
final class Humanized {
  private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
  private static final BigDecimal THOUSAND = BigDecimal.valueOf(1000);
  private static final BigDecimal TEN = BigDecimal.TEN;

  private Humanized() {}

  /** Formats a size as go-humanize does: powers of 1000, with one decimal below 10 units. */
  static String bytes(long bytes) {
    if (bytes < TEN.intValue()) {
      return bytes + " B";
    }
    int unit = 0;
    BigDecimal size = BigDecimal.valueOf(bytes);
    while (size.compareTo(THOUSAND) >= 0) {
      size = size.divide(THOUSAND);
      unit++;
    }
    BigDecimal tenths = size.setScale(1, RoundingMode.HALF_UP);
    boolean whole = tenths.compareTo(TEN) >= 0;
    BigDecimal shown = whole ? tenths.setScale(0, RoundingMode.HALF_EVEN) : tenths;
    return shown.toPlainString() + " " + UNITS.get(unit);
  }
}
