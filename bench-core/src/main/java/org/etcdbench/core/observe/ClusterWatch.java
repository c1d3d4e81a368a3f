package org.etcdbench.core.observe;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Polls members on a background thread during a load, to detect unresponsive or lost members,
 * leader changes and low space. Thread-safe.
 */
public final class ClusterWatch implements AutoCloseable {
  /** The polling interval while all databases are well below their quotas. */
  private static final Duration MAX_PERIOD = Duration.ofSeconds(1);

  /** The polling interval when a database is nearly full. */
  private static final Duration MIN_PERIOD = Duration.ofMillis(20);

  /** An upper bound on database growth, given that etcd writes all data to disk twice. */
  private static final long MAX_GROWTH_BYTES_PER_SEC = 200L << 20;

  /** Consecutive missed polls after which a member counts as lost. A busy member may miss one. */
  private static final int MAX_MISSED_POLLS = 3;

  private final Cluster cluster;
  private final Time time;
  private final SpaceWatch space;
  private final Set<Trouble.Kind> ignored;
  private final Thread thread;
  private final MissedPolls silences = new MissedPolls();
  private final List<String> leaderChanges = new CopyOnWriteArrayList<>();
  private volatile @Nullable Trouble trouble;
  private volatile @Nullable Room room;
  private String leader = "";

  private ClusterWatch(
      Cluster cluster, Time time, Map<String, SizeLimit> limits, Set<Trouble.Kind> ignored) {
    this.ignored = Set.copyOf(ignored);
    this.cluster = cluster;
    this.time = time;
    this.space = new SpaceWatch(limits);
    this.thread = new Thread(this::run, "cluster-watch");
    thread.setDaemon(true);
  }

  /** Starts polling, ignoring the given kinds of trouble. */
  public static ClusterWatch start(
      Cluster cluster, Time time, Map<String, SizeLimit> limits, Set<Trouble.Kind> ignored) {
    ClusterWatch watch = new ClusterWatch(cluster, time, limits, ignored);
    watch.thread.start();
    return watch;
  }

  /** The reason why the load must stop, if any. */
  public Optional<Trouble> trouble() {
    return Optional.ofNullable(trouble);
  }

  /** The smallest database headroom of any member; empty until it is known. */
  public Optional<Room> room() {
    return Optional.ofNullable(room);
  }

  /** Reports a reason to stop the load. Only the first report is kept. */
  public synchronized void report(Trouble seen) {
    if (trouble == null && !ignored.contains(seen.kind())) {
      trouble = seen;
    }
  }

  /** One sentence for each leader change observed so far. */
  public List<String> leaderChanges() {
    return List.copyOf(leaderChanges);
  }

  /** The periods so far in which a member did not respond. */
  public List<Silence> silences() {
    return silences.until(now(), leaderChanges());
  }

  private void run() {
    try {
      Duration sinceWhole = MAX_PERIOD;
      while (trouble == null) {
        boolean whole = sinceWhole.compareTo(MAX_PERIOD) >= 0;
        poll(whole);
        Duration period = period();
        time.sleep(period);
        sinceWhole = whole ? period : sinceWhole.plus(period);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Chooses an interval in which the remaining space cannot fill up. */
  private Duration period() {
    Room known = room;
    if (known == null) {
      return MAX_PERIOD;
    }
    long filledMs = known.freeBytes() * 1000 / MAX_GROWTH_BYTES_PER_SEC;
    return Duration.ofMillis(
        Math.max(MIN_PERIOD.toMillis(), Math.min(MAX_PERIOD.toMillis(), filledMs)));
  }

  /**
   * Polls the members once.
   *
   * @param whole whether to count missed responses; true at most once a second, so that fast
   *     polling does not declare a member lost sooner
   */
  private void poll(boolean whole) {
    for (Map.Entry<String, String> gone : cluster.gone().entrySet()) {
      report(lost(gone.getKey(), gone.getValue()));
    }
    Instant asked = now();
    long askedNs = time.nanoTime();
    List<MemberStatus> statuses = cluster.control().statuses();
    if (Thread.currentThread().isInterrupted()) {
      // Requests aborted by an interrupt do not count as missed responses.
      return;
    }
    statuses.forEach(this::noteLeader);
    if (whole) {
      noteSilences(statuses, asked);
    }
    space.poll(statuses, now()).ifPresent(this::report);
    space.minHeadroom(statuses, askedNs, asked).ifPresent(minHeadroom -> room = minHeadroom);
  }

  private void noteSilences(List<MemberStatus> statuses, Instant asked) {
    for (MemberStatus status : statuses) {
      if (silences.note(status, asked, now(), leaderChanges) >= MAX_MISSED_POLLS) {
        report(lost(status.name(), "it is not responding: " + String.join("; ", status.errors())));
      }
    }
  }

  private Trouble lost(String member, String how) {
    return new Trouble(
        Trouble.Kind.MEMBER_LOST, "member " + member + " was lost at " + now() + ": " + how);
  }

  private void noteLeader(MemberStatus status) {
    if (!status.leader() || status.name().equals(leader)) {
      return;
    }
    if (!leader.isEmpty()) {
      leaderChanges.add(
          "leader change from " + leader + " to " + status.name() + " detected at " + now());
    }
    leader = status.name();
  }

  private Instant now() {
    return time.now().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
