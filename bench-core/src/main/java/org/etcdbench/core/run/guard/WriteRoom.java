package org.etcdbench.core.run.guard;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.observe.ClusterWatch;
import org.etcdbench.core.observe.Room;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/**
 * Stops a load before it fills a database. Accounts for writes that reported sizes do not show yet,
 * because sizes are polled and include only committed data. Confined to the thread that drives the
 * load.
 */
final class WriteRoom {
  /** etcd's commit interval of 100 ms, plus a margin for late commits. */
  private static final Duration UNCOMMITTED = Duration.ofMillis(250);

  private static final Duration MAX_CHECK_INTERVAL = Duration.ofMillis(100);

  /** An upper bound on the writes sent before the first size check. */
  private static final long UNSEEN_WRITES = 1000;

  /** An upper bound on the bytes written before the first size check. */
  private static final long UNSEEN_BYTES = 16L << 20;

  private final Time time;
  private final Scenario scenario;
  private final ClusterWatch watch;
  private final LongSupplier sent;
  private final Deque<Sent> history = new ArrayDeque<>();

  private final ObservedGrowth growth = new ObservedGrowth();

  private record Sent(long atNs, long count) {}

  /**
   * Creates a guard for a load that is about to start.
   *
   * @param sent supplies the number of requests sent so far
   */
  WriteRoom(Time time, Scenario scenario, ClusterWatch watch, LongSupplier sent) {
    this.time = time;
    this.scenario = scenario;
    this.watch = watch;
    this.sent = sent;
    history.add(new Sent(time.nanoTime(), sent.getAsLong()));
  }

  /**
   * Rejects a scenario whose prefill or first writes could fill a database before the first size
   * check.
   *
   * @param freeBytes the least room of any member for writes between two checks
   * @param prefillBytes the least room for the prefill, which may include free pages
   */
  static void require(Scenario scenario, long freeBytes, long prefillBytes)
      throws ClusterException {
    double keys = ScenarioWrites.before(scenario);
    boolean custom = scenario.custom();
    double first =
        custom
            ? UNSEEN_BYTES
            : Math.min(unseenWrites(scenario), ScenarioWrites.maxWrites(scenario) - keys)
                * ScenarioWrites.bytesPerRequest(scenario);
    double before = ScenarioWrites.bytesBefore(scenario) + Math.min(UNSEEN_BYTES, first);
    // etcd refuses a write that would not fit into the quota without free pages
    double unchecked =
        ScenarioWrites.prefilled(scenario)
            .mapToDouble(
                data ->
                    Math.min((double) data.keySpace(), Math.max(1, unseenWrites(scenario)))
                        * ScenarioWrites.bytesEach(data))
            .map(bytes -> Math.min(UNSEEN_BYTES, bytes))
            .reduce(Math.min(UNSEEN_BYTES, first), Math::max);
    boolean inTotal = before > prefillBytes;
    if (inTotal || unchecked > freeBytes) {
      throw new ClusterException(
          "a database can grow by only "
              + Units.bytes(inTotal ? prefillBytes : freeBytes)
              + " before it reaches its size limit, but "
              + (keys == 0 || !inTotal
                  ? "the first writes" + (custom ? " of custom code, whose size is unknown," : "")
                  : "the " + (long) keys + " prefilled keys for " + scenario.operation().noun())
              + " may need "
              + Units.bytes((long) (inTotal ? before : unchecked))
              + "; compact and defragment it, "
              + (custom ? "" : "write less, ")
              + "or raise its quota");
    }
  }

  /**
   * Stops the loads if their writes since the watch's last reading could fill a database. They
   * share one watch, and thus the remaining space.
   */
  static void lookTogether(List<WriteRoom> loads) {
    Optional<Room> room = loads.isEmpty() ? Optional.empty() : loads.get(0).watch.room();
    if (room.isEmpty()) {
      return;
    }
    double bytes = 0;
    for (WriteRoom load : loads) {
      bytes += load.pendingBytes(room.get());
    }
    if (bytes > room.get().freeBytes()) {
      loads
          .get(0)
          .watch
          .report(
              new Trouble(
                  Trouble.Kind.QUOTA_NEAR,
                  room.get().describe()
                      + ", and later writes and their cleanup may need another "
                      + Units.bytes((long) bytes)));
    }
  }

  private double pendingBytes(Room room) {
    if (scenario.custom()) {
      growth.record(room);
      return growth.bytesWithin(
          UNCOMMITTED.plus(MAX_CHECK_INTERVAL).plusNanos(time.nanoTime() - room.askedNs()));
    }
    if (!scenario.writes()) {
      return 0;
    }
    long count = sent.getAsLong();
    long sinceLast = count - history.getLast().count();
    history.addLast(new Sent(time.nanoTime(), count));
    // the same number may be written again before the next check
    long unseen = count - countAt(room.askedNs() - UNCOMMITTED.toNanos()) + sinceLast;
    return unseen * ScenarioWrites.bytesPerRequest(scenario)
        + ScenarioWrites.deletionBytes(scenario, count + sinceLast);
  }

  /** Returns the last request count recorded by this time, and discards older samples. */
  private long countAt(long atNs) {
    Sent last = history.removeFirst();
    while (!history.isEmpty() && history.getFirst().atNs() - atNs <= 0) {
      last = history.removeFirst();
    }
    history.addFirst(last);
    return last.count();
  }

  /** An open load cannot exceed its rate, and the watch reads sizes at least once a second. */
  private static double unseenWrites(Scenario scenario) {
    return scenario.load() instanceof OpenLoad open
        ? Math.min(UNSEEN_WRITES, 2 * open.peakPerSec())
        : UNSEEN_WRITES;
  }
}
