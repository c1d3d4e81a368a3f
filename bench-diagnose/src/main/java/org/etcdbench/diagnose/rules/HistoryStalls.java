package org.etcdbench.diagnose.rules;

import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.DoubleStream;
import org.etcdbench.core.util.Units;

/** Counts the stalls in a history, from their rates. */
final class HistoryStalls {
  /** The difference of two equal rates has a rounding error. */
  private static final double MIN_PER_SEC = 1e-9;

  private HistoryStalls() {}

  static void check(History history, Conclusions found) {
    long followers = Math.max(0, history.known(Signal.HAS_LEADER, history.lastPoint()).count() - 1);
    check(history, Signal.LONG_SYNCS_PER_SEC, Stalls::longSyncs, found);
    check(
        history,
        Signal.LATE_HEARTBEATS_PER_SEC,
        (stalls, count) -> stalls.lateHeartbeats(count, followers),
        found);
  }

  private static void check(
      History history,
      Signal signal,
      BiFunction<Stalls, Long, Optional<Problem>> judge,
      Conclusions found) {
    for (Map.Entry<String, double[]> member : history.of(signal).entrySet()) {
      Excess excess =
          Excess.of(history, member.getValue(), Excess.Scale.RATE, perSec -> perSec > MIN_PER_SEC)
              .orElse(null);
      if (excess != null) {
        DoubleSummaryStatistics rates =
            DoubleStream.of(member.getValue()).filter(Double::isFinite).summaryStatistics();
        Duration length = history.step().multipliedBy(rates.getCount());
        String period =
            "in %s, %s%s"
                .formatted(
                    Units.period(length),
                    excess.periods() == 1 ? "" : "most often ",
                    excess.when(history));
        // the windows of the latest stall lie partly after the end
        long count = Math.max(1, Math.round(rates.getSum() * history.step().toSeconds()));
        judge
            .apply(new Stalls(Source.PROMETHEUS, member.getKey(), length, period), count)
            .ifPresent(problem -> found.add(problem.withEach(one -> excess.dated(history, one))));
      }
    }
  }
}
