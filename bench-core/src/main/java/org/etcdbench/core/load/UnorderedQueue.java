package org.etcdbench.core.load;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.load.RequestSample.Entry;

/**
 * Follows the backlog of a server that does not answer in order, such as code behind a {@code
 * synchronized} lock. Its new requests can stay fast while old ones starve, so their response times
 * show no trend.
 */
final class UnorderedQueue {
  /** If the order changes response times by less, they show a queue by themselves. */
  private static final double MIN_MOVED_SHARE = 0.1;

  /** By chance, a backlog is rarely this many standard deviations from its expected size. */
  private static final double DEVIATIONS = 3.5;

  /** The backlog is checked at the end of the window, and after each of these parts has drained. */
  private static final int PARTS = 4;

  /** Once the load has ended, a queue drains at least at this share of the earlier throughput. */
  private static final double MIN_DRAIN_SHARE = 0.7;

  /** The rest of a backlog may be requests that are slow for another reason. */
  private static final double DRAINED_SHARE = 0.9;

  private final List<Entry> sample;
  private final long[] dueNs;

  /** In ascending order. */
  private final long[] doneNs;

  private final long endNs;

  /** The number of requests that had ended when the last one was due. */
  private final int ended;

  /**
   * Creates the queue.
   *
   * @param sample in the order in which it was due; not empty
   */
  UnorderedQueue(List<Entry> sample) {
    this.sample = sample;
    this.dueNs = sample.stream().mapToLong(Entry::dueNs).toArray();
    this.doneNs =
        sample.stream().mapToLong(one -> one.dueNs() + one.responseNs()).sorted().toArray();
    this.endNs = dueNs[dueNs.length - 1];
    this.ended = countUntil(doneNs, endNs);
  }

  /**
   * The requests that ended within the window, with the response times that the same completions
   * would give in order of arrival. These rise exactly if the backlog grows while requests still
   * complete. Empty unless the backlog is a queue, because slow requests also accumulate at first.
   */
  List<Entry> inOrder() {
    if (ended == 0 || !isUnordered() || !drainsAtFullRate() || !dependsOnDueTime()) {
      return List.of();
    }
    return IntStream.range(0, ended)
        .mapToObj(i -> new Entry(dueNs[i], doneNs[i] - dueNs[i], false, 0, ""))
        .toList();
  }

  private boolean isUnordered() {
    double movedNs = 0;
    double waitedNs = 0;
    for (int i = 0; i < dueNs.length; i++) {
      movedNs += Math.abs(dueNs[i] + sample.get(i).responseNs() - doneNs[i]);
      waitedNs += sample.get(i).responseNs();
    }
    return movedNs > MIN_MOVED_SHARE * waitedNs;
  }

  /** Whether the requests that ended late are not simply slow ones that happened to come last. */
  private boolean dependsOnDueTime() {
    int late = doneNs.length - ended;
    return IntStream.rangeClosed(0, PARTS)
        .mapToLong(part -> Math.max(endNs, doneNs[ended - 1 + late * part / PARTS]))
        .anyMatch(this::hasUnexpectedBacklog);
  }

  /**
   * Without a queue, each response time could as well belong to any other due time. That gives the
   * chance that its request is still outstanding.
   */
  private boolean hasUnexpectedBacklog(long atNs) {
    double expected = 0;
    double variance = 1;
    for (Entry request : sample) {
      double chance = 1 - (double) countUntil(dueNs, atNs - request.responseNs()) / dueNs.length;
      expected += chance;
      variance += chance * (1 - chance);
    }
    int outstanding = doneNs.length - countUntil(doneNs, atNs);
    return Math.abs(outstanding - expected) > DEVIATIONS * Math.sqrt(variance);
  }

  /**
   * A few slow requests end as rarely as they began, whereas a queue keeps its server busy. The
   * requests that were overtaken are also checked alone, because a final stall can outnumber them.
   */
  private boolean drainsAtFullRate() {
    long[] lateNs = Arrays.copyOfRange(doneNs, ended, doneNs.length);
    long[] overtakenNs =
        sample.stream()
            .limit(ended)
            .mapToLong(one -> one.dueNs() + one.responseNs())
            .filter(ns -> ns > endNs)
            .sorted()
            .toArray();
    double usualNs = (double) (endNs - doneNs[0]) * lateNs.length / ended;
    return MIN_DRAIN_SHARE * drainNs(lateNs) <= DRAINED_SHARE * usualNs
        && MIN_DRAIN_SHARE * drainNs(overtakenNs) <= usualNs;
  }

  /** How long after the end most of these ascending completions had happened. */
  private long drainNs(long[] lateNs) {
    int drained = (int) Math.ceil(DRAINED_SHARE * lateNs.length);
    return drained == 0 ? 0 : lateNs[drained - 1] - endNs;
  }

  /** The number of these ascending times that are not after the limit. */
  private static int countUntil(long[] timesNs, long limitNs) {
    int index = Arrays.binarySearch(timesNs, limitNs);
    return index < 0 ? -index - 1 : index + 1;
  }
}
