package org.etcdbench.core.workers;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.cluster.Board;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Notices;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.WorkerShare;
import org.jspecify.annotations.Nullable;

/** One worker's view of all workers in a distributed run. Thread-safe. */
public final class Crew implements AutoCloseable {
  /** The maximum number of workers, limited because each receives all others' notices. */
  public static final int MOST = 100;

  private static final String CLASH = "clash";
  private static final String FAILED = "failed";
  private static final String END = "end";

  private final Board board;
  private final Notices notices;
  private final WorkerShare seat;
  private final Time time;
  private final AtomicInteger rounds = new AtomicInteger();
  private final AtomicReference<@Nullable String> lost = new AtomicReference<>();

  private Crew(Board board, WorkerShare seat, Time time) {
    this.board = board;
    this.notices = board.notices();
    this.seat = seat;
    this.time = time;
  }

  /**
   * Joins the run and waits for all other workers.
   *
   * @param board closed with the crew, or immediately on failure
   * @param index this worker's zero-based index
   * @throws IllegalArgumentException on every worker, if their settings conflict
   * @throws ClusterException if some workers do not join in time
   */
  public static Crew gather(Board board, int index, Hello hello, Duration patience, Time time)
      throws ClusterException, InterruptedException {
    Crew crew = new Crew(board, new WorkerShare(index, hello.workers()), time);
    try {
      crew.gather(hello, patience);
      return crew;
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      board.close();
      throw e;
    }
  }

  private void gather(Hello own, Duration patience) throws ClusterException, InterruptedException {
    if (notices.came(END) || !board.post(hello(seat.index()), own.text())) {
      board.post(CLASH, "");
      throw clash();
    }
    // An incompatible worker also waits, so that later workers see the mismatch too.
    notices.await(
        () ->
            notices.came(CLASH)
                || (notices.came(hello(seat.index()))
                    && IntStream.range(0, minExpectedWorkers())
                        .allMatch(i -> notices.came(hello(i)))),
        patience);
    for (int other : came().toArray()) {
      Optional<String> incompatibility = own.incompatibility(helloOf(other));
      if (incompatibility.isPresent()) {
        throw new IllegalArgumentException(
            name(other) + " " + incompatibility.get() + ": this must be the same for all workers");
      }
    }
    String absent =
        IntStream.range(0, seat.workers())
            .filter(i -> !notices.came(hello(i)))
            .mapToObj(i -> Integer.toString(i + 1))
            .collect(Collectors.joining(", "));
    long complete =
        came().mapToLong(i -> notices.get(hello(i)).orElseThrow().revision()).max().orElse(0);
    if (notices
        .get(CLASH)
        .filter(clash -> !absent.isEmpty() || clash.revision() < complete)
        .isPresent()) {
      throw clash();
    }
    if (!absent.isEmpty()) {
      throw new ClusterException(
          "not all "
              + seat.workers()
              + " workers joined within "
              + Durations.format(patience)
              + " (missing: "
              + absent
              + "); no load was sent");
    }
  }

  private IllegalArgumentException clash() {
    return new IllegalArgumentException(
        "two runs have the same name, or two workers have the same number: use a unique name"
            + " for each run; the name of a killed run can be reused after "
            + Durations.format(board.grantedTtl()));
  }

  private IntStream came() {
    return IntStream.range(0, MOST).filter(i -> notices.came(hello(i)));
  }

  private int minExpectedWorkers() {
    return came().map(i -> helloOf(i).workers()).min().orElse(seat.workers());
  }

  private static String hello(int index) {
    return "worker/" + (index + 1);
  }

  private Hello helloOf(int index) {
    return Hello.parse(notices.get(hello(index)).orElseThrow().text());
  }

  /** The name of a worker's machine. */
  public String host(int index) {
    return helloOf(index).host();
  }

  String name(int index) {
    return "worker " + (index + 1) + " on " + host(index);
  }

  /** This worker's index and the total number of workers. */
  public WorkerShare seat() {
    return seat;
  }

  /** The reason why the run must stop; empty unless a worker failed or was lost. */
  public Optional<String> lost() {
    if (lost.get() == null) {
      notices.get(FAILED).ifPresent(failed -> lose(failed.text()));
      IntStream.range(0, seat.workers())
          .filter(this::gone)
          .findFirst()
          .ifPresent(
              i ->
                  lose(
                      name(i)
                          + " was lost: it exited or did not respond for "
                          + Durations.format(board.grantedTtl())));
    }
    return Optional.ofNullable(lost.get());
  }

  void lose(String why) {
    lost.compareAndSet(null, why);
  }

  boolean gone(int index) {
    return notices.gone(hello(index)) || (index == seat.index() && board.cutOff());
  }

  /** Announces this worker's failure, which stops all workers. */
  public void fail(String why) {
    String sentence = name(seat.index()) + " failed: " + why;
    try {
      board.post(FAILED, sentence);
    } catch (ClusterException e) {
      // The other workers will see this worker's lease expire.
    }
    lose(sentence);
  }

  /** Interrupts the calling thread if a worker is lost. Run the returned action to cancel. */
  public Runnable interruptWhenLost() {
    Thread caller = Thread.currentThread();
    Thread alarm =
        new Thread(
            () -> {
              try {
                if (notices.await(() -> lost().isPresent(), Durations.LONGEST)) {
                  caller.interrupt();
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "worker-alarm");
    alarm.start();
    return () -> {
      alarm.interrupt();
      Uninterruptibles.joinUninterruptibly(alarm);
      if (lost().isPresent()) {
        var unused = Thread.interrupted();
      }
    };
  }

  /** Starts the next round. All workers number rounds identically. */
  public Round nextRound() {
    return new Round(this, board, rounds.incrementAndGet(), time);
  }

  /** Whether the first worker has ended the run. */
  private boolean dismissed() {
    return notices.came(END);
  }

  /** Whether no more orders can arrive from the first worker. */
  boolean over() {
    return dismissed() || gone(0) || gone(seat.index());
  }

  /** The reason why the finished run failed; empty if it completed. */
  public Optional<String> failure() {
    return dismissed()
        ? notices.get(END).map(Notices.Notice::text).filter(why -> !why.isEmpty())
        : lost();
  }

  /**
   * Tells the other workers to exit. The first worker calls this only after saving its result,
   * because a job scheduler may kill all workers when one exits.
   *
   * @param failure why the run failed; empty if it completed
   */
  public void dismiss(Optional<String> failure) {
    try {
      board.post(END, failure.map(why -> lost().orElse(why)).orElse(""));
      notices.await(
          () -> IntStream.range(1, seat.workers()).allMatch(this::gone), Board.TTL.dividedBy(2));
    } catch (ClusterException e) {
      // The other workers will see this worker's lease expire.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    board.close();
  }
}
