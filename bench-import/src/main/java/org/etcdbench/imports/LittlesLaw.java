package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** Reports how far an imported row deviates from Little's law (Little 1961, L = λW). */
final class LittlesLaw {
  /** A smaller excess is stated in percent, and a larger one as a factor. */
  private static final double SMALL_EXCESS_PCT = 10;

  private static final double TWO_DIGITS_BELOW = 10;

  private LittlesLaw() {}

  /** Returns the violation or a note on idle clients; empty if there is neither, or no data. */
  static Optional<Finding> finding(ScenarioResult row, ImportedFigures figures) {
    double pct = row.littlesLawPct();
    if (row.breaksLittlesLaw()) {
      return Optional.of(
          new Finding(Finding.Code.LITTLES_LAW, product(row, figures) + violation(pct)));
    }
    return pct < -row.littlesLawLimitPct()
        ? Optional.of(
            new Finding(Finding.Code.CLIENTS_IDLE, product(row, figures) + idle(-pct, figures)))
        : Optional.empty();
  }

  private static String product(ScenarioResult row, ImportedFigures figures) {
    return String.format(
        Locale.ROOT,
        "%s/s x %s ms = %s requests in flight, but the test has %s: ",
        plain(figures.okPerSec()),
        plain(figures.meanNs() == null ? null : figures.meanNs() / NS_PER_MS),
        digits(figures.underWay()),
        Units.count(row.clients().orElseThrow(), "client"));
  }

  private static String violation(double pct) {
    return pct > 0 && pct <= SMALL_EXCESS_PCT
        ? Units.percent(pct, 1) + " more requests than the clients can have in flight"
        : "the latency or the throughput is off by "
            + factor(1 + pct / Units.PERCENT)
            + (pct > 0
                ? ", so they cannot both describe the same requests"
                : ", which idle clients cannot explain; check the units");
  }

  private static String idle(double pct, ImportedFigures figures) {
    Long errors = figures.errors();
    return "clients were idle"
        + (errors == null || errors == 0 ? "" : ", or waited for requests that failed,")
        + " for "
        + Units.percent(pct, 1)
        + " of the time";
  }

  private static String factor(double ratio) {
    return Units.fixed(ratio < 1 ? 1 / ratio : ratio, 1) + "x";
  }

  private static String digits(double value) {
    return Units.fixed(value, value < TWO_DIGITS_BELOW ? 2 : 1);
  }

  private static String plain(@Nullable Double value) {
    if (value == null) {
      return "?";
    }
    return BigDecimal.valueOf(value)
        .setScale(3, RoundingMode.HALF_EVEN)
        .stripTrailingZeros()
        .toPlainString();
  }
}
