package org.etcdbench.diagnose.capture;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.KeyGroups;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * Observes writes through a watch on one member, and request rates through all members' metrics.
 * Sends no other requests meanwhile, because the metrics would count them. Single use.
 */
final class ClientWatch {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Scraper scraper;
  private final Time time;
  private final Consumer<String> progress;
  private final ObjLongConsumer<Duration> watching;
  private final Duration limit;
  private final long maxBytes;
  private final List<String> remarks = new ArrayList<>();
  private boolean interrupted;

  ClientWatch(
      Scraper scraper,
      Time time,
      Consumer<String> progress,
      ObjLongConsumer<Duration> watching,
      CaptureSettings settings) {
    this.scraper = scraper;
    this.time = time;
    this.progress = progress;
    this.watching = watching;
    this.limit = settings.length();
    this.maxBytes = settings.maxBytes();
  }

  /**
   * The observed client activity.
   *
   * @param writesOrNull null if the watch could not be opened
   * @param callsOrNull null if no member reported metrics
   * @param remarks one sentence for each gap in the data
   */
  record Watched(
      Instant from,
      Duration length,
      @Nullable WriteTotals writesOrNull,
      @Nullable ClientCalls callsOrNull,
      List<String> remarks,
      boolean interrupted) {}

  /** Watches {@code member} and adds the observed changes to {@code sets}. */
  Watched run(MemberData member, KeyGroups<KeySet> sets, int clusterSize)
      throws InterruptedException {
    scraper.scrape();
    ChangeTally tally = new ChangeTally(sets, time);
    Optional<DataWatch> changes = begin(member, tally);
    progress.accept("watching clients for " + limit.toSeconds() + " s");
    Instant from = time.now();
    long fromNs = time.nanoTime();
    Duration length = Duration.ZERO;
    do {
      pause(limit.minus(length));
      length = Duration.ofNanos(time.nanoTime() - fromNs);
    } while (shouldContinue(length, changes));
    Optional<WriteTotals> writes = changes.map(watch -> end(watch, tally));
    scraper.scrape();
    return new Watched(
        from, length, writes.orElse(null), calls(clusterSize).orElse(null), remarks, interrupted);
  }

  private Optional<ClientCalls> calls(int clusterSize) {
    List<MemberMetrics> metrics = scraper.metrics();
    Optional<ClientCalls> calls = ClientCalls.of(metrics, clusterSize);
    List<String> silent =
        metrics.stream()
            .filter(member -> !ClientCalls.hasMetrics(member))
            .map(member -> member.member() + " (" + ClientCalls.missingReason(member) + ")")
            .toList();
    if (!silent.isEmpty()) {
      remarks.add(
          (calls.isEmpty() ? "Reads were not counted" : "Some reads were not counted")
              + ": no metrics from "
              + String.join(", ", silent)
              + "; specify the metrics endpoints with --metrics-urls");
    }
    return calls;
  }

  private Optional<DataWatch> begin(MemberData member, ChangeTally tally)
      throws InterruptedException {
    try {
      return Optional.of(member.watch(tally));
    } catch (ClusterException e) {
      remarks.add("Cannot watch writes: " + e.getMessage());
      return Optional.empty();
    }
  }

  private boolean shouldContinue(Duration length, Optional<DataWatch> changes) {
    long bytes = changes.map(DataWatch::bytes).orElse(0L);
    Optional<String> ended = changes.flatMap(DataWatch::ended);
    String after = " after " + length.toSeconds() + " of " + limit.toSeconds() + " s";
    if (interrupted) {
      remarks.add("Interrupted" + after);
    } else if (ended.isPresent()) {
      remarks.add("The watch on writes ended" + after + ": " + ended.get());
    } else if (bytes >= maxBytes) {
      remarks.add("Reached the size limit" + after + ": clients had written " + Units.bytes(bytes));
    } else {
      watching.accept(length, bytes);
      return length.compareTo(limit) < 0;
    }
    return false;
  }

  private void pause(Duration left) {
    try {
      time.sleep(left.compareTo(POLL_INTERVAL) < 0 ? left : POLL_INTERVAL);
    } catch (InterruptedException e) {
      // A partial capture still yields a profile.
      interrupted = true;
    }
  }

  private static WriteTotals end(DataWatch watch, ChangeTally tally) {
    watch.close();
    return new WriteTotals(
        watch.revisions(), tally.busiestSecond(), watch.bytes(), watch.answers());
  }
}
