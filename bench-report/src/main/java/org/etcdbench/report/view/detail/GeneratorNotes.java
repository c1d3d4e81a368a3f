package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.util.OtherProcesses;

/**
 * Summarizes the load generator's pauses, and whether its request counts match the members'. Only
 * runs with a mismatch are named.
 */
public final class GeneratorNotes {
  /** The tolerated difference between the two request counts, in percent. */
  private static final double AGREEMENT_PCT = 0.5;

  private GeneratorNotes() {}

  /** Empty if the generator was not observed. */
  public static List<String> sentences(List<ScenarioResult> rows) {
    List<String> sentences = new ArrayList<>();
    pauses(rows, sentences);
    OtherProcesses.clause(rows.stream()).ifPresent(text -> sentences.add(text + "."));
    counts(rows, sentences);
    return sentences;
  }

  private static void pauses(List<ScenarioResult> rows, List<String> sentences) {
    List<GeneratorPauses> all =
        rows.stream()
            .flatMap(row -> row.measuredRuns().stream())
            .flatMap(run -> run.observations().stream())
            .flatMap(observed -> observed.generatorPauses().stream())
            .toList();
    max(all, GeneratorPauses::hiccupPct)
        .ifPresent(
            pct ->
                sentences.add(
                    "The load generator was paused for up to "
                        + Units.fixed(pct, 2)
                        + "% of a run (garbage collection: "
                        + Units.fixed(max(all, GeneratorPauses::gcPct).orElse(0), 2)
                        + "%). The longest pause was "
                        + ms(max(all, GeneratorPauses::longestNs).orElse(0))
                        + ", and the p99.9 pause was "
                        + ms(max(all, pauses -> pauses.hiccups().p999Ns()).orElse(0))
                        + "."));
  }

  private static OptionalDouble max(
      List<GeneratorPauses> all, ToDoubleFunction<GeneratorPauses> of) {
    return all.stream().mapToDouble(of).filter(value -> !Double.isNaN(value)).max();
  }

  private static String ms(double ns) {
    return Units.fixed(ns / Units.NS_PER_MS, 1) + " ms";
  }

  private static void counts(List<ScenarioResult> rows, List<String> sentences) {
    RowLabels labels = RowLabels.of(rows, Set.of());
    List<Double> agreeing = new ArrayList<>();
    for (ScenarioResult row : rows) {
      for (RunResult run : row.measuredRuns()) {
        Optional<ServerCount> count = run.observations().flatMap(Observations::countedByServer);
        double offPct = count.map(GeneratorNotes::offPct).orElse(Double.NaN);
        if (offPct > AGREEMENT_PCT && exceedsInFlight(row, run, count.orElseThrow())) {
          sentences.add(
              labels.of(row) + ", run " + run.run() + ": " + mismatch(count.orElseThrow()));
        } else if (!Double.isNaN(offPct)) {
          agreeing.add(offPct);
        }
      }
    }
    if (!agreeing.isEmpty()) {
      sentences.add(
          "Client and server request counts match, within "
              + Units.percent(Collections.max(agreeing), 2)
              + ".");
    }
  }

  /** Requests in flight at the end of an iteration may be counted by only one side. */
  private static boolean exceedsInFlight(ScenarioResult row, RunResult run, ServerCount count) {
    long inFlight = (long) row.clients().orElse(0) * run.measured().size();
    return Math.abs(count.server() - count.client()) > inFlight;
  }

  private static String mismatch(ServerCount count) {
    return "members counted "
        + count.server()
        + " requests but the generator counted "
        + count.client()
        + ": other clients used the cluster, or requests were lost or sent twice.";
  }

  private static double offPct(ServerCount count) {
    return Math.abs(count.ratio() - 1) * PERCENT;
  }
}
