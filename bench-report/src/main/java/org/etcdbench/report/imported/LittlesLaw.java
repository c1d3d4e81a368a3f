package org.etcdbench.report.imported;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.jspecify.annotations.Nullable;

/** Reports how far an imported row deviates from Little's law (Little 1961, L = λW). */
final class LittlesLaw {
  /** The shortfall that the ramp-up and ramp-down of a short run can explain. */
  private static final double ROUGH_PCT = 10;

  private static final double TWO_DIGITS_BELOW = 10;

  private LittlesLaw() {}

  /** Returns the violation; empty if there is none or the row lacks the data to check. */
  static Optional<Finding> finding(ScenarioResult row, ImportedFigures figures) {
    if (!row.breaksLittlesLaw()) {
      return Optional.empty();
    }
    return Optional.of(new Finding(Finding.Code.LITTLES_LAW, words(row, figures)));
  }

  private static String words(ScenarioResult row, ImportedFigures figures) {
    int clients = row.clients().orElseThrow();
    double pct = row.littlesLawPct();
    String product =
        String.format(
            Locale.ROOT,
            "%s/s x %s ms = %s requests in flight, but the test has %s: ",
            plain(figures.okPerSec()),
            plain(figures.meanNs() == null ? null : figures.meanNs() / NS_PER_MS),
            digits(figures.underWay()),
            Units.count(clients, "client"));
    String size =
        Math.abs(pct) <= ROUGH_PCT
            ? rough(pct)
            : "the latency or the throughput is off by "
                + factor(figures.underWay() / clients)
                + ", so they cannot both describe the same requests";
    return product + size + failures(figures);
  }

  private static String rough(double pct) {
    return String.format(
        Locale.ROOT,
        pct < 0
            ? "%.1f%% fewer requests than expected, which the ramp-up and ramp-down of a short run"
                + " may explain"
            : "%.1f%% more requests than the clients can have in flight",
        Math.abs(pct));
  }

  private static String factor(double ratio) {
    return Units.fixed(ratio < 1 ? 1 / ratio : ratio, 1) + "x";
  }

  private static String failures(ImportedFigures figures) {
    Long errors = figures.errors();
    return errors == null || errors == 0
        ? ""
        : "; failed requests were also in flight, but are not included in the throughput or"
            + " latency";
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
