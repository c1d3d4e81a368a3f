package org.etcdbench.core.run.benchmark;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.run.RepetitionListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.scenario.Sessions;

/**
 * Measures one whole repetition after the other for as long as a schedule asks for more, and adds
 * them to the repetitions that an earlier invocation finished.
 */
public final class RepeatedBenchmark {

  private final Plan first;
  private final Plan later;
  private final ProfileSource source;
  private final Session session;
  private final PlannedRuns repetitions;
  private final Instant startedAt;
  private final Optional<BenchResult> earlier;
  private final List<BenchResult> parts = new ArrayList<>();

  /** Decides how many repetitions there will be. */
  public interface Schedule {

    /**
     * The total that is now expected. The benchmark ends when it has that many.
     *
     * @param done how many repetitions {@code soFar} has
     */
    int expectedRuns(BenchResult soFar, int done);

    /** Whether the next repetition may take up to twice as long, to replace spoiled runs. */
    default boolean hasTimeForReplacements() {
      return true;
    }
  }

  /**
   * Creates a benchmark.
   *
   * @param first for the first repetition in this process; its runs must cover every repetition
   * @param later the same without the generator's warm-up
   * @param source to record in the result, with every run that resuming has dropped
   * @param earlier the result of an earlier invocation
   */
  public RepeatedBenchmark(
      Plan first,
      Plan later,
      ProfileSource source,
      Session session,
      Optional<BenchResult> earlier) {
    this.first = first;
    this.later = later;
    this.source = source;
    this.session = session;
    this.repetitions = PlannedRuns.of(first, session, PlannedRuns.oneCpuClusters(first, session));
    this.startedAt = earlier.map(BenchResult::startedAt).orElseGet(session.time()::now);
    this.earlier = earlier;
  }

  /** How a result's environment differs from the one in which a session would measure a plan. */
  public static List<Fingerprint.Mismatch> mismatches(
      BenchResult stored, Plan plan, Session session) {
    BenchResult here =
        Sessions.result(session, plan, stored.startedAt(), stored.status(), stored.scenarios());
    return Stream.concat(
            Fingerprint.of(stored).mismatches(Fingerprint.of(here)).stream(),
            MethodRevisions.KNOWN.between(stored, here, stored.scenarios()).stream())
        .toList();
  }

  /**
   * Runs the repetitions. If interrupted, returns the results so far.
   *
   * @param before how many repetitions of the earlier result are kept
   */
  public Benchmark.End run(int before, Schedule schedule) {
    earlier.map(stored -> stored.withFirstRuns(before)).ifPresent(parts::add);
    int done = before;
    int expected = schedule.expectedRuns(result(parts, Status.PARTIAL), done);
    Optional<String> harm = Optional.empty();
    while (done < expected) {
      if (harm.isPresent()) {
        return new Benchmark.End(
            result(parts, Status.FAILED), "stopped after repetition " + done + harm.get());
      }
      if (Thread.interrupted()) {
        return new Benchmark.End(result(parts, Status.INTERRUPTED), null);
      }
      Benchmark.End end = measure(done + 1, done - before, expected - before, schedule);
      parts.add(end.result());
      if (end.result().status() != Status.COMPLETE) {
        return new Benchmark.End(result(parts, end.result().status()), end.failure());
      }
      harm = harmToOtherClients(end.result());
      done++;
      BenchResult soFar = result(parts, Status.PARTIAL);
      expected = schedule.expectedRuns(soFar, done);
      session.listener().repetitionEnded(done, soFar);
    }
    return new Benchmark.End(result(parts, Status.COMPLETE), null);
  }

  private Benchmark.End measure(int repetition, int doneHere, int expectedHere, Schedule schedule) {
    Plan plan = doneHere == 0 ? first : later;
    List<BenchResult> own = List.copyOf(parts.subList(parts.size() - doneHere, parts.size()));
    int limit =
        schedule.hasTimeForReplacements() ? replacementLimit(doneHere + 1, expectedHere) : 0;
    Replacements replacements =
        Replacements.of(plan, test -> Math.min(1, limit - Replacements.usedIn(own, test)));
    int before = repetition - 1 - doneHere;
    int replaced = plan.scenarios().stream().mapToInt(test -> Replacements.usedIn(own, test)).sum();
    RunListener listener =
        new RepetitionListener(
            session.listener(),
            repetitions.runs(before, repetition - 1) + replaced,
            repetitions.runs(repetition, before + expectedHere),
            part ->
                result(Stream.concat(parts.stream(), Stream.of(part)).toList(), Status.PARTIAL));
    return new Benchmark(plan, session.reportingTo(listener), repetition, replacements).run();
  }

  /**
   * The limit grows with the runs that were started, because the expected number may still fall.
   */
  private int replacementLimit(int started, int expected) {
    return first.maxReplacements(Math.min(expected, Math.max(Plan.MIN_RUNS_TO_REPLACE, started)));
  }

  /** A benchmark does not apply this guard after its last run, which here is not the last. */
  private Optional<String> harmToOtherClients(BenchResult repetition) {
    return repetition.scenarios().stream()
        .flatMap(row -> row.runs().stream())
        .flatMap(run -> RunGuards.harmToOtherClients(run, first.stopRules()).stream())
        .findFirst();
  }

  private BenchResult result(List<BenchResult> measured, Status status) {
    ResumedRows merged = ResumedRows.of(first, measured, source.dropped());
    return Sessions.result(
        session,
        first,
        startedAt,
        status,
        merged.rows(),
        source.withDropped(merged.withoutRow()),
        measured);
  }
}
