package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.Results;

/** The text of a capacity search's tables, shared by all formats. */
final class CapacityCells {
  /** The headings of the trial table, with text columns last. */
  static final List<String> HEADERS =
      List.of(
          "rate/s",
          "median (ms)",
          "p99 (ms)",
          "late requests",
          "late episodes",
          "duration",
          "verdict",
          "why tried");

  /** The index of the first text column. */
  static final int FIRST_TEXT = 6;

  private CapacityCells() {}

  /** The report title, with a warning if the members shared a machine. */
  static String title(BenchResult result) {
    String version = result.environment().etcdVersion();
    String what =
        "etcd"
            + (version.isEmpty() ? "" : " " + version)
            + ": capacity"
            + (result.scenarios().stream().anyMatch(ScenarioResult::throttled)
                ? " (throttled)"
                : "");
    return shared(result) ? what + " " + machine(result) + " (not valid for other machines)" : what;
  }

  private static boolean shared(BenchResult result) {
    return Results.runs(result)
        .anyMatch(run -> Results.has(run.findings(), Finding.Code.SHARED_HOST));
  }

  private static String machine(BenchResult result) {
    return result
        .environment()
        .sharesOfMembers()
        .filter(cpus -> result.scenarios().stream().anyMatch(row -> cpus.appliesTo(row.scenario())))
        .map(MemberCpus::label)
        .map(
            cpus ->
                "with " + cpus + (Double.parseDouble(cpus) > 1 ? " CPUs" : " CPU") + " per member")
        .orElse("on one shared machine");
  }

  static List<String> cells(CapacityTrial trial) {
    return List.of(
        Units.number(trial.perSec()),
        trial.p50().map(Units::ms).orElse("-"),
        trial.p99().map(Units::ms).orElse("-"),
        Units.percent(trial.latePct(), trial.latePct() < 9.95 ? 2 : 0),
        Integer.toString(trial.episodes()),
        Units.fixed(trial.seconds(), 0) + " s",
        CapacityWords.verdict(trial),
        CapacityWords.reason(trial.reason()));
  }

  /** The answer of a search, followed by its remarks. */
  static List<String> sentences(CapacityAnswer answer) {
    List<String> all = new ArrayList<>();
    all.add(answer.sentence());
    all.addAll(answer.remarks());
    return all;
  }

  /** The interval of the capacity, or a dash if no limit was found. */
  static String interval(CapacityAnswer answer) {
    return answer
        .estimate()
        .map(it -> Units.number(it.lowPerSec()) + " to " + Units.number(it.highPerSec()))
        .orElse("-");
  }

  /** The estimate, or the highest passing rate as a lower bound. */
  static String capacity(CapacityAnswer answer) {
    return answer
        .capacityPerSec()
        .map(perSec -> (answer.estimate().isPresent() ? "" : ">= ") + Units.number(perSec))
        .orElse("none");
  }
}
