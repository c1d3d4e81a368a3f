package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.time.Time;

/**
 * Reads the members' metrics once a second during a disturbance. Each member has its own thread, so
 * that one that is down or blocked leaves no gap in the others.
 */
final class MemberSampler implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final Map<String, Scraper> scrapers = new LinkedHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Time time;

  private MemberSampler(Time time) {
    this.time = time;
  }

  static MemberSampler start(List<MetricsTarget> targets, Access access, Time time) {
    MemberSampler sampler = new MemberSampler(time);
    for (MetricsTarget target : targets) {
      Scraper scraper = new Scraper(time, List.of(target), access.tls().sslContext());
      Thread thread = new Thread(() -> sampler.follow(scraper), "metrics-" + target.member());
      thread.setDaemon(true);
      sampler.scrapers.put(target.member(), scraper);
      sampler.threads.add(thread);
      thread.start();
    }
    return sampler;
  }

  private void follow(Scraper scraper) {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        long nextNs = time.nanoTime() + PERIOD.toNanos();
        scraper.scrape();
        time.sleepUntil(nextNs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  List<MemberMetrics> metrics() {
    return scrapers.values().stream().flatMap(scraper -> scraper.metrics().stream()).toList();
  }

  List<SeriesPoint> points() {
    return scrapers.values().stream().flatMap(scraper -> scraper.points().stream()).toList();
  }

  /** The peaks of each member that reported its memory. */
  List<StorageRun.Memory> memory() {
    List<StorageRun.Memory> peaks = new ArrayList<>();
    scrapers.forEach(
        (member, scraper) ->
            scraper.points().stream()
                .flatMap(point -> memory(member, point).stream())
                .reduce(
                    (one, other) ->
                        new StorageRun.Memory(
                            member,
                            Math.max(one.residentBytes(), other.residentBytes()),
                            Math.max(one.heapBytes(), other.heapBytes()),
                            Math.max(one.mappedBytes(), other.mappedBytes())))
                .ifPresent(peaks::add));
    return peaks;
  }

  private static Optional<StorageRun.Memory> memory(String member, SeriesPoint point) {
    return point
        .value(SeriesColumn.RSS_BYTES)
        .map(Double::longValue)
        .flatMap(
            resident ->
                point
                    .value(SeriesColumn.HEAP_BYTES)
                    .map(Double::longValue)
                    .map(heap -> new StorageRun.Memory(member, resident, heap, resident - heap)));
  }

  /**
   * Call this before reading: the thread of a hung member holds its scraper's lock almost all the
   * time.
   */
  void stop() {
    threads.forEach(Thread::interrupt);
  }

  @Override
  public void close() {
    stop();
  }
}
