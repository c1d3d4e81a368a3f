package org.etcdbench.core.run.scenario;

import com.google.common.collect.Iterators;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.run.steady.SteadyState;
import org.etcdbench.core.run.steady.SteadyVerdict;
import org.etcdbench.core.util.SpilledList;
import org.jspecify.annotations.Nullable;

/**
 * An iteration with its unsteady start removed.
 *
 * @param trimmedNs the time removed
 * @param finding set if the iteration never became steady; otherwise null
 */
record SteadyPart(LoopResult result, long trimmedNs, @Nullable Finding finding) {
  private static final long NS_PER_S = 1_000_000_000L;

  /** Returns the iteration untrimmed. */
  static SteadyPart whole(LoopResult result) {
    return new SteadyPart(result, 0, null);
  }

  /** Trims an iteration, or returns it whole with a finding if it never became steady. */
  static SteadyPart of(LoopResult result, int index, SteadyState rule) {
    SteadyVerdict verdict = rule.verdict(PerSecondSeries.of(List.of(result)));
    if (verdict.steady()) {
      return trimmed(result, verdict.trimmedSeconds());
    }
    String message = "iteration " + index + " was not steady: " + verdict.evidence();
    return new SteadyPart(result, 0, new Finding(Finding.Code.NOT_STEADY, message));
  }

  Optional<Finding> unsteady() {
    return Optional.ofNullable(finding);
  }

  private static SteadyPart trimmed(LoopResult result, int seconds) {
    if (seconds == 0) {
      return whole(result);
    }
    long trimmedNs = seconds * NS_PER_S;
    LoopResult.Part all =
        trimmed(new LoopResult.Part(result.recording(), result.generator(), null), seconds);
    LoopResult rest =
        new LoopResult(
            result.startedAt().plusNanos(trimmedNs),
            remainingNs(result, all.recording().ok(), trimmedNs),
            all.recording(),
            Objects.requireNonNull(all.generator()),
            result.unanswered(),
            result.stopReason(),
            result.parts().stream().map(part -> trimmed(part, seconds)).toList());
    return new SteadyPart(rest, trimmedNs, null);
  }

  /**
   * Clients that complete together do not start on a whole second, so a closed load keeps the share
   * of its window that the remaining requests took. That moves the edge by at most one latency.
   */
  private static long remainingNs(LoopResult whole, Latency kept, long trimmedNs) {
    long byClockNs = Math.max(1, whole.windowNs() - trimmedNs);
    if (whole.generator().openSchedule().isPresent() || kept.sumNs() == 0) {
      return byClockNs;
    }
    double byShareNs = (double) whole.windowNs() * kept.sumNs() / whole.recording().ok().sumNs();
    return Math.abs(byShareNs - byClockNs) <= kept.meanNs() ? Math.round(byShareNs) : byClockNs;
  }

  private static LoopResult.Part trimmed(LoopResult.Part whole, int seconds) {
    List<IntervalRecording> all = whole.recording().intervals();
    Iterator<IntervalRecording> later =
        Iterators.transform(
            Iterators.filter(all.iterator(), interval -> interval.second() >= seconds),
            interval -> interval.earlier(seconds));
    IterationRecording kept =
        IterationRecording.of(
            SpilledList.derive(later, List.of(all)), whole.recording().errorTexts());
    long cut = whole.recording().requests() - kept.requests();
    GeneratorResult generator = whole.generator();
    Long windowNs = whole.windowNs();
    return new LoopResult.Part(
        kept,
        generator == null ? null : generator.without(cut),
        windowNs == null ? null : Math.max(1, windowNs - seconds * NS_PER_S));
  }
}
