package org.etcdbench.core.workers;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.etcdbench.core.cluster.Board;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.Notices;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.result.store.PackedJson;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.time.Time;

/**
 * How workers carry out one {@link Order}: the first sends it; each connects and is ready; the
 * first posts the start, and each begins a fixed time after it has seen that, so that no clocks are
 * compared; whoever takes the start away stops all; each reports.
 */
public final class Round {
  /** For what they tell each other of the start to be over before the load. */
  private static final Duration RUN_UP = Duration.ofMillis(250);

  /** Of a worker that holds its lease: longer than it warms up, connects or waits for answers. */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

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

  /** By the first; returns when all are ready, or one is lost. */
  void order(Order order) throws ClusterException, InterruptedException {
    board.send(prefix + "order", PackedJson.pack(order));
    for (int i = 1; i < crew.seat().workers(); i++) {
      String ready = of("ready", i);
      if (!notices.await(() -> notices.came(ready) || crew.lost().isPresent(), PATIENCE)) {
        crew.lose(crew.name(i) + " did not become ready");
      }
    }
  }

  /** By the others; empty if there will be none. */
  public Optional<Order> awaitOrder() throws ClusterException, InterruptedException {
    notices.await(() -> notices.came(prefix + "order") || crew.over(), Durations.LONGEST);
    return crew.over()
        ? Optional.empty()
        : Optional.of(PackedJson.unpack(board.read(prefix + "order"), Order.class));
  }

  /** By the others, also those that have no part in it. */
  public void ready() throws ClusterException {
    board.post(of("ready", crew.seat().index()), "");
  }

  /** By all that send; returns when the load is to begin, and how much later that is than meant. */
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
            + RUN_UP.toNanos();
    if (!first) {
      board.post(of("seen", crew.seat().index()), "");
    }
    time.sleepUntil(atNs);
    return time.nanoTime() - atNs;
  }

  /** By the first: a worker saw the start after it was posted, and before it said so. */
  long sawStartWithinNs(int index) {
    return notices
        .get(index == 0 ? start : of("seen", index))
        .map(notice -> notice.seenNs() - postedNs)
        .orElse(0L);
  }

  /** Why the load of this worker must end, given its own reason; does not block. */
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

  /** Has all stop; does not block. */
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

  /** By the others, when their load is over. */
  public void report(WorkerReport report) throws ClusterException {
    board.send(of("report", crew.seat().index()), PackedJson.pack(report));
  }

  /** By the first; empty of a worker that is lost. */
  Optional<WorkerReport> awaitReport(int index) throws ClusterException, InterruptedException {
    String report = of("report", index);
    BooleanSupplier settled = () -> notices.came(report) || crew.gone(index) || crew.gone(0);
    notices.await(() -> settled.getAsBoolean() || crew.lost().isPresent(), PATIENCE);
    // those that are left have yet to stop
    notices.await(settled, Board.TTL);
    if (notices.came(report) && !notices.gone(report)) {
      return Optional.of(PackedJson.unpack(board.read(report), WorkerReport.class));
    }
    crew.lose(crew.lost().orElse(crew.name(index) + " did not report its results"));
    return Optional.empty();
  }

  /** By the first, when all is said. */
  void clear() throws ClusterException {
    board.clear(prefix);
  }
}
