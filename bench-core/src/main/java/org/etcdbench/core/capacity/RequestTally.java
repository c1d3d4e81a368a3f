package org.etcdbench.core.capacity;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;

/**
 * Counts scheduled requests, and those that met each criterion, in short time slots. A request is
 * late unless it succeeded in time, even if it is still in flight or unsent, so an overload is
 * visible as it builds up.
 *
 * <p>Times are in nanoseconds since the trial started. Thread-safe.
 */
final class RequestTally {
  private static final long SLOT_NS = Duration.ofMillis(50).toNanos();

  /** Late requests less than half a second apart form one episode. */
  private static final int SLOTS_BETWEEN = 10;

  private final List<Criterion> criteria;
  private final AtomicIntegerArray due;

  /** Per criterion, the requests that it does not apply to; known only once they are sent. */
  private final List<AtomicIntegerArray> others;

  private final List<AtomicIntegerArray> good;
  private final List<AtomicIntegerArray> bad;

  /**
   * Creates an empty tally.
   *
   * @param longest requests that are due later are not counted
   */
  RequestTally(List<Criterion> criteria, Duration longest) {
    int slots = Math.toIntExact(longest.toNanos() / SLOT_NS + 1);
    this.criteria = List.copyOf(criteria);
    this.due = new AtomicIntegerArray(slots);
    this.others = criteria.stream().map(criterion -> new AtomicIntegerArray(slots)).toList();
    this.good = criteria.stream().map(criterion -> new AtomicIntegerArray(slots)).toList();
    this.bad = criteria.stream().map(criterion -> new AtomicIntegerArray(slots)).toList();
  }

  List<Criterion> criteria() {
    return criteria;
  }

  /** Records a scheduled request. */
  void due(long dueNs) {
    int slot = slot(dueNs);
    if (slot < due.length()) {
      due.getAndIncrement(slot);
    }
  }

  /** Records the completion of a request that was passed to {@link #made}. */
  void ended(Operation kind, long dueNs, boolean succeeded, long responseNs) {
    count(
        criterion -> criterion.concerns(kind) && !(succeeded && criterion.ofEvents()),
        dueNs,
        succeeded,
        responseNs);
  }

  /** Records which operation was chosen for a scheduled request. */
  void made(Operation kind, long dueNs) {
    int slot = slot(dueNs);
    for (int i = 0; i < criteria.size() && slot < due.length(); i++) {
      if (!criteria.get(i).concerns(kind)) {
        others.get(i).getAndIncrement(slot);
      }
    }
  }

  /** Records that all watchers received a write's event. */
  void watched(long dueNs, long latencyNs) {
    count(Criterion::ofEvents, dueNs, true, latencyNs);
  }

  /** All counts, for a tally of the same criteria and length to {@link #add}. */
  ByteBuffer counts() {
    ByteBuffer out = ByteBuffer.allocate(all().size() * due.length() * Integer.BYTES);
    all()
        .forEach(
            counts -> IntStream.range(0, counts.length()).map(counts::get).forEach(out::putInt));
    return out.flip();
  }

  /** Adds the {@link #counts} of another tally. */
  void add(ByteBuffer more) {
    all()
        .forEach(
            counts ->
                IntStream.range(0, counts.length())
                    .forEach(slot -> counts.addAndGet(slot, more.getInt())));
  }

  private List<AtomicIntegerArray> all() {
    return Stream.of(List.of(due), others, good, bad).flatMap(List::stream).toList();
  }

  private int concerned(int index, int slot) {
    return due.get(slot) - others.get(index).get(slot);
  }

  private void count(Predicate<Criterion> decided, long dueNs, boolean succeeded, long responseNs) {
    int slot = slot(dueNs);
    if (slot >= due.length()) {
      return;
    }
    for (int i = 0; i < criteria.size(); i++) {
      if (decided.test(criteria.get(i))) {
        boolean met = criteria.get(i).isMetBy(succeeded, responseNs);
        (met ? good : bad).get(i).getAndIncrement(slot);
      }
    }
  }

  private static int slot(long ns) {
    return (int) Math.min(Integer.MAX_VALUE, ns / SLOT_NS);
  }

  /** Returns the lateness of a running load, over the requests whose latency limit has expired. */
  List<Lateness> lateness(long nowNs) {
    return criteria.stream().map(criterion -> lateness(criterion, nowNs, false)).toList();
  }

  /**
   * Returns the lateness of a load that has ended. It includes the last requests, as the load's
   * percentiles do. Only those that the stop left unsent before their limit are omitted.
   *
   * @param stoppedNs a time at which the load was still running
   */
  List<Lateness> finalLateness(long stoppedNs) {
    return criteria.stream().map(criterion -> lateness(criterion, stoppedNs, true)).toList();
  }

  private Lateness lateness(Criterion criterion, long nowNs, boolean ended) {
    int index = criteria.indexOf(criterion);
    int settled = settled(criterion, nowNs);
    int slots = settled;
    long all = 0;
    for (int slot = 0; slot < settled; slot++) {
      all += concerned(index, slot);
    }
    for (int slot = settled; ended && slot < due.length(); slot++) {
      int answered = good.get(index).get(slot) + bad.get(index).get(slot);
      all += answered;
      slots = answered > 0 ? slot + 1 : slots;
    }
    if (all == 0) {
      return Lateness.NONE;
    }
    double seconds = slots * SLOT_NS / NS_PER_S;
    Episodes episodes = new Episodes(all / seconds);
    for (int slot = 0; slot < slots; slot++) {
      episodes.add(slot, slot < settled ? late(criterion, index, slot) : bad.get(index).get(slot));
    }
    return episodes.over(seconds, all);
  }

  /** Returns the number of slots whose latency limit has expired. */
  private int settled(Criterion criterion, long nowNs) {
    long latestNs = criterion.limit().map(Duration::toNanos).orElse(0L);
    return (int) Math.min(due.length(), Math.max(0, nowNs - latestNs) / SLOT_NS);
  }

  /** Counts misses. A pending request can be late, but has not yet failed. */
  private int late(Criterion criterion, int index, int slot) {
    return criterion.limit().isPresent()
        ? Math.max(0, concerned(index, slot) - good.get(index).get(slot))
        : bad.get(index).get(slot);
  }

  /** Returns how long most requests have been missing some criterion; zero if they are not. */
  Duration overloadedFor(long nowNs) {
    long longest = 0;
    for (int i = 0; i < criteria.size(); i++) {
      longest = Math.max(longest, mostlyLate(criteria.get(i), i, nowNs));
    }
    return Duration.ofNanos(longest * SLOT_NS);
  }

  /** Counts the trailing settled slots in which every half second is mostly late. */
  private long mostlyLate(Criterion criterion, int index, long nowNs) {
    int end = settled(criterion, nowNs);
    int from = end;
    while (from >= SLOTS_BETWEEN) {
      long all = 0;
      long late = 0;
      for (int slot = from - SLOTS_BETWEEN; slot < from; slot++) {
        all += concerned(index, slot);
        late += late(criterion, index, slot);
      }
      if (late * 2 <= all) {
        break;
      }
      from -= SLOTS_BETWEEN;
    }
    return (long) end - from;
  }

  /** Groups late requests into episodes. */
  private static final class Episodes {
    private final double perSec;
    private int count;
    private double sum;
    private double squares;
    private double now;
    private int last = -1;

    Episodes(double perSec) {
      this.perSec = perSec;
    }

    void add(int slot, int late) {
      if (late == 0) {
        return;
      }
      if (last >= 0 && slot - last > SLOTS_BETWEEN) {
        end();
      }
      now += late / perSec;
      last = slot;
    }

    private void end() {
      count++;
      sum += now;
      squares += now * now;
      now = 0;
    }

    Lateness over(double seconds, long requests) {
      if (now > 0) {
        end();
      }
      return new Lateness(seconds, requests, count, sum, squares);
    }
  }
}
