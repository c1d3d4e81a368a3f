package org.etcdbench.core.workers;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.cluster.Board;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.Notices;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.WorkerShare;
import org.jspecify.annotations.Nullable;

/** All workers of a run, as one of them sees them. Safe for use by several threads. */
public final class Crew implements AutoCloseable {
  /** Each sees the notices of all others. */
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
   * Waits until all have come.
   *
   * @param board closed with this, or if that fails
   * @param index which of them this one is, from 0
   * @throws IllegalArgumentException if they do not belong together, as each of them finds
   * @throws ClusterException naming those that did not come in time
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
    // one that does not fit stays, so that those who come later refuse as well
    notices.await(
        () ->
            notices.came(CLASH)
                || (notices.came(hello(seat.index()))
                    && IntStream.range(0, fewest()).allMatch(i -> notices.came(hello(i)))),
        patience);
    for (int other : came().toArray()) {
      Optional<String> objection = own.objection(helloOf(other));
      if (objection.isPresent()) {
        throw new IllegalArgumentException(
            name(other) + " " + objection.get() + ": this must be the same for all workers");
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

  private static IllegalArgumentException clash() {
    return new IllegalArgumentException(
        "two runs have the same name, or two workers have the same number: use a unique name"
            + " for each run; the name of a killed run can be reused after "
            + Durations.format(Board.TTL));
  }

  private IntStream came() {
    return IntStream.range(0, MOST).filter(i -> notices.came(hello(i)));
  }

  private int fewest() {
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

  /** Which of how many this one is. */
  public WorkerShare seat() {
    return seat;
  }

  /** Why the run must end, as a sentence; empty while all are there. */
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
                          + Durations.format(Board.TTL)));
    }
    return Optional.ofNullable(lost.get());
  }

  void lose(String why) {
    lost.compareAndSet(null, why);
  }

  boolean gone(int index) {
    return notices.gone(hello(index)) || (index == seat.index() && board.cutOff());
  }

  /** This one cannot go on, and so none will. */
  public void fail(String why) {
    String sentence = name(seat.index()) + " failed: " + why;
    try {
      board.post(FAILED, sentence);
    } catch (ClusterException e) {
      // the others see its lease end
    }
    lose(sentence);
  }

  /** Has the calling thread interrupted when a worker is lost, until it runs what is returned. */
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

  /** The load that comes next, which all count alike. */
  public Round nextRound() {
    return new Round(this, board, rounds.incrementAndGet(), time);
  }

  /** Whether the first has said that there is nothing more to do. */
  private boolean dismissed() {
    return notices.came(END);
  }

  /** Whether this one will hear no more of the first. */
  boolean over() {
    return dismissed() || gone(0) || gone(seat.index());
  }

  /** Why the run failed, when it is over; empty if it came to its end. */
  public Optional<String> failure() {
    return dismissed()
        ? notices.get(END).map(Notices.Notice::text).filter(why -> !why.isEmpty())
        : lost();
  }

  /**
   * By the first, when its result is safe: an engine may end all when one ends.
   *
   * @param failure why the run did not come to its end; empty if it did
   */
  public void dismiss(Optional<String> failure) {
    try {
      board.post(END, failure.map(why -> lost().orElse(why)).orElse(""));
      notices.await(
          () -> IntStream.range(1, seat.workers()).allMatch(this::gone), Board.TTL.dividedBy(2));
    } catch (ClusterException e) {
      // the others see its lease end
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    board.close();
  }
}
