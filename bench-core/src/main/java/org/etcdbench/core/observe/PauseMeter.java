package org.etcdbench.core.observe;

import com.google.common.primitives.ImmutableLongArray;
import java.time.Duration;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.etcdbench.core.result.GeneratorPauses.Hiccups;
import org.etcdbench.core.time.Time;

/**
 * Detects pauses of this process by measuring how late a periodic thread wakes up. Sampling more
 * often would find no more long pauses, and would take CPU time from members. Thread-safe.
 */
public final class PauseMeter implements AutoCloseable {
  /** A hundred samples per second cost 0.2% to 0.3% of a CPU. */
  static final Duration INTERVAL = Duration.ofMillis(10);

  /**
   * To save power, macOS lets a timer fire late by up to a quarter of the wait ({@code
   * tcoal_prio_params_init} in XNU). Threads that wait for the network are not delayed.
   */
  private static final Duration MACOS_TIMER_LEEWAY = INTERVAL.dividedBy(4);

  private static final long NS_PER_MS = 1_000_000;
  private static final long NS_PER_US = 1_000;

  /** Shorter delays are only counted, so that a long run does not keep every sample. */
  private static final long PAUSE_NS = NS_PER_MS;

  private final Time time;
  private final Thread thread;
  private final long startedNs;

  /** The part of each delay that the timer may have caused, which does not count as a pause. */
  private final long leewayNs;

  /** The number of delays below {@link #PAUSE_NS}, by their whole microseconds. */
  private final long[] briefByUs = new long[(int) (PAUSE_NS / NS_PER_US)];

  /** The number of each sample that was delayed for longer, from 1, and its delay. */
  private final ImmutableLongArray.Builder pausedSamples = ImmutableLongArray.builder();

  private final ImmutableLongArray.Builder pausedForNs = ImmutableLongArray.builder();
  private int samples;
  private long longestNs;
  private long recentNs;

  private PauseMeter(Time time, long leewayNs) {
    this.time = time;
    this.leewayNs = leewayNs;
    this.startedNs = time.nanoTime();
    this.thread = new Thread(this::run, "pause-meter");
    thread.setDaemon(true);
  }

  /** Starts the sampling thread. */
  public static PauseMeter start(Time time) {
    return start(time, System.getProperty("os.name"));
  }

  /** Starts the sampling thread for the operating system with this {@code os.name}. */
  static PauseMeter start(Time time, String os) {
    PauseMeter meter =
        new PauseMeter(time, os.startsWith("Mac") ? MACOS_TIMER_LEEWAY.toNanos() : 0);
    meter.thread.start();
    return meter;
  }

  private void run() {
    long dueNs = startedNs;
    try {
      while (true) {
        dueNs = sample(dueNs + INTERVAL.toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Records the next sample and any missed during a pause; returns the last one's due time. */
  private long sample(long firstDueNs) throws InterruptedException {
    time.sleepUntil(firstDueNs);
    long nowNs = time.nanoTime();
    long dueNs = firstDueNs;
    note(nowNs - dueNs);
    while (nowNs - dueNs >= INTERVAL.toNanos()) {
      dueNs += INTERVAL.toNanos();
      note(nowNs - dueNs);
    }
    return dueNs;
  }

  private synchronized void note(long delayNs) {
    long pausedNs = Math.max(0, delayNs - leewayNs);
    samples++;
    if (pausedNs < PAUSE_NS) {
      briefByUs[(int) (pausedNs / NS_PER_US)]++;
    } else {
      pausedSamples.add(samples);
      pausedForNs.add(pausedNs);
    }
    longestNs = Math.max(longestNs, pausedNs);
    recentNs = Math.max(recentNs, pausedNs);
  }

  /** The longest delay since the previous call. */
  synchronized long longestSinceNs() {
    long longest = recentNs;
    recentNs = 0;
    return longest;
  }

  /** Maps start to end for each pause of at least 1 ms, relative to {@code originNs}. */
  public synchronized NavigableMap<Long, Long> pausesNs(long originNs) {
    NavigableMap<Long, Long> pausesNs = new TreeMap<>();
    long lastEndNs = Long.MIN_VALUE;
    ImmutableLongArray numbers = pausedSamples.build();
    ImmutableLongArray delaysNs = pausedForNs.build();
    for (int i = 0; i < numbers.length(); i++) {
      long dueNs = startedNs - originNs + numbers.get(i) * INTERVAL.toNanos();
      if (dueNs > lastEndNs) {
        lastEndNs = dueNs + delaysNs.get(i);
        pausesNs.put(dueNs, lastEndNs);
      }
    }
    return pausesNs;
  }

  /** All delays so far. */
  synchronized Hiccups hiccups() {
    long[] sorted = pausedForNs.build().toArray();
    Arrays.sort(sorted);
    return new Hiccups(
        samples,
        longestNs,
        quantile(sorted, 0.99),
        quantile(sorted, 0.999),
        atLeast(sorted, NS_PER_MS),
        atLeast(sorted, 10 * NS_PER_MS),
        atLeast(sorted, 100 * NS_PER_MS));
  }

  /** Returns the nearest-rank quantile, or 0 without samples. */
  private long quantile(long[] sortedPausesNs, double q) {
    long rank = (long) Math.ceil(q * samples);
    for (int us = 0; us < briefByUs.length; us++) {
      rank -= briefByUs[us];
      if (rank <= 0) {
        return us * NS_PER_US;
      }
    }
    return sortedPausesNs[(int) rank - 1];
  }

  private static long atLeast(long[] sorted, long boundNs) {
    return Arrays.stream(sorted).filter(late -> late >= boundNs).count();
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
