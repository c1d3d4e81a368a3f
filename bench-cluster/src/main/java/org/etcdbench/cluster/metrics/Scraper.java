package org.etcdbench.cluster.metrics;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.etcdbench.core.access.UntrustedMemberException;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.CompactionStart;
import org.etcdbench.core.time.Time;

/** Scrapes all members. Failed scrapes are recorded and never fatal. Thread-safe. */
public final class Scraper {
  /** The time limit for one scrape. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** How long a member's page may delay the next one. A page takes 10 to 40 ms on busy CPUs. */
  private static final Duration TURN = Duration.ofMillis(50);

  /** Holds a few minutes of unparsed pages from a typical cluster. */
  private static final long MAX_PENDING_BYTES = 32L << 20;

  private final Time time;
  private final PageClient client;
  private final List<MetricsTarget> targets;
  private final List<MemberSeries> series;
  private final List<Collected> pending = new ArrayList<>();
  private long pendingBytes;
  private boolean complete;

  /** A completed or failed fetch, and the member's series that it belongs to. */
  private record Collected(MemberSeries of, CompletableFuture<PageClient.Response> answer) {}

  /** Creates a scraper whose results follow the order of {@code targets}. */
  public Scraper(Time time, List<MetricsTarget> targets, SSLContext tls) {
    this.time = time;
    this.client = new PageClient(time, TIMEOUT, tls);
    this.targets = List.copyOf(targets);
    this.series = targets.stream().map(MemberSeries::new).toList();
  }

  /**
   * Scrapes all members and parses any pages collected earlier.
   *
   * @return whether this scrape succeeded for every member
   */
  public synchronized boolean scrape() {
    fetchAll(false);
    List<Collected> last = pending.subList(pending.size() - targets.size(), pending.size());
    List<Collected> before = pending.subList(0, pending.size() - targets.size());
    before.forEach(this::take);
    complete = true;
    last.forEach(this::take);
    forget();
    return complete;
  }

  /**
   * Fetches all members' metrics but defers the costlier parsing until after the measurement,
   * unless the buffered pages grow too large. Members on this machine take turns, because together
   * they would occupy its CPUs for long enough to raise the p99 of a light load.
   */
  public synchronized void collect() {
    fetchAll(true);
    if (pendingBytes > MAX_PENDING_BYTES) {
      readPending();
    }
  }

  private void fetchAll(boolean inTurn) {
    List<CompletableFuture<PageClient.Response>> answers = new ArrayList<>();
    for (MetricsTarget target : targets) {
      CompletableFuture<PageClient.Response> answer = client.fetch(target.url());
      answers.add(answer);
      if (inTurn && Loopback.is(target.url())) {
        answer
            .handle((page, failure) -> true)
            .completeOnTimeout(false, TURN.toMillis(), TimeUnit.MILLISECONDS)
            .join();
      }
    }
    for (int i = 0; i < answers.size(); i++) {
      CompletableFuture<PageClient.Response> answer = answers.get(i);
      pendingBytes += bytes(answer);
      pending.add(new Collected(series.get(i), answer));
    }
  }

  /** Waits for the response and returns its size, or 0 on failure. */
  private static long bytes(CompletableFuture<PageClient.Response> answer) {
    try {
      return answer.join().sizeBytes();
    } catch (CompletionException e) {
      return 0;
    }
  }

  private void readPending() {
    pending.forEach(this::take);
    forget();
  }

  private void forget() {
    pending.clear();
    pendingBytes = 0;
  }

  private void take(Collected page) {
    take(page.of(), page.answer());
  }

  private void take(MemberSeries of, CompletableFuture<PageClient.Response> answer) {
    try {
      PageClient.Response done = answer.join();
      Page page = Page.read(ServerIds.require(done.text(), of.target().memberId()));
      Instant now = time.now().minusNanos(time.nanoTime() - done.nowNs());
      of.accept(page, done.nowNs(), now);
    } catch (CompletionException e) {
      complete = false;
      of.fail(reason(e.getCause() == null ? e : e.getCause()));
    } catch (IOException | PageFormatException e) {
      complete = false;
      of.fail(reason(e));
    }
  }

  /** Describes a failed scrape for the user. */
  static String reason(Throwable failure) {
    if (failure instanceof TimeoutException || failure instanceof SocketTimeoutException) {
      return "no response within " + TIMEOUT.toSeconds() + " s";
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UntrustedMemberException) {
        return String.valueOf(cause.getMessage());
      }
    }
    String message = failure.getMessage();
    return message == null ? failure.getClass().getSimpleName() : message;
  }

  /** Each member's metrics so far. */
  public synchronized List<MemberMetrics> metrics() {
    readPending();
    return series.stream().map(MemberSeries::metrics).toList();
  }

  /** The periods in which any member began a compaction. */
  public synchronized List<CompactionStart> compactions() {
    readPending();
    return series.stream().flatMap(member -> member.compactions().stream()).toList();
  }

  /** Like {@link #points}, but later calls no longer return these points. */
  public synchronized List<SeriesPoint> takePoints() {
    readPending();
    return series.stream().flatMap(member -> member.takePoints().stream()).toList();
  }

  /** The time series so far, grouped by member. */
  public synchronized List<SeriesPoint> points() {
    readPending();
    return series.stream().flatMap(member -> member.points().stream()).toList();
  }
}
