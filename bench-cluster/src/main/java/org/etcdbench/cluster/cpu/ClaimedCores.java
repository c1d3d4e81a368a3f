package org.etcdbench.cluster.cpu;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.etcdbench.cluster.cpu.CoreClaims.Use;
import org.etcdbench.core.time.Time;

/** Idle cores that a job has chosen, and that other jobs avoid until it closes them or ends. */
final class ClaimedCores implements AutoCloseable {
  /** Twenty of the kernel's ticks. */
  private static final Duration SAMPLE = Duration.ofMillis(200);

  /** A short burst, such as the start of another job, must not count as a shortage. */
  private static final Duration SECOND_SAMPLE = Duration.ofMillis(600);

  private final Source source;
  private final CoreChoice choice;
  private final AtomicBoolean closed = new AtomicBoolean();

  private ClaimedCores(Source source, CoreChoice choice) {
    this.source = source;
    this.choice = choice;
    choice.members().forEach(core -> source.claims.claim(core.threads(), Use.MEMBERS));
    choice.generator().forEach(core -> source.claims.claim(core.threads(), Use.GENERATOR));
  }

  /**
   * A machine to take cores from.
   *
   * @param proc a directory like {@code /proc}
   */
  record Source(Path proc, CoreClaims claims, Time time) {
    static Source here(Time time) {
      return new Source(Path.of("/proc"), CoreClaims.HERE, time);
    }

    /** Chooses and claims in one turn, so that jobs that start together get different cores. */
    ClaimedCores take(List<List<Integer>> cores, int forMembers, int forGenerator)
        throws InterruptedException {
      CoreLoad first = CoreLoad.sample(proc, SAMPLE, time);
      CoreChoice trial =
          claims.inTurn(
              time, () -> CoreChoice.of(cores, first, claims::use, forMembers, forGenerator));
      CoreLoad load =
          trial.shortage().isEmpty() ? first : CoreLoad.sample(proc, SECOND_SAMPLE, time);
      return claims.inTurn(
          time,
          () ->
              new ClaimedCores(
                  this, CoreChoice.of(cores, load, claims::use, forMembers, forGenerator)));
    }
  }

  CoreChoice choice() {
    return choice;
  }

  /** The threads of those of the given cores that any job has claimed by now. */
  List<Integer> claimedAmong(List<List<Integer>> cores) throws InterruptedException {
    return source.claims.inTurn(
        source.time,
        () ->
            cores.stream()
                .filter(core -> source.claims.use(core) != Use.NONE)
                .flatMap(List::stream)
                .toList());
  }

  Optional<CoreShortage> shortage() {
    return choice.shortage();
  }

  /** Adds a shortage to the words that a result stores, which are not part of its fingerprint. */
  String describe(String how) {
    return how + (shortage().isPresent() ? " (too few cores were idle)" : "");
  }

  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      choice.members().forEach(core -> source.claims.release(core.threads(), Use.MEMBERS));
      choice.generator().forEach(core -> source.claims.release(core.threads(), Use.GENERATOR));
    }
  }
}
