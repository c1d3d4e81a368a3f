package org.etcdbench.core.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Measures one whole repetition after the other for as long as a schedule asks for more, and adds
 * them to the repetitions that an earlier invocation finished.
 */
public final class RepeatedBenchmark {

  private final Plan first;
  private final Plan later;
  private final ProfileSource source;
  private final Session session;
  private final Instant startedAt;
  private final List<BenchResult> parts = new ArrayList<>();

  /** Decides how many repetitions there will be. */
  public interface Schedule {

    /**
     * The total that is now expected. The benchmark ends when it has that many.
     *
     * @param done how many repetitions {@code soFar} has
     */
    int expectedRuns(BenchResult soFar, int done);
  }

  /**
   * Starts nothing yet.
   *
   * @param first for the first repetition in this process; its runs must cover every repetition
   * @param later the same without the generator's warm-up
   * @param source to record in the result
   * @param earlier whole repetitions from an earlier invocation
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
    this.startedAt = earlier.map(BenchResult::startedAt).orElseGet(session.time()::now);
    earlier.ifPresent(parts::add);
  }

  /** How a result's environment differs from the one in which a session would measure a plan. */
  public static List<Fingerprint.Mismatch> mismatches(
      BenchResult stored, Plan plan, Session session) {
    BenchResult here =
        session.result(plan, stored.startedAt(), stored.status(), stored.scenarios());
    return Fingerprint.of(stored).mismatches(Fingerprint.of(here));
  }

  /**
   * Measures. Interrupting the thread ends it with what was measured.
   *
   * @param before how many repetitions the earlier result has
   */
  public Benchmark.End run(int before, Schedule schedule) {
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
      Benchmark.End end =
          measure(done == before ? first : later, done + 1, done - before, expected - before);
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

  private Benchmark.End measure(Plan plan, int repetition, int doneHere, int expectedHere) {
    int tests = plan.scenarios().size();
    RunListener listener =
        new RepetitionListener(
            session.listener(),
            doneHere * tests,
            expectedHere * tests,
            part ->
                result(Stream.concat(parts.stream(), Stream.of(part)).toList(), Status.PARTIAL));
    return new Benchmark(plan, session.reportingTo(listener), repetition).run();
  }

  /** A benchmark does not apply this guard after its last run, which here is not the last. */
  private Optional<String> harmToOtherClients(BenchResult repetition) {
    return repetition.scenarios().stream()
        .flatMap(row -> row.runs().stream())
        .flatMap(run -> RunGuards.harmToOtherClients(run, first.stopRules()).stream())
        .findFirst();
  }

  private BenchResult result(List<BenchResult> measured, Status status) {
    List<ScenarioResult> rows =
        measured.isEmpty()
            ? List.of()
            : Forks.merged(first, measured.get(0).environment(), measured);
    BenchResult all = session.result(first, startedAt, status, rows);
    return new BenchResult(
        all.schemaVersion(),
        all.id(),
        status,
        startedAt,
        all.endedAt(),
        source,
        all.environment(),
        rows,
        all.capacities(),
        all.disturbance());
  }
}
