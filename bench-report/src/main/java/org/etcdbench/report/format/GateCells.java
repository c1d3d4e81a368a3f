package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.GatedErrors;
import org.etcdbench.report.gate.GatedFigure;
import org.etcdbench.report.gate.RunsAdvice;
import org.etcdbench.report.gate.Tolerances;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.EffectSize;

/** The decision on a result in words and digits, the same in all forms. */
final class GateCells {
  static final List<String> HEADERS =
      List.of("test", "metric", "baseline", "now", "ratio", "95% CI", "pairwise", "p", "verdict");

  private static final double PERCENT = 100;
  private static final double LEAST_P = 0.001;

  private GateCells() {}

  /**
   * The decision, as one paragraph: what was found, what was compared with what, and how sure it
   * is.
   */
  static String headline(GateReport report) {
    return String.join(" ", sentences(report));
  }

  /** The verdict, what was compared, and how small a regression could have been detected. */
  static List<String> sentences(GateReport report) {
    String all = Units.count(report.figures().size(), "metric");
    String verdict =
        switch (report.verdict()) {
          case REGRESSION -> failed(report, all);
          case INCONCLUSIVE -> "INCONCLUSIVE: " + unknown(report, all);
          case PASS, IMPROVEMENT -> "PASS: no regression in " + all;
        };
    String compared =
        "Compared " + report.result() + " with " + GateSureness.baseline(report) + ".";
    String unseen = report.verdict() == GateVerdict.REGRESSION ? "" : GateSureness.ofUnseen(report);
    return unseen.isEmpty()
        ? List.of(verdict + ".", compared)
        : List.of(verdict + ".", compared, unseen);
  }

  /** More errors than may be are no regression: there may have been even more before. */
  private static String failed(GateReport report, String all) {
    long worse = report.count(GateVerdict.REGRESSION);
    String slower = worse + " of " + all + " got worse" + GateSureness.ofFound(report);
    int rows = (int) report.rows(GateVerdict.REGRESSION);
    String errors = Units.count(rows, "test") + " had over " + mayFail(report) + " errors";
    if (worse == 0) {
      return "TOO MANY ERRORS: " + errors + "; " + slower;
    }
    return "REGRESSION: " + slower + (rows == 0 ? "" : "; " + errors);
  }

  private static String unknown(GateReport report, String all) {
    List<String> parts = new ArrayList<>();
    int rows = (int) report.rows(GateVerdict.INCONCLUSIVE);
    if (rows > 0) {
      parts.add("the error rate of " + Units.count(rows, "test") + " is unknown");
    }
    int withheld = report.errors().stream().mapToInt(of -> of.row().withheld().size()).sum();
    if (withheld > 0) {
      parts.add(Units.count(withheld, "metric") + " could not be checked");
    }
    long figures = report.count(GateVerdict.INCONCLUSIVE);
    parts.add(figures + " of " + all + " may be worse than the tolerance allows");
    return String.join("; ", parts);
  }

  /** What must be known besides, a sentence each. */
  static List<String> notes(GateReport report) {
    List<String> notes = toDo(report);
    runsNote(report).ifPresent(notes::add);
    GateSureness.note(report).ifPresent(notes::add);
    notes.add(
        "A metric is a regression if its p-value, adjusted for "
            + Units.count(report.figures().size(), "metric")
            + ", is at most "
            + percent(GateSureness.alpha(report))
            + " and the change exceeds its tolerance ("
            + tolerances(report)
            + "). At most "
            + mayFail(report)
            + " of requests may fail. "
            + GateSureness.pairs(report));
    return notes;
  }

  /** What is to be done for a better answer, and what none was asked of. */
  static List<String> toDo(GateReport report) {
    List<String> notes = new ArrayList<>();
    advice(report).ifPresent(notes::add);
    notes.addAll(notChecked(report));
    if (report.figures().stream().anyMatch(GateCells::throttled)) {
      notes.add("Latencies marked * include pauses imposed by a CPU quota.");
    }
    return notes;
  }

  static Optional<String> advice(GateReport report) {
    return report.advice().map(advice -> RowWords.capitalized(advice) + ".");
  }

  /** The tests and metrics that were skipped, a sentence each. */
  static List<String> notChecked(GateReport report) {
    List<String> notes = new ArrayList<>();
    if (!report.notGated().isEmpty()) {
      notes.add(
          "Not checked (missing from the baseline): " + String.join(", ", report.notGated()) + ".");
    }
    for (Metric metric : report.rules().metrics()) {
      long tests =
          report.errors().stream().filter(of -> of.row().skipped().contains(metric)).count();
      if (tests > 0) {
        notes.add(
            "Not checked (too few requests in a run): "
                + metric.name()
                + " of "
                + Units.count(tests, "test")
                + ". To check it, increase measurement.time.");
      }
      long withheld =
          report.errors().stream().filter(of -> of.row().withheld().contains(metric)).count();
      if (withheld > 0) {
        notes.add(
            "Not checked (distorted by load generator delays): "
                + metric.name()
                + " of "
                + Units.count(withheld, "test")
                + ". To check it, run on an idle machine.");
      }
    }
    return notes;
  }

  /** Whether the figure is a latency that was measured under a CPU quota. */
  static boolean throttled(GatedFigure figure) {
    return figure.candidate().row().throttled()
        && figure.candidate().difference().metric().unit() == Metric.Unit.NS;
  }

  /** What the runs behind a verdict mean; empty if there are none. */
  private static Optional<String> runsNote(GateReport report) {
    List<RunsAdvice> advice =
        report.figures().stream().flatMap(figure -> figure.runsNeeded().stream()).toList();
    List<String> parts = new ArrayList<>();
    if (advice.stream().anyMatch(RunsAdvice::tooMany)) {
      parts.add(
          "Where more than "
              + RunsAdvice.MOST
              + " runs per side would be needed, use longer runs or a quieter machine.");
    }
    if (advice.stream().anyMatch(of -> !of.leastOnly() && !of.tooMany())) {
      parts.add(
          "The number of runs needed is per side, and gives an 80% chance of detecting a difference as large as the tolerance.");
    }
    if (advice.stream().anyMatch(RunsAdvice::leastOnly)) {
      parts.add(
          "\"At least\" means that run-to-run variation is unknown, and that no difference can be significant with fewer runs per side.");
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", parts));
  }

  private static String mayFail(GateReport report) {
    return percent(report.rules().maxErrorRate());
  }

  private static String tolerances(GateReport report) {
    GateRatios ratios = GateRatios.of(report);
    return report.rules().metrics().stream()
        .map(metric -> tolerance(metric, report.rules().tolerances(), ratios))
        .collect(Collectors.joining("; "));
  }

  private static String tolerance(Metric metric, Tolerances tolerances, GateRatios ratios) {
    return metric.name()
        + " "
        + percent(tolerances.of(metric))
        + (metric.better() == Metric.Better.HIGHER ? ": ratio below " : ": ratio above ")
        + ratios.limit(tolerances.ratioLimit(metric));
  }

  /** A line of the table. */
  static List<String> cells(GatedFigure figure, GateRatios ratios) {
    Metric metric = figure.candidate().difference().metric();
    return List.of(
        figure.candidate().row().label(),
        metric.name() + (throttled(figure) ? "*" : ""),
        value(metric, figure.candidate().difference().base()),
        value(metric, figure.candidate().difference().other()),
        ratios.ratio(figure),
        ratios.interval(figure),
        figure.candidate().effect().map(EffectSize::brief).orElse(""),
        p(figure.adjustedP(), figure.candidate().alpha()),
        verdict(figure));
  }

  /** A line of the table. */
  static List<String> cells(GatedErrors errors) {
    return List.of(
        errors.row().label(),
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
    String runs =
        figure
            .runsNeeded()
            .map(needed -> " (" + words(needed) + ")")
            .orElseGet(() -> GateSureness.brackets(figure));
    return figure.verdict().label() + ": " + figure.reason() + runs;
  }

  private static String words(RunsAdvice needed) {
    if (needed.tooMany()) {
      return "needs longer runs or less noise";
    }
    return "needs " + (needed.leastOnly() ? "at least " : "") + needed.perSide() + " runs";
  }

  private static String value(Metric metric, double value) {
    return switch (metric.unit()) {
      case OPS_PER_SEC -> Units.fixed(value, Decimals.forRate(value)) + "/s";
      case NS ->
          Units.fixed(value / Units.NS_PER_MS, Decimals.forMs(value / Units.NS_PER_MS)) + " ms";
      case PERCENT -> Units.fixed(value, 1) + "%";
      case COUNT -> Units.fixed(value, 0);
    };
  }

  /** With more digits where three would be on the wrong side of the limit. */
  private static String p(double p, double alpha) {
    if (p < LEAST_P) {
      return "<0.001";
    }
    boolean looksSmaller = p > alpha && p < alpha + LEAST_P / 2;
    return String.format(Locale.ROOT, looksSmaller ? "%.6f" : "%.3f", p);
  }

  private static String percent(OptionalDouble share) {
    return share.isPresent() ? percent(share.getAsDouble()) : "unknown";
  }

  /** With as many digits as it has, up to four. */
  static String percent(double share) {
    String digits = String.format(Locale.ROOT, "%.4f", share * PERCENT);
    return digits.replaceAll("0+$", "").replaceAll("\\.$", "") + "%";
  }
}
