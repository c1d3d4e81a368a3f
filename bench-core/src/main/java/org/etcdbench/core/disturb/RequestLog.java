package org.etcdbench.core.disturb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Outcome;

/**
 * Records the scheduled time and outcome of every request of one operation, in 16 bytes each.
 * Threads append without locking; read only after they have finished.
 */
public final class RequestLog {
  /** The maximum number of requests, which take 320 MB. */
  public static final int MOST = 20_000_000;

  private static final int CHUNK = 1 << 15;
  private static final int LONGS = 2;
  private static final long NS_PER_US = 1000;

  /** The width of the member number, which is stored above the success bit. */
  private static final int MEMBER_BITS = 8;

  private static final int MEMBER_MASK = (1 << MEMBER_BITS) - 1;

  private final AtomicReferenceArray<long[]> chunks = new AtomicReferenceArray<>(MOST / CHUNK + 1);
  private final AtomicInteger size = new AtomicInteger();
  private final Map<String, Integer> members = new ConcurrentHashMap<>();
  private final List<Span> pauses = new CopyOnWriteArrayList<>();
  private final List<Span> unmeasured = new CopyOnWriteArrayList<>();

  /**
   * Records a completed request, unless the log already has {@link #MOST}.
   *
   * @param member the target member; at most 256 distinct names
   * @param dueNs the scheduled time, relative to the start of the load
   * @param responseNs measured from the scheduled time
   */
  public void add(String member, long dueNs, Outcome outcome, long responseNs) {
    int index = size.getAndIncrement();
    if (index >= MOST || index < 0) {
      size.set(MOST);
      return;
    }
    long[] chunk = chunk(index / CHUNK);
    int at = LONGS * (index % CHUNK);
    chunk[at] = dueNs;
    long ok = outcome == Outcome.OK ? 1 : 0;
    chunk[at + 1] = (responseNs << (MEMBER_BITS + 1)) | ((long) number(member) << 1) | ok;
  }

  private int number(String member) {
    Integer known = members.get(member);
    return known == null ? newNumber(member) : known;
  }

  private synchronized int newNumber(String member) {
    return members.computeIfAbsent(member, name -> members.size() & MEMBER_MASK);
  }

  private long[] chunk(int number) {
    long[] chunk = chunks.get(number);
    if (chunk == null) {
      long[] made = new long[LONGS * CHUNK];
      chunk = chunks.compareAndExchange(number, null, made);
      if (chunk == null) {
        chunk = made;
      }
    }
    return chunk;
  }

  /**
   * Serializes the log for {@link #addAll}, in microseconds and delta-encoded to compress well.
   *
   * @param names all target members
   */
  public ByteBuffer packed(List<String> names) {
    int[] places = new int[MEMBER_MASK + 1];
    members.forEach((name, number) -> places[number] = names.indexOf(name));
    ByteBuffer out = ByteBuffer.allocate(size() * (2 + Long.BYTES + Integer.BYTES));
    long[] lastUs = {0};
    read(
        Long.MIN_VALUE,
        Long.MAX_VALUE,
        (member, dueNs, ok, responseNs) -> {
          out.put((byte) places[member])
              .putLong(dueNs / NS_PER_US - lastUs[0])
              .put((byte) (ok ? 1 : 0))
              .putInt((int) Math.min(Integer.MAX_VALUE, responseNs / NS_PER_US));
          lastUs[0] = dueNs / NS_PER_US;
        });
    return out.flip();
  }

  /** Adds a log that was {@link #packed} with the same names, offset by {@code beganNs}. */
  public void addAll(ByteBuffer packed, List<String> names, long beganNs) {
    for (long dueNs = beganNs; packed.hasRemaining(); ) {
      String member = names.get(packed.get());
      dueNs += packed.getLong() * NS_PER_US;
      add(
          member,
          dueNs,
          packed.get() == 1 ? Outcome.OK : Outcome.FAILED,
          packed.getInt() * NS_PER_US);
    }
  }

  /** Records a period in which the load was paused. */
  public void paused(long fromNs, long toNs) {
    pauses.add(new Span(fromNs, toNs));
  }

  /**
   * Excludes from the unavailability the periods in which a quorum served, but none of these
   * requests went to it. Call it once, after the load.
   *
   * @param quorums the members of the quorum from each time on; none while there was no quorum
   * @param audit writes to every member; may be empty
   */
  public void markUnmeasured(
      NavigableMap<Long, Set<String>> quorums, RequestLog audit, long endNs) {
    unmeasured.addAll(new UnmeasuredPeriods(this, quorums, audit).until(endNs));
  }

  /** The periods that are no outage of a member, or of the cluster for an empty name. */
  private Stream<Span> excluded(String member) {
    return member.isEmpty() ? Stream.concat(pauses.stream(), unmeasured.stream()) : pauses.stream();
  }

  /** Whether all that time is excluded from the outages of a member, or of the cluster. */
  boolean isExcluded(String member, long fromNs, long toNs) {
    return excluded(member).anyMatch(span -> span.fromNs() <= fromNs && span.toNs() >= toNs);
  }

  /** How long the load was paused within a period. */
  long pausedNs(long fromNs, long toNs) {
    return overlapNs(pauses, fromNs, toNs);
  }

  /**
   * How long within a period a quorum served without any of these clients. A request in flight can
   * fail by the next step, so a very short time does not count.
   */
  long unmeasuredNs(long fromNs, long toNs) {
    long totalNs = overlapNs(unmeasured, fromNs, toNs);
    return totalNs < UnmeasuredPeriods.MARGIN_NS ? 0 : totalNs;
  }

  private static long overlapNs(List<Span> spans, long fromNs, long toNs) {
    return spans.stream()
        .mapToLong(
            span -> Math.max(0, Math.min(toNs, span.toNs()) - Math.max(fromNs, span.fromNs())))
        .sum();
  }

  /** Returns the times in a period at which an excluded period began or ended. */
  LongStream edges(String member, long fromNs, long toNs) {
    return excluded(member)
        .flatMapToLong(span -> LongStream.of(span.fromNs(), span.toNs()))
        .filter(atNs -> atNs >= fromNs && atNs < toNs);
  }

  public int size() {
    return Math.min(MOST, size.get());
  }

  /** Returns the members that received requests. */
  public Iterable<String> members() {
    return members.keySet().stream().sorted().toList();
  }

  /** A visitor of logged requests. */
  interface Reader {
    void read(int member, long dueNs, boolean ok, long responseNs);
  }

  /** Visits the requests scheduled in a period. */
  void read(long fromNs, long toNs, Reader reader) {
    for (int i = 0; i < size(); i++) {
      long[] chunk = chunk(i / CHUNK);
      int at = LONGS * (i % CHUNK);
      long dueNs = chunk[at];
      long rest = chunk[at + 1];
      if (dueNs >= fromNs && dueNs < toNs) {
        int member = (int) (rest >> 1) & MEMBER_MASK;
        reader.read(member, dueNs, (rest & 1) == 1, rest >> (MEMBER_BITS + 1));
      }
    }
  }

  /** Returns a member's failed and total request counts in a period. */
  long[] failures(String member, long fromNs, long toNs) {
    int only = members.getOrDefault(member, MEMBER_MASK);
    long[] counts = new long[2];
    read(
        fromNs,
        toNs,
        (who, dueNs, ok, responseNs) -> {
          counts[0] += who == only && !ok ? 1 : 0;
          counts[1] += who == only ? 1 : 0;
        });
    return counts;
  }

  /** Returns the sorted success times in a period; an empty name selects all members. */
  long[] successes(String member, long fromNs, long toNs) {
    IntPredicate selected = numberOf(member);
    LongStream.Builder answered = LongStream.builder();
    read(
        Long.MIN_VALUE,
        toNs,
        (who, dueNs, ok, responseNs) -> {
          long atNs = dueNs + responseNs;
          if (ok && selected.test(who) && atNs >= fromNs && atNs < toNs) {
            answered.add(atNs);
          }
        });
    long[] ascending = answered.build().toArray();
    Arrays.sort(ascending);
    return ascending;
  }

  /** Selects a member's number, or all numbers for an empty name. */
  IntPredicate numberOf(String member) {
    int only = members.getOrDefault(member, MEMBER_MASK);
    return number -> member.isEmpty() || number == only;
  }

  /** Returns a copy with the requests to one member. */
  RequestLog only(String member) {
    RequestLog copy = new RequestLog();
    copy.pauses.addAll(pauses);
    copy.addRequestsTo(member, this);
    return copy;
  }

  /** Adds another log's requests to one member. */
  public void addRequestsTo(String member, RequestLog other) {
    IntPredicate selected = other.numberOf(member);
    other.read(
        Long.MIN_VALUE,
        Long.MAX_VALUE,
        (who, dueNs, ok, responseNs) -> {
          if (selected.test(who)) {
            add(member, dueNs, ok ? Outcome.OK : Outcome.FAILED, responseNs);
          }
        });
  }
}
