package org.etcdbench.core.result;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/**
 * A scenario and its runs.
 *
 * @param runs the runs, ordered by number
 * @param verdict whether the figures are valid
 * @param cause the bottleneck; null if not analyzed
 * @param imported another tool's figures, in place of runs; null for measured rows
 * @param onOneCpu extra runs with all cluster sizes on one CPU, which serve only to estimate
 *     separate machines from CPU time; null if there were none
 */
public record ScenarioResult(
    Scenario scenario,
    List<RunResult> runs,
    Verdict verdict,
    @Nullable Cause cause,
    @Nullable ImportedRow imported,
    @Nullable ScenarioResult onOneCpu) {

  /** How far an imported row's throughput × mean latency may exceed its clients, in percent. */
  public static final double LITTLES_LAW_LIMIT_PCT = 2;

  /**
   * The limit for a measured row. Both figures come from the same requests, so a deviation only
   * shows how much the edges of the windows changed one of them.
   */
  private static final double MEASURED_LITTLES_LAW_LIMIT_PCT = 10;

  public ScenarioResult {
    Objects.requireNonNull(scenario, "scenario is null");
    Objects.requireNonNull(verdict, "verdict is null");
    runs = List.copyOf(runs);
    if (imported != null && !runs.isEmpty()) {
      throw new IllegalArgumentException("an imported row must not contain etcd-bench runs");
    }
  }

  /** Creates a result imported from another tool. */
  public static ScenarioResult of(Scenario scenario, ImportedRow imported, Verdict verdict) {
    return new ScenarioResult(scenario, List.of(), verdict, null, imported, null);
  }

  /** Creates a measured row whose bottleneck has not been analyzed. */
  public static ScenarioResult judged(Scenario scenario, List<RunResult> runs, Verdict verdict) {
    return new ScenarioResult(scenario, runs, verdict, null, null, null);
  }

  /** Creates a row that only combines the figures of runs. Its verdict has no findings. */
  public static ScenarioResult unjudged(Scenario scenario, List<RunResult> runs) {
    return judged(scenario, runs, new Verdict(List.of()));
  }

  /** Creates a row without runs, which is enough to name and identify a test. */
  public static ScenarioResult withoutRuns(Scenario scenario) {
    return unjudged(scenario, List.of());
  }

  /** Keeps only the first runs. The verdict and the cause are unchanged. */
  ScenarioResult withFirstRuns(int repetitions) {
    return new ScenarioResult(
        scenario,
        runs.stream().filter(run -> run.run() <= repetitions).toList(),
        verdict,
        cause,
        imported,
        Optional.ofNullable(onOneCpu)
            .map(extra -> extra.withFirstRuns(repetitions))
            .filter(extra -> !extra.runs.isEmpty())
            .orElse(null));
  }

  /** Returns the imported data; empty for rows that etcd-bench measured. */
  public Optional<ImportedRow> importedRow() {
    return Optional.ofNullable(imported);
  }

  /** A key's value; empty where the scenario has none, or it is not known. */
  public Optional<String> key(ScenarioKey key) {
    return imported != null && imported.unknown().contains(key)
        ? Optional.empty()
        : key.of(scenario);
  }

  /** The values of all keys, in their order; empty where there is none, or it is not known. */
  public List<Optional<String>> keys() {
    return Arrays.stream(ScenarioKey.values()).map(this::key).toList();
  }

  /**
   * The length of a key as it was sent, with the prefix used on an existing cluster. Empty if that
   * is unknown, or differs between the test's keys.
   */
  public OptionalInt fullKeySizeBytes() {
    Operation operation = scenario.operation();
    List<Integer> directories =
        scenario.kinds().stream().map(kind -> kind.keyDirectory().length()).distinct().toList();
    // leases name their own keys, and the events of a mix have those of its calls
    boolean generated = !operation.hasLeases() && !(operation.watches() && scenario.partOfMix());
    Optional<String> size = key(ScenarioKey.KEY_SIZE);
    return !generated || size.isEmpty() || directories.size() > 1
        ? OptionalInt.empty()
        : runs.stream()
            .mapToInt(
                run -> run.keyPrefix().length() + directories.get(0) + Integer.parseInt(size.get()))
            .max();
  }

  /** Concurrent request slots of a closed load; empty for an open one, and if not known. */
  public OptionalInt clients() {
    return key(ScenarioKey.CLIENTS).isEmpty() ? OptionalInt.empty() : scenario.clients();
  }

  /** Returns whether there are any measured or imported figures. */
  public boolean measuredAnything() {
    return imported == null ? !measuredRuns().isEmpty() : imported.figures().any();
  }

  /** Returns the number of runs behind the figures. Imported figures default to one run. */
  public int runCount() {
    if (imported == null) {
      return measuredRuns().size();
    }
    return imported.figures().any() ? Objects.requireNonNullElse(imported.figures().runs(), 1) : 0;
  }

  /**
   * Whether members waited for a CPU quota, so that the latencies are not etcd's own. Results that
   * predate the finding have the kernel's throttling count.
   */
  public boolean throttled() {
    return Stream.concat(
                verdict.findings().stream(), runs.stream().flatMap(run -> run.findings().stream()))
            .anyMatch(finding -> finding.code() == Finding.Code.THROTTLED_LATENCY)
        || runs.stream()
            .flatMap(run -> run.observations().stream())
            .flatMap(observed -> observed.members().stream())
            .anyMatch(member -> member.gauge(MemberMetrics.CPU_THROTTLED).isPresent());
  }

  /** Returns the bottleneck, if it was analyzed. */
  public Optional<Cause> foundCause() {
    return Optional.ofNullable(cause);
  }

  /** Returns the size of the cluster without learners, which do not count toward a quorum. */
  public int voters() {
    return scenario.members()
        - runs.stream().mapToInt(run -> run.before().learnerIds().size()).min().orElse(0);
  }

  /** Returns the runs that have at least one measurement iteration. */
  public List<RunResult> measuredRuns() {
    return runs.stream().filter(run -> !run.measured().isEmpty()).toList();
  }

  /** Returns the response time of successful requests over all runs. */
  public Latency ok() {
    return Latency.merge(measuredRuns().stream().map(RunResult::ok).toList());
  }

  /** Returns the service time of successful requests over all runs. */
  public Latency okService() {
    return Latency.merge(okOutcomes().map(OutcomeResult::service).toList());
  }

  /** Start delay of the successful requests over all runs; empty where it was not recorded. */
  public Optional<Latency> okStartDelay() {
    List<Latency> delays =
        okOutcomes().flatMap(outcome -> outcome.recordedStartDelay().stream()).toList();
    return delays.isEmpty() ? Optional.empty() : Optional.of(Latency.merge(delays));
  }

  Stream<OutcomeResult> okOutcomes() {
    return measuredRuns().stream()
        .flatMap(run -> run.measured().stream())
        .flatMap(iteration -> iteration.outcomes().stream())
        .filter(outcome -> outcome.outcome() == Outcome.OK);
  }

  /** Returns the number of measured requests over all runs, including errors. */
  public long requests() {
    return sum(IterationResult::requests);
  }

  /** Returns the denominator of the error rate; see {@link IterationResult#attempts}. */
  public long attempts() {
    return ErrorCount.of(measuredRuns()).attempts();
  }

  /**
   * Returns the number of measured requests that failed, over all runs. A run that resuming dropped
   * counts instead of its replacement if it had more.
   */
  public long errors() {
    return ErrorCount.of(measuredRuns()).errors();
  }

  /**
   * Successful requests per second over the measured windows of all runs; NaN if there are none.
   * Taken over all windows, as the mean latency is, so that the two obey Little's law together.
   */
  public double okPerSec() {
    if (imported != null) {
      return Objects.requireNonNullElse(imported.figures().okPerSec(), Double.NaN);
    }
    double seconds = sum(IterationResult::windowNs) / 1e9;
    return seconds == 0 ? Double.NaN : sum(IterationResult::okInWindow) / seconds;
  }

  private long sum(ToLongFunction<IterationResult> of) {
    return measuredRuns().stream().flatMap(run -> run.measured().stream()).mapToLong(of).sum();
  }

  /**
   * Whether {@link #littlesLawPct} is known and beyond {@link #littlesLawLimitPct}. An imported row
   * may fall short by as much as idle clients can explain.
   */
  public boolean breaksLittlesLaw() {
    if (imported != null) {
      // the verdict also covers each run, and violations that the source reported
      return verdict.findings().stream().anyMatch(one -> one.code() == Finding.Code.LITTLES_LAW)
          || littlesLawPct() > littlesLawLimitPct()
          || (littlesLawPct() < -littlesLawLimitPct()
              && !IdleClients.canExplain(imported.figures(), clients().orElseThrow()));
    }
    // clients are idle at the start and the end of an exact number of requests
    double pct =
        scenario.measurement().length().exact() ? littlesLawPct() : Math.abs(littlesLawPct());
    // Check the minimum limit first, because the exact limit decodes every histogram.
    return pct > LITTLES_LAW_LIMIT_PCT && pct > littlesLawLimitPct();
  }

  /**
   * How far throughput × mean latency may be from the number of clients, in percent. The limit is
   * higher for short windows, whose edges matter more, and for rounded figures of another tool.
   */
  public double littlesLawLimitPct() {
    if (imported != null) {
      return Math.max(LITTLES_LAW_LIMIT_PCT, imported.figures().roundingPct());
    }
    return Math.max(
        MEASURED_LITTLES_LAW_LIMIT_PCT,
        WindowEdges.maxDeviationPct(
            measuredRuns().stream().flatMap(run -> run.measured().stream()).toList()));
  }

  /**
   * Returns the percentage by which throughput × mean latency deviates from the client count: 100 ·
   * (X·W ÷ L − 1), over all measured requests (Little 1961, L = λW).
   *
   * <p>NaN if data is missing, or for an open load, a single call of a mix, or clients that wait
   * for each other.
   */
  public double littlesLawPct() {
    if (scenario.partOfMix() || scenario.operation().takesTurns()) {
      return Double.NaN;
    }
    double clients = clients().stream().asDoubleStream().findFirst().orElse(Double.NaN);
    if (imported != null) {
      return 100 * (imported.figures().underWay() / clients - 1);
    }
    double clientNs = 0;
    double windowNs = 0;
    for (RunResult run : measuredRuns()) {
      for (IterationResult iteration : run.measured()) {
        windowNs += iteration.windowNs();
        clientNs += iteration.outcomes().stream().mapToDouble(o -> o.response().sumNs()).sum();
      }
    }
    return windowNs == 0 ? Double.NaN : 100 * (clientNs / windowNs / clients - 1);
  }
}
