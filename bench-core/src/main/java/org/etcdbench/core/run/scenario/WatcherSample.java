package org.etcdbench.core.run.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.WatcherDelays;

/** Looks for a lagging watcher after a load was stopped too early to name its bottleneck. */
final class WatcherSample {
  /** Long enough for a pass over a million revisions. */
  private static final Duration WATCHER_SAMPLE = Duration.ofSeconds(3);

  private WatcherSample() {}

  static Optional<Finding> take(Scraper scraper, Time time) {
    scraper.scrape();
    if (scraper.metrics().stream().noneMatch(WatcherSample::hasSlowWatcher)) {
      return Optional.empty();
    }
    try {
      time.sleep(WATCHER_SAMPLE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    scraper.scrape();
    List<String> members =
        scraper.metrics().stream()
            .filter(WatcherSample::hasSlowWatcher)
            .filter(
                member ->
                    member
                        .counter(EtcdMetric.EVENTS.id())
                        .filter(events -> events.increase() >= WatcherDelays.MIN_EVENTS_PER_PASS)
                        .isPresent())
            .map(MemberMetrics::member)
            .toList();
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Finding.Code.LAGGING_WATCHER,
                "a lagging watcher on " + Words.list(members) + " may have caused the slow reads"));
  }

  private static boolean hasSlowWatcher(MemberMetrics member) {
    return member.gauge(EtcdMetric.SLOW_WATCHERS.id()).filter(slow -> slow.min() > 0).isPresent();
  }
}
