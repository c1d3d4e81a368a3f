package org.etcdbench.report.gate;

import static org.etcdbench.core.util.Units.PERCENT;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.EffectSize;
import org.etcdbench.report.stats.RatioEstimate;

/** Formats the cells of the gate's table. JUnit output includes them, so they must stay stable. */
final class GateCells {
  private static final double MIN_P = 0.001;
  private static final int MIN_DECIMALS = 3;
  private static final int MAX_DECIMALS = 6;

  /** One line of the table. The cells of an estimate are empty if there is none. */
  record Row(
      String metric,
      String baseline,
      String now,
      String ratio,
      String interval,
      String effect,
      String p,
      String verdict) {}

  /** Enough decimal places that no ratio is rounded onto or across a limit. */
  private final int ratioDecimals;

  GateCells(GateReport report) {
    this.ratioDecimals =
        IntStream.range(MIN_DECIMALS, MAX_DECIMALS)
            .filter(
                decimals ->
                    report.figures().stream().noneMatch(figure -> misleads(figure, decimals)))
            .findFirst()
            .orElse(MAX_DECIMALS);
  }

  private static boolean misleads(GatedFigure figure, int decimals) {
    RatioEstimate estimate = figure.candidate().estimate();
    double factor = 1 + figure.candidate().tolerance();
    // the throughput at a fixed rate differs from 1 in its last digits only
    double[] limits = {1 / factor, figure.showsSlowdown() ? 1 : factor, factor};
    DoubleStream ends =
        estimate.interval95().stream().flatMapToDouble(of -> DoubleStream.of(of.low(), of.high()));
    return DoubleStream.concat(DoubleStream.of(estimate.ratio()), ends)
        .anyMatch(
            ratio -> DoubleStream.of(limits).anyMatch(limit -> misleads(ratio, limit, decimals)));
  }

  private static boolean misleads(double ratio, double limit, int decimals) {
    int printed = rounded(ratio, decimals).compareTo(rounded(limit, decimals));
    return printed != Double.compare(ratio, limit);
  }

  private static BigDecimal rounded(double value, int decimals) {
    return BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP);
  }

  private String digits(double ratio) {
    return rounded(ratio, ratioDecimals).toPlainString();
  }

  String ratio(double ratio) {
    return digits(ratio) + "x";
  }

  /** Whether the printed ratio equals the quotient of the figure's two values. */
  boolean isQuotient(GatedFigure figure) {
    Difference difference = figure.candidate().difference();
    double quotient = difference.other() / difference.base();
    return Double.isFinite(quotient)
        && digits(quotient).equals(digits(figure.candidate().estimate().ratio()));
  }

  /** Whether the figure is a latency that was measured under a CPU quota. */
  static boolean throttled(GatedFigure figure) {
    return figure.candidate().row().throttled()
        && figure.candidate().difference().metric().unit() == Metric.Unit.NS;
  }

  Row row(GatedFigure figure) {
    RatioEstimate estimate = figure.candidate().estimate();
    Metric metric = figure.candidate().difference().metric();
    return new Row(
        name(figure),
        metric.unit().format(figure.candidate().difference().base()),
        value(figure),
        ratio(estimate.ratio()),
        estimate.interval95().map(ci -> digits(ci.low()) + "-" + digits(ci.high())).orElse(""),
        figure.candidate().effect().map(EffectSize::brief).orElse(""),
        p(figure.adjustedP(), figure.candidate().alpha()),
        verdict(figure));
  }

  static String name(GatedFigure figure) {
    return figure.candidate().difference().metric().name() + (throttled(figure) ? "*" : "");
  }

  static String value(GatedFigure figure) {
    Difference difference = figure.candidate().difference();
    return (figure.lowerBound() ? ">=" : "")
        + difference.metric().unit().format(difference.other());
  }

  static Row errorRow(GatedErrors errors) {
    return new Row(
        "errors",
        percent(errors.knownBaseRate()),
        percent(errors.knownRate()),
        "",
        "",
        "",
        "",
        verdict(errors));
  }

  private static String verdict(GatedErrors errors) {
    return switch (errors.verdict()) {
      case PASS, IMPROVEMENT -> errors.verdict().label();
      case INCONCLUSIVE -> errors.verdict().label() + ": error rate unknown";
      case REGRESSION -> "TOO MANY: more than " + percent(errors.limit());
    };
  }

  private static String verdict(GatedFigure figure) {
    Optional<String> detectable =
        figure
            .visible()
            .filter(change -> figure.verdict() == GateVerdict.INCONCLUSIVE)
            .map(change -> "can detect " + Units.share(change));
    Optional<String> hint = figure.runsNeeded().map(GateCells::runsNeeded).or(() -> detectable);
    return figure.verdict().label()
        + ": "
        + figure.reason()
        + hint.map(text -> " (" + text + ")").orElse("");
  }

  private static String runsNeeded(RunsAdvice needed) {
    if (needed.tooMany()) {
      return "needs longer runs or less noise";
    }
    return "needs " + (needed.leastOnly() ? "at least " : "") + needed.perSide() + " runs";
  }

  /** Uses more decimals if rounding would make the p-value look significant. */
  private static String p(double p, double alpha) {
    if (p < MIN_P) {
      return "<0.001";
    }
    boolean looksSmaller = p > alpha && p < alpha + MIN_P / 2;
    return Units.fixed(p, looksSmaller ? 6 : 3);
  }

  private static String percent(OptionalDouble share) {
    return share.isPresent() ? percent(share.getAsDouble()) : "unknown";
  }

  /** Formats a fraction as a percentage with up to four decimals. */
  static String percent(double share) {
    return Units.trimmed(share * PERCENT, 4) + "%";
  }
}
