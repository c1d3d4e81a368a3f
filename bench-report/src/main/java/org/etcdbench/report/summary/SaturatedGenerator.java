package org.etcdbench.report.summary;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.BusiestThread;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.util.Results;

/**
 * Says what to change after a thread of the generator was saturated. Unlike a pause, that would
 * happen again with the same command.
 *
 * @param rows the saturated tests; at least one
 */
record SaturatedGenerator(BenchResult result, List<ScenarioResult> rows) {

  /** For the first result with a test that is invalid for this reason. */
  static Optional<SaturatedGenerator> in(List<BenchResult> results) {
    return results.stream()
        .map(result -> new SaturatedGenerator(result, saturated(result)))
        .filter(found -> !found.rows().isEmpty())
        .findFirst();
  }

  private static List<ScenarioResult> saturated(BenchResult result) {
    return result.scenarios().stream()
        .filter(row -> Results.has(row.verdict().findings(), Finding.Code.GENERATOR_LIMITED))
        .filter(BusiestThread::saturated)
        .toList();
  }

  /** Sentences that name the cause and introduce any {@link #command}. */
  String advice() {
    String start = "The load generator was saturated. ";
    if (command().isPresent()) {
      return start + "Give the members less CPU, so that it can keep up.";
    }
    return start
        + (haveTooFewConns()
            ? "Use more connections, because one thread serves each."
            : "Use a lighter load, a machine with more CPUs, or several generators (docs/guides/workers.md).");
  }

  /** Halves the CPUs of members that had a share, which slows a closed load. */
  Optional<ResultCommand> command() {
    boolean closed = rows.stream().noneMatch(row -> row.scenario().load() instanceof OpenLoad);
    return result
        .environment()
        .sharesOfMembers()
        .filter(
            cpus ->
                closed
                    && !haveTooFewConns()
                    && result.kind() == ResultKind.RUN
                    && !cpus.sideBySide())
        .filter(cpus -> rows.stream().allMatch(row -> cpus.appliesTo(row.scenario())))
        .flatMap(cpus -> cpus.equalShare().map(SaturatedGenerator::half))
        .filter(cpus -> cpus >= CpuShare.Cpus.LEAST)
        .flatMap(cpus -> NextRun.withMemberCpus(result, label(cpus)));
  }

  /** Whole CPUs can be pinned, whereas a fraction needs a quota. */
  private static double half(double cpus) {
    return cpus >= 2 ? Math.floor(cpus / 2) : Math.floor(100 * cpus / 2) / 100;
  }

  private static String label(double cpus) {
    return BigDecimal.valueOf(cpus).stripTrailingZeros().toPlainString();
  }

  private boolean haveTooFewConns() {
    return rows.stream().map(ScenarioResult::scenario).allMatch(this::hasTooFewConns);
  }

  /** The generator has a thread for at least every fourth CPU. */
  private boolean hasTooFewConns(Scenario test) {
    int conns = test.load().conns();
    return conns < test.clients().orElse(Integer.MAX_VALUE)
        && conns < result.environment().cpus() / 4;
  }
}
