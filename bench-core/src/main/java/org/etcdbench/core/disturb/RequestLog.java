package org.etcdbench.core.disturb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.Outcome;

/**
 * All requests of one operation, each with when it was due and how it ended, so that questions can
 * be answered that nobody knew beforehand. Written by several threads without a lock, read when
 * they are done. Takes 16 bytes for each request.
 */
public final class RequestLog {
  /** 320 MB of memory. */
  public static final int MOST = 20_000_000;

  private static final int CHUNK = 1 << 15;
  private static final int LONGS = 2;
  private static final long NS_PER_US = 1000;

  /** The lowest bit says whether it succeeded, the next ones who was asked. */
  private static final int MEMBER_BITS = 8;

  private static final int MEMBER_MASK = (1 << MEMBER_BITS) - 1;

  private final AtomicReferenceArray<long[]> chunks = new AtomicReferenceArray<>(MOST / CHUNK + 1);
  private final AtomicInteger size = new AtomicInteger();
  private final Map<String, Integer> members = new ConcurrentHashMap<>();
  private final List<Pause> pauses = new CopyOnWriteArrayList<>();

  /**
   * A request has ended; one beyond {@link #MOST} is forgotten.
   *
   * @param member who was asked; at most 256 of them
   * @param dueNs when it was due, after the beginning
   * @param responseNs how long it took from then on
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
   * All requests to the microsecond, in numbers that compress well, for another log to {@link
   * #addAll}.
   *
   * @param names of all members that were asked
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

  /** Adds what another has {@link #packed} with the same names, and counted from this moment. */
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

  /** From here to there nothing was due, as the load was paused. */
  public void paused(long fromNs, long toNs) {
    pauses.add(new Pause(fromNs, toNs));
  }

  private record Pause(long fromNs, long toNs) {}

  /** Whether the load was paused all that time. */
  boolean wasPaused(long fromNs, long toNs) {
    return pauses.stream().anyMatch(pause -> pause.fromNs() <= fromNs && pause.toNs() >= toNs);
  }

  /** How long the load was paused within a period. */
  long pausedNs(long fromNs, long toNs) {
    return pauses.stream()
        .mapToLong(
            pause -> Math.max(0, Math.min(toNs, pause.toNs()) - Math.max(fromNs, pause.fromNs())))
        .sum();
  }

  /** When the load was paused or went on, within a time. */
  LongStream edges(long fromNs, long toNs) {
    return pauses.stream()
        .flatMapToLong(pause -> LongStream.of(pause.fromNs(), pause.toNs()))
        .filter(atNs -> atNs >= fromNs && atNs < toNs);
  }

  /** How many there are. */
  public int size() {
    return Math.min(MOST, size.get());
  }

  /** The members that were asked. */
  public Iterable<String> members() {
    return members.keySet().stream().sorted().toList();
  }

  /** Told of requests one by one. */
  interface Reader {
    void read(int member, long dueNs, boolean ok, long responseNs);
  }

  /** Shows all that were due in a time. */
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

  /** How many requests of a member failed that were due in a time, and how many there were. */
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

  /** When successes were answered, ascending, of a member or of all; those within a time alone. */
  long[] successes(String member, long fromNs, long toNs) {
    int only = member.isEmpty() ? -1 : members.getOrDefault(member, MEMBER_MASK);
    LongStream.Builder answered = LongStream.builder();
    read(
        Long.MIN_VALUE,
        toNs,
        (who, dueNs, ok, responseNs) -> {
          long atNs = dueNs + responseNs;
          if (ok && (only < 0 || only == who) && atNs >= fromNs && atNs < toNs) {
            answered.add(atNs);
          }
        });
    long[] ascending = answered.build().toArray();
    Arrays.sort(ascending);
    return ascending;
  }
}
