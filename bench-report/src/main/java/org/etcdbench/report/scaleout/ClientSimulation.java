package org.etcdbench.report.scaleout;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.scaleout.SimulatedLog.Sync;

/**
 * Continues a {@link CommitSimulation} until each member has applied each entry, to find how long
 * the clients of every member wait. Member 0 is the leader.
 *
 * <p>A follower that syncs without a pause needs 3.5 syncs for a write. It sends the proposal only
 * after the sync in progress and the next one. The entry then returns just after a third sync has
 * begun, and is written in a fourth.
 *
 * <p>Each follower's clock is late by half of its round trip. The leader's messages thus arrive at
 * once, and those to the leader take a whole round trip.
 */
final class ClientSimulation {
  private static final Pattern VERSION = Pattern.compile("v?3\\.(\\d{1,3})\\.(\\d{1,3}).*");
  private static final Comparator<Entry> BY_TIME = Comparator.comparingDouble(Entry::atMs);
  private static final int MIN_WRITES_PER_MEMBER = 250;
  private static final int READS_PER_MEMBER = 500;

  /** The least time of a step. With none, a proposal could join a sync that has just begun. */
  static final double MIN_MS = 0.01;

  /** A higher rate, or a smaller share of timed writes, would only take longer to simulate. */
  private static final double MAX_PER_SEC = 1_000;

  private static final double MIN_TIMED_SHARE = 0.25;

  /** The simulation covers many commits of the databases, at any rate. */
  private static final double MIN_DURATION_MS = 10_000;

  /** Late enough for the clock of any follower to have started. */
  private static final double START_MS = 10_000;

  private final CommitSimulation commits;
  private final List<MemberTiming> members;
  private final boolean syncsBeforeApply;
  private final List<Entry> entries = new ArrayList<>();

  /** For each entry, when the leader announces that it is committed. */
  private final double[] committedMs;

  /** For each member and entry. */
  private final double[][] appliedMs;

  /** An entry whose time is that of its next step. Other clients' entries are not timed. */
  private record Entry(int member, boolean timed, double sentMs, Step step, double atMs) {
    Entry next(Step next, double nextMs) {
      return new Entry(member, timed, sentMs, next, nextMs);
    }
  }

  private enum Step {
    AT_FOLLOWER,
    TAKEN_BY_FOLLOWER,
    AT_LEADER,
    COMMITTED
  }

  /**
   * Simulates writes that are spread evenly over the members.
   *
   * @param commits unused so far
   * @param syncsBeforeApply see {@link #syncsBeforeApply(String)}
   */
  ClientSimulation(CommitSimulation commits, boolean syncsBeforeApply) {
    this.commits = commits;
    this.members = commits.cluster().inOrder();
    this.syncsBeforeApply = syncsBeforeApply;
    commit(writes());
    this.committedMs =
        entries.stream().mapToDouble(entry -> commits.log(0).takenMs(entry.atMs())).toArray();
    this.appliedMs =
        IntStream.range(0, members.size()).mapToObj(this::apply).toArray(double[][]::new);
  }

  /**
   * Whether a follower of this etcd version syncs new entries before it applies any, if some of
   * them are committed already ({@code shouldWaitWALSync}). An unknown version is taken to do so.
   */
  static boolean syncsBeforeApply(String etcdVersion) {
    Matcher version = VERSION.matcher(etcdVersion);
    if (!version.matches()) {
      return true;
    }
    int minor = Integer.parseInt(version.group(1));
    int patch = Integer.parseInt(version.group(2));
    return (minor == 4 && patch >= 21) || (minor == 5 && patch >= 5);
  }

  /** The writes in the order in which they are sent. */
  private Queue<Entry> writes() {
    List<Entry> writes = new ArrayList<>();
    Quorum.Traffic traffic = commits.cluster().traffic();
    double allPerSec = traffic.evenPerSec() + traffic.randomPerSec();
    double perSec = Math.min(MAX_PER_SEC, allPerSec);
    double evenPerSec =
        traffic.evenPerSec() == 0
            ? 0
            : perSec * Math.max(MIN_TIMED_SHARE, traffic.evenPerSec() / allPerSec);
    double nowMs = START_MS;
    for (int i = 0;
        i < MIN_WRITES_PER_MEMBER * members.size() || nowMs < START_MS + MIN_DURATION_MS;
        i++) {
      // a fixed order could lock into a cycle with steady syncs, which real members soon leave
      int member = i < members.size() ? i : commits.randomMember();
      double sentMs = nowMs - members.get(member).roundTripMs() / 2;
      writes.add(
          new Entry(member, true, sentMs, member == 0 ? Step.AT_LEADER : Step.AT_FOLLOWER, sentMs));
      nowMs += evenPerSec > 0 ? MS_PER_S / evenPerSec : commits.gapMs(perSec);
    }
    if (evenPerSec > 0) {
      for (double atMs = START_MS; atMs < nowMs; atMs += commits.gapMs(perSec - evenPerSec)) {
        writes.add(new Entry(0, false, atMs, Step.AT_LEADER, atMs));
      }
    }
    writes.sort(BY_TIME);
    return new ArrayDeque<>(writes);
  }

  /** Takes the steps in order, because each depends on all entries that were appended before it. */
  private void commit(Queue<Entry> unsent) {
    Queue<Entry> steps = new PriorityQueue<>(BY_TIME);
    while (!steps.isEmpty() || !unsent.isEmpty()) {
      boolean sends =
          steps.isEmpty()
              || (!unsent.isEmpty() && unsent.element().atMs() < steps.element().atMs());
      Entry entry = sends ? unsent.remove() : steps.remove();
      SimulatedLog log = commits.log(entry.member());
      switch (entry.step()) {
        case AT_FOLLOWER ->
            steps.add(entry.next(Step.TAKEN_BY_FOLLOWER, log.takenMs(entry.atMs())));
        case TAKEN_BY_FOLLOWER ->
            steps.add(entry.next(Step.AT_LEADER, atLeaderMs(entry.member(), entry.atMs())));
        default -> entries.add(entry.next(Step.COMMITTED, commits.write(entry.atMs())));
      }
    }
  }

  /** The time at which the leader receives a follower's message. */
  private double atLeaderMs(int follower, double atMs) {
    return commits.log(follower).sentMs(atMs)
        + Math.max(MIN_MS, members.get(follower).roundTripMs());
  }

  private double[] apply(int member) {
    SimulatedLog log = commits.log(member);
    double[] applied = new double[committedMs.length];
    for (int i = 0; i < applied.length; i++) {
      double takenMs = log.takenMs(committedMs[i]);
      Optional<Sync> sync = log.startedAt(takenMs);
      boolean waits =
          syncsBeforeApply && sync.isPresent() && committedMs[sync.get().firstEntry()] <= takenMs;
      applied[i] = commits.database(member).apply(waits ? sync.get().endMs() : takenMs);
    }
    return applied;
  }

  /** The mean wait of the writes through each member. */
  double[] writeWaitsMs() {
    double[] sumsMs = new double[members.size()];
    int[] counts = new int[members.size()];
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (entry.timed()) {
        sumsMs[entry.member()] += appliedMs[entry.member()][i] - entry.sentMs();
        counts[entry.member()]++;
      }
    }
    Arrays.setAll(sumsMs, member -> sumsMs[member] / counts[member]);
    return sumsMs;
  }

  /**
   * The mean wait of linearizable reads through each member.
   *
   * @param perSec the reads that each member serves; above 0
   */
  double[] readWaitsMs(double perSec) {
    return IntStream.range(0, members.size()).mapToDouble(one -> readWaitMs(one, perSec)).toArray();
  }

  /**
   * A member confirms one batch of reads at a time ({@code linearizableReadLoop} in etcd). Reads do
   * not affect writes, so they can pass over the same writes repeatedly.
   */
  private double readWaitMs(int member, double perSec) {
    double endMs = committedMs[committedMs.length - 1];
    double sumMs = 0;
    double nowMs = START_MS;
    double batchStartMs = 0;
    double batchEndMs = 0;
    for (int i = 0; i < READS_PER_MEMBER; i++) {
      nowMs += commits.gapMs(perSec);
      if (nowMs > endMs) {
        nowMs = START_MS + (nowMs - START_MS) % (endMs - START_MS);
        batchStartMs = 0;
        batchEndMs = 0;
      }
      if (nowMs > batchStartMs) {
        batchStartMs = Math.max(nowMs, batchEndMs);
        batchEndMs = confirmedMs(member, batchStartMs);
      }
      sumMs += commits.database(member).readMs(batchEndMs) - nowMs;
    }
    return sumMs / READS_PER_MEMBER;
  }

  /** The time at which a member has the leader's commit index, and has applied it. */
  private double confirmedMs(int member, double askedMs) {
    double receivedMs = member == 0 ? askedMs : atLeaderMs(member, askedMs);
    double heartbeatMs = commits.log(0).takenMs(receivedMs);
    double quorumMs = commits.quorumMs(heartbeatMs, one -> atLeaderMs(one, heartbeatMs));
    double answeredMs = commits.log(member).takenMs(commits.log(0).takenMs(quorumMs));
    // the next value is not among the times, so the search returns its insertion point
    int committed = -Arrays.binarySearch(committedMs, Math.nextUp(receivedMs)) - 1;
    return committed <= 0 ? answeredMs : Math.max(answeredMs, appliedMs[member][committed - 1]);
  }
}
