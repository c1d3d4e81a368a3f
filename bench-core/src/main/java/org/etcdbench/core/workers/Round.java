package org.etcdbench.core.workers;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.etcdbench.cluster.Board;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Notices;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.result.store.PackedJson;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.time.Time;

/**
 * The protocol for executing one {@link Order}. The first worker sends the order, and the others
 * connect and signal readiness. The first then posts a start notice. Each worker begins a fixed
 * delay after seeing it, so clocks need not agree. Removing the notice stops all workers. Finally,
 * each reports its results.
 */
public final class Round {
  /** The start delay, which lets coordination traffic finish before the load. */
  private static final Duration START_DELAY = Duration.ofMillis(250);

  /** The timeout for a live worker; longer than any warm-up, connect or response wait. */
  private static final Duration WORKER_TIMEOUT = Duration.ofMinutes(15);

  private final Crew crew;
  private final Board board;
  private final Notices notices;
  private final String prefix;
  private final String start;
  private final Time time;
  private final AtomicBoolean stopping = new AtomicBoolean();
  private long postedNs;

  Round(Crew crew, Board board, int number, Time time) {
    this.crew = crew;
    this.board = board;
    this.notices = board.notices();
    this.prefix = "round/" + number + "/";
    this.start = prefix + "start";
    this.time = time;
  }

  private String of(String what, int index) {
    return prefix + what + "/" + (index + 1);
  }

  /** Sends the order and waits until all workers are ready or one is lost. First worker only. */
  void order(Order order) throws ClusterException, InterruptedException {
    board.send(prefix + "order", PackedJson.pack(order));
    for (int i = 1; i < crew.seat().workers(); i++) {
      String ready = of("ready", i);
      if (!notices.await(() -> notices.came(ready) || crew.lost().isPresent(), WORKER_TIMEOUT)) {
        crew.lose(crew.name(i) + " did not become ready");
      }
    }
  }

  /** Waits for the first worker's order; empty if the run is over. */
  public Optional<Order> awaitOrder() throws ClusterException, InterruptedException {
    notices.await(() -> notices.came(prefix + "order") || crew.over(), Durations.LONGEST);
    return crew.over()
        ? Optional.empty()
        : Optional.of(PackedJson.unpack(board.read(prefix + "order"), Order.class));
  }

  /** Signals readiness. Every worker but the first must call this, even if it sends no load. */
  public void ready() throws ClusterException {
    board.post(of("ready", crew.seat().index()), "");
  }

  /** Waits for the start time, and returns the nanoseconds by which this worker overshot it. */
  public long begin() throws ClusterException, InterruptedException {
    boolean first = crew.seat().index() == 0;
    if (first) {
      postedNs = time.nanoTime();
      board.post(start, "");
    }
    notices.await(
        () -> notices.came(start) || crew.lost().isPresent() || crew.over(), Durations.LONGEST);
    long atNs =
        notices
                .get(start)
                .orElseThrow(
                    () -> new ClusterException(crew.lost().orElse("the load never started")))
                .seenNs()
            + START_DELAY.toNanos();
    if (!first) {
      board.post(of("seen", crew.seat().index()), "");
    }
    time.sleepUntil(atNs);
    return time.nanoTime() - atNs;
  }

  /** An upper bound on how long a worker took to see the start notice. First worker only. */
  long sawStartWithinNs(int index) {
    return notices
        .get(index == 0 ? start : of("seen", index))
        .map(notice -> notice.seenNs() - postedNs)
        .orElse(0L);
  }

  /** Combines this worker's stop reason with the other workers' state. Does not block. */
  public Optional<StopReason> agreed(Optional<StopReason> own) {
    if (own.isPresent()) {
      stop();
      return own;
    }
    return crew.lost()
        .map(why -> new StopReason(StopReason.Kind.WORKER_LOST, why))
        .or(
            () ->
                notices.gone(start)
                    ? Optional.of(
                        new StopReason(StopReason.Kind.DECIDED, "another worker has stopped"))
                    : Optional.empty());
  }

  /** Signals all workers to stop. Does not block. */
  void stop() {
    if (stopping.compareAndSet(false, true)) {
      var unused =
          CompletableFuture.runAsync(
              () -> {
                try {
                  board.remove(start);
                } catch (ClusterException e) {
                  crew.fail(String.valueOf(e.getMessage()));
                }
              });
    }
  }

  /** Sends this worker's results to the first worker. */
  public void report(WorkerReport report) throws ClusterException {
    board.send(of("report", crew.seat().index()), PackedJson.pack(report));
  }

  /** Waits for a worker's report; empty if that worker is lost. First worker only. */
  Optional<WorkerReport> awaitReport(int index) throws ClusterException, InterruptedException {
    String report = of("report", index);
    BooleanSupplier settled = () -> notices.came(report) || crew.gone(index) || crew.gone(0);
    notices.await(() -> settled.getAsBoolean() || crew.lost().isPresent(), WORKER_TIMEOUT);
    // After a loss, give the surviving workers time to stop.
    notices.await(settled, board.grantedTtl());
    if (notices.came(report) && !notices.gone(report)) {
      return Optional.of(PackedJson.unpack(board.read(report), WorkerReport.class));
    }
    crew.lose(crew.lost().orElse(crew.name(index) + " did not report its results"));
    return Optional.empty();
  }

  /** Deletes the finished round's notices. First worker only. */
  void clear() throws ClusterException {
    board.clear(prefix);
  }
}
