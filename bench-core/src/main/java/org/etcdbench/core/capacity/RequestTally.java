package org.etcdbench.core.capacity;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;

/**
 * Counts, in short slots of the time in which they were due, how many requests there were and how
 * many met each criterion. What was due and is not known to be good in time is late, whether it was
 * answered, sent, or still waits to be sent; so an overload shows while it builds up.
 *
 * <p>All times are in nanoseconds from the beginning of the trial. Safe for use by several threads.
 */
public final class RequestTally {
  private static final long SLOT_NS = Duration.ofMillis(50).toNanos();

  /** Late requests that lie less than half a second apart are one episode. */
  private static final int SLOTS_BETWEEN = 10;

  private final List<Criterion> criteria;
  private final AtomicIntegerArray due;

  /** By criterion: of what is due, what it does not concern. That shows only when it is sent. */
  private final List<AtomicIntegerArray> others;

  private final List<AtomicIntegerArray> good;
  private final List<AtomicIntegerArray> bad;

  /**
   * Nothing counted yet.
   *
   * @param longest requests that are due later are not counted
   */
  public RequestTally(List<Criterion> criteria, Duration longest) {
    int slots = Math.toIntExact(longest.toNanos() / SLOT_NS + 1);
    this.criteria = List.copyOf(criteria);
    this.due = new AtomicIntegerArray(slots);
    this.others = criteria.stream().map(criterion -> new AtomicIntegerArray(slots)).toList();
    this.good = criteria.stream().map(criterion -> new AtomicIntegerArray(slots)).toList();
    this.bad = criteria.stream().map(criterion -> new AtomicIntegerArray(slots)).toList();
  }

  /** What is counted. */
  public List<Criterion> criteria() {
    return criteria;
  }

  /** A request is due. */
  public void due(long dueNs) {
    int slot = slot(dueNs);
    if (slot < due.length()) {
      due.getAndIncrement(slot);
    }
  }

  /**
   * A request has ended.
   *
   * @param responseNs from when it was due
   */
  public void ended(long dueNs, boolean succeeded, long responseNs) {
    count(criterion -> true, dueNs, succeeded, responseNs);
  }

  /** The same of one kind among others, of which {@link #made} was told. */
  public void ended(Operation kind, long dueNs, boolean succeeded, long responseNs) {
    count(
        criterion -> criterion.concerns(kind) && !(succeeded && criterion.ofEvents()),
        dueNs,
        succeeded,
        responseNs);
  }

  /** It has shown of which kind a request is that was due. */
  public void made(Operation kind, long dueNs) {
    int slot = slot(dueNs);
    for (int i = 0; i < criteria.size() && slot < due.length(); i++) {
      if (!criteria.get(i).concerns(kind)) {
        others.get(i).getAndIncrement(slot);
      }
    }
  }

  /** All watchers have been told of a write, so long after it was due. */
  public void watched(long dueNs, long latencyNs) {
    count(Criterion::ofEvents, dueNs, true, latencyNs);
  }

  /** All counts, for a tally of the same criteria and length to {@link #add}. */
  public ByteBuffer counts() {
    ByteBuffer out = ByteBuffer.allocate(all().size() * due.length() * Integer.BYTES);
    all()
        .forEach(
            counts -> IntStream.range(0, counts.length()).map(counts::get).forEach(out::putInt));
    return out.flip();
  }

  /** Adds the {@link #counts} of another. */
  public void add(ByteBuffer more) {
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

  /** What is known of each criterion at this moment. */
  public List<Lateness> lateness(long nowNs) {
    return criteria.stream().map(criterion -> lateness(criterion, nowNs)).toList();
  }

  /** What is known of a criterion: of all that was due so long ago that it is late by now. */
  private Lateness lateness(Criterion criterion, long nowNs) {
    int index = criteria.indexOf(criterion);
    int end = settled(criterion, nowNs);
    long all = 0;
    for (int slot = 0; slot < end; slot++) {
      all += concerned(index, slot);
    }
    if (all == 0) {
      return Lateness.NONE;
    }
    double seconds = end * SLOT_NS / NS_PER_S;
    double perSec = all / seconds;
    Episodes episodes = new Episodes(perSec);
    for (int slot = 0; slot < end; slot++) {
      episodes.add(slot, late(criterion, index, slot));
    }
    return episodes.over(seconds, all);
  }

  /** Slots of which all is known. */
  private int settled(Criterion criterion, long nowNs) {
    long latestNs = criterion.limit().map(Duration::toNanos).orElse(0L);
    return (int) Math.min(due.length(), Math.max(0, nowNs - latestNs) / SLOT_NS);
  }

  /** A request fails only when it has ended; it is late without that. */
  private int late(Criterion criterion, int index, int slot) {
    return criterion.limit().isPresent()
        ? Math.max(0, concerned(index, slot) - good.get(index).get(slot))
        : bad.get(index).get(slot);
  }

  /**
   * How long the present episode of any criterion has lasted in which more requests are late than
   * not; zero if there is none.
   */
  public Duration overloadedFor(long nowNs) {
    long longest = 0;
    for (int i = 0; i < criteria.size(); i++) {
      longest = Math.max(longest, mostlyLate(criteria.get(i), i, nowNs));
    }
    return Duration.ofNanos(longest * SLOT_NS);
  }

  /** Over how many slots, back from the last settled one, each next half second is mostly late. */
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

  /** Adds up late requests that lie close together. */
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
