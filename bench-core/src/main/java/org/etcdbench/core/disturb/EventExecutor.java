package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.BYTES_PER_MB;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberControl;
import org.etcdbench.cluster.StallsDisks;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.disturb.StepRecord.Work;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.When;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** Applies events to a cluster at their scheduled times, retrying refused membership changes. */
final class EventExecutor {
  /** Matches kubeadm's timeout for promoting a member. */
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  /** Long enough to transfer and load a large database. */
  private static final Duration CATCH_UP = Duration.ofMinutes(30);

  /** A learner responds only after it has loaded its snapshot; this is a very slow transfer. */
  private static final long SLOWEST_BYTES_PER_SEC = 2_000_000;

  private static final Duration RETRY = Duration.ofMillis(500);
  private static final Duration POLL = Duration.ofMillis(100);

  private final Time time;
  private final Cluster cluster;
  private final ClusterChanges changes;
  private final MemberControl control;
  private final MemberTimeline timeline;
  private final Map<String, Path> binaries;
  private final Stalls stalls;
  private final long originNs;
  private final List<String> down = new ArrayList<>();
  private long lastDoneNs;

  /** The member that the current event added. */
  private @Nullable String joined;

  /** When the current event finished, excluding any follow-up measurement. */
  private OptionalLong doneNs = OptionalLong.empty();

  /** The maintenance work that the current event caused. */
  private @Nullable Work work;

  private @Nullable LaggingWatch watch;

  /**
   * Creates an executor.
   *
   * @param binaries etcd binaries by version
   * @param originNs when the load started
   */
  EventExecutor(
      Time time,
      Cluster cluster,
      MemberTimeline timeline,
      Map<String, Path> binaries,
      Stalls stalls,
      long originNs) {
    this.stalls = stalls;
    this.time = time;
    this.cluster = cluster;
    this.changes = cluster.changes().orElseThrow();
    this.control = cluster.memberControl().orElseThrow();
    this.timeline = timeline;
    this.binaries = binaries;
    this.originNs = originNs;
    this.lastDoneNs = originNs;
  }

  /**
   * Waits until the event is due, then applies it. An event that is interrupted after it began
   * still returns its step, with the thread's interrupt flag set.
   */
  StepRecord execute(DisturbEvent event) throws InterruptedException {
    long fromNs = time.nanoTime();
    joined = null;
    work = null;
    watch = null;
    doneNs = OptionalLong.empty();
    try {
      await(event.when());
    } catch (ClusterException e) {
      return failed(event, e, fromNs);
    }
    fromNs = time.nanoTime();
    try {
      String what = apply(event);
      lastDoneNs = doneNs.orElseGet(time::nanoTime);
      return step(event, what, null, fromNs);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return failed(event, e, fromNs);
    } catch (ClusterException | IllegalArgumentException e) {
      // IllegalArgumentException means that an earlier event removed the member
      return failed(event, e, fromNs);
    }
  }

  private StepRecord failed(DisturbEvent event, Exception cause, long fromNs) {
    lastDoneNs = time.nanoTime();
    String failure =
        Thread.currentThread().isInterrupted()
            ? "it was interrupted after " + Units.fixed((lastDoneNs - fromNs) / NS_PER_S, 1) + " s"
            : String.valueOf(cause.getMessage());
    return step(event, event.label(), failure, fromNs);
  }

  private StepRecord step(DisturbEvent event, String what, @Nullable String failure, long fromNs) {
    return new StepRecord(
        event.text(),
        what,
        failure,
        fromNs - originNs,
        lastDoneNs - originNs,
        joined,
        failure == null ? work : null,
        watch);
  }

  private void await(When when) throws ClusterException, InterruptedException {
    if (when instanceof When.At at) {
      sleepUntil(originNs + at.sinceBegin().toNanos());
    } else if (when instanceof When.After after) {
      sleepUntil(lastDoneNs + after.pause().toNanos());
    } else {
      awaitCaughtUp();
    }
  }

  private void sleepUntil(long atNs) throws InterruptedException {
    long leftNs = atNs - time.nanoTime();
    if (leftNs > 0) {
      time.sleep(Duration.ofNanos(leftNs));
    }
  }

  private void awaitCaughtUp() throws ClusterException, InterruptedException {
    String who = learner();
    long startNs = time.nanoTime();
    Duration responseTimeout = responseTimeout();
    while (timeline.joining(who).map(MemberTimeline.Joining::caughtUpNs).isEmpty()) {
      long waitedNs = time.nanoTime() - startNs;
      String gone = cluster.gone().get(who);
      if (gone != null) {
        throw new ClusterException("learner " + who + " is not running: " + gone);
      }
      if (waitedNs > responseTimeout.toNanos() && !timeline.respondedSince(who, startNs)) {
        throw new ClusterException(
            "learner " + who + " did not respond within " + responseTimeout.toSeconds() + " s");
      }
      if (waitedNs > CATCH_UP.toNanos()) {
        throw new ClusterException(
            who + " had not caught up after " + CATCH_UP.toMinutes() + " minutes");
      }
      time.sleep(POLL);
    }
  }

  private String apply(DisturbEvent event) throws ClusterException, InterruptedException {
    return switch (event.action()) {
      case ADD -> add();
      case PROMOTE ->
          promote(
              event.who().isEmpty() || event.who().equals(DisturbEvent.LEARNER)
                  ? learner()
                  : event.who());
      case REMOVE -> remove(target(event));
      case REPLACE -> remove(target(event)) + "; " + add();
      case MOVE_LEADER -> moveLeader();
      case STOP, KILL, PAUSE -> end(event.action(), target(event));
      case RESUME -> resume(lastDownOrTarget(event));
      case RESTART -> restart(lastDownOrTarget(event));
      case CUT_OFF -> cutOff(event);
      case RECONNECT -> {
        changes.cutOff(List.of());
        yield "the network partition was healed";
      }
      case UPGRADE -> upgrade(event.version());
      case DEFRAGMENT -> defragment(target(event));
      case LIST, PAGED_LIST -> list(target(event), event.action() == Action.PAGED_LIST);
      case STALL -> stall(target(event), Objects.requireNonNull(event.length()));
      case LAGGING_WATCH -> watch(target(event), Objects.requireNonNull(event.revisions()));
      case COMPACT -> {
        changes.compact();
        work = new Work(Kind.COMPACTION, "", null, null);
        yield "the key history was compacted";
      }
      case SNAPSHOT -> {
        String who = target(event);
        String named = named(who);
        yield String.format(
            Locale.ROOT,
            "%s sent a snapshot of %.0f MB",
            named,
            changes.snapshot(who) / BYTES_PER_MB);
      }
    };
  }

  private String defragment(String who) throws ClusterException, InterruptedException {
    String named = named(who);
    OptionalLong before = timeline.databaseBytes(who);
    changes.defragment(who);
    doneNs = OptionalLong.of(time.nanoTime());
    // the second response is to a poll that started after the defragmentation
    awaitResponse(who, time.nanoTime());
    awaitResponse(who, time.nanoTime());
    OptionalLong after = timeline.databaseBytes(who);
    work =
        new Work(
            Kind.DEFRAGMENTATION,
            who,
            null,
            before.isPresent() && after.isPresent()
                ? Long.valueOf(Math.max(0, before.getAsLong() - after.getAsLong()))
                : null);
    return named + " was defragmented";
  }

  private String stall(String who, Duration length) throws ClusterException, InterruptedException {
    if (!(changes instanceof StallsDisks disks)) {
      throw new ClusterException("only the disks of local members can be stalled");
    }
    return stalls.hold(disks, who, timeline.leader().filter(who::equals).isPresent(), length);
  }

  private String watch(String who, long revisions) throws ClusterException, InterruptedException {
    String named = named(who);
    watch = LaggingWatch.follow(cluster, endpoint(who), revisions, time);
    return named + " served a lagging watch";
  }

  private Endpoint endpoint(String who) throws ClusterException {
    return changes.members().stream()
        .filter(target -> target.member().equals(who))
        .findFirst()
        .orElseThrow(() -> new ClusterException("there is no member named " + who));
  }

  private String list(String who, boolean paged) throws ClusterException, InterruptedException {
    String named = named(who);
    LargeList list = LargeList.repeat(endpoint(who), paged, cluster.access(), time);
    work = new Work(paged ? Kind.PAGED_LIST : Kind.LIST, who, list.medianSeconds(), list.bytes());
    return String.format(
        Locale.ROOT,
        "%s served %slists of %.0f MB",
        named,
        paged ? "paged " : "",
        list.bytes() / BYTES_PER_MB);
  }

  /** A change that an unhealthy cluster may refuse temporarily. */
  private interface Change<T> {
    T run() throws ClusterException, InterruptedException;
  }

  /** Retries until the timeout. Returns the result and a suffix such as " on attempt 3". */
  private <T> Map.Entry<T, String> retry(Change<T> attempt)
      throws ClusterException, InterruptedException {
    long deadlineNs = time.nanoTime() + RETRY_TIMEOUT.toNanos();
    for (int number = 1; ; number++) {
      try {
        T result = attempt.run();
        return Map.entry(result, number == 1 ? "" : " on attempt " + number);
      } catch (ClusterException e) {
        if (time.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        time.sleep(RETRY);
      }
    }
  }

  private String add() throws ClusterException, InterruptedException {
    Map.Entry<Endpoint, String> added = retry(changes::add);
    timeline.follow(added.getKey(), true);
    joined = added.getKey().member();
    work = new Work(Kind.JOIN, added.getKey().member(), null, null);
    return added.getKey().member() + " joined as a learner" + added.getValue();
  }

  private String promote(String who) throws ClusterException, InterruptedException {
    Map.Entry<String, String> promoted =
        retry(
            () -> {
              changes.promote(who);
              return who;
            });
    return who + " became a voter" + promoted.getValue();
  }

  private String remove(String who) throws ClusterException, InterruptedException {
    String named = named(who);
    Map.Entry<String, String> removed =
        retry(
            () -> {
              changes.remove(who);
              return who;
            });
    timeline.forget(who);
    down.remove(who);
    return named + " was removed" + removed.getValue();
  }

  private String moveLeader() throws ClusterException, InterruptedException {
    String from = timeline.leader().orElse("");
    String to = follower();
    changes.moveLeader(to);
    return "leadership moved from " + from + " to " + to;
  }

  private String end(Action action, String who) throws ClusterException, InterruptedException {
    String named = named(who);
    switch (action) {
      case STOP -> changes.stop(who);
      case KILL -> control.kill(who);
      default -> control.pause(who);
    }
    down.add(who);
    return named
        + switch (action) {
          case STOP -> " was stopped";
          case KILL -> " was killed";
          default -> " was paused";
        };
  }

  private String cutOff(DisturbEvent event) throws ClusterException, InterruptedException {
    List<String> apart = event.members().size() > 1 ? event.members() : List.of(target(event));
    String named = String.join(" and ", apart.stream().map(this::named).toList());
    changes.cutOff(apart);
    return named + (apart.size() > 1 ? " were" : " was") + " cut off from the others";
  }

  private String resume(String who) throws ClusterException, InterruptedException {
    long fromNs = time.nanoTime();
    control.resume(who);
    down.remove(who);
    awaitResponse(who, fromNs);
    return who + " resumed";
  }

  private String restart(String who) throws ClusterException, InterruptedException {
    String named = named(who);
    down.remove(who);
    // a paused member's process still exists
    changes.stop(who);
    long fromNs = time.nanoTime();
    changes.start(who);
    awaitResponse(who, fromNs);
    work = new Work(Kind.RESTART, who, (time.nanoTime() - fromNs) / NS_PER_S, null);
    return named + " was restarted";
  }

  private String upgrade(String version) throws ClusterException, InterruptedException {
    Path etcd =
        Optional.ofNullable(binaries.get(version))
            .orElseThrow(() -> new ClusterException("no binary is available for etcd " + version));
    List<String> followersFirst = new ArrayList<>();
    for (Endpoint member : changes.members()) {
      if (!down.contains(member.member())) {
        followersFirst.add(member.member());
      }
    }
    String leader = timeline.leader().orElse("");
    if (followersFirst.remove(leader)) {
      followersFirst.add(leader);
    }
    for (String who : followersFirst) {
      changes.stop(who);
      long fromNs = time.nanoTime();
      changes.startWith(etcd, who);
      awaitResponse(who, fromNs);
    }
    return "rolling restart to etcd " + version + " finished";
  }

  private void awaitResponse(String who, long sinceNs)
      throws ClusterException, InterruptedException {
    Duration limit = responseTimeout();
    long deadlineNs = time.nanoTime() + limit.toNanos();
    while (!timeline.respondedSince(who, sinceNs)) {
      String gone = cluster.gone().get(who);
      if (gone != null) {
        throw new ClusterException(who + " is not running: " + gone);
      }
      if (time.nanoTime() - deadlineNs > 0) {
        throw new ClusterException(who + " did not respond within " + limit.toSeconds() + " s");
      }
      time.sleep(POLL);
    }
  }

  private Duration responseTimeout() {
    return RETRY_TIMEOUT.plusSeconds(timeline.largestDatabaseBytes() / SLOWEST_BYTES_PER_SEC);
  }

  /** Returns the member's name for messages, such as {@code m1, the leader,}. */
  private String named(String who) {
    return timeline.leader().filter(who::equals).map(leads -> who + ", the leader,").orElse(who);
  }

  private String target(DisturbEvent event) throws ClusterException {
    if (event.who().equals(DisturbEvent.LEADER)) {
      return timeline
          .leader()
          .filter(who -> !down.contains(who))
          .orElseThrow(() -> new ClusterException("the cluster has no leader"));
    }
    if (event.who().equals(DisturbEvent.LEARNER)) {
      return learner();
    }
    List<String> voters =
        changes.members().stream()
            .map(Endpoint::member)
            .filter(who -> !timeline.learners().contains(who))
            .toList();
    if (event.who().isEmpty() && voters.size() == 1) {
      return voters.get(0);
    }
    boolean unnamed = event.who().isEmpty() || event.who().equals(DisturbEvent.FOLLOWER);
    return unnamed ? follower() : event.who();
  }

  /** Returns the named member, or else the last one to go down, or else a follower. */
  private String lastDownOrTarget(DisturbEvent event) throws ClusterException {
    return event.who().isEmpty() && !down.isEmpty() ? down.get(down.size() - 1) : target(event);
  }

  private String follower() throws ClusterException {
    List<String> learners = timeline.learners();
    String leader = timeline.leader().orElse("");
    return changes.members().stream()
        .map(Endpoint::member)
        .filter(who -> !who.equals(leader) && !down.contains(who) && !learners.contains(who))
        .findFirst()
        .orElseThrow(() -> new ClusterException("the cluster has no running follower"));
  }

  private String learner() throws ClusterException {
    return timeline.learners().stream()
        .findFirst()
        .orElseThrow(() -> new ClusterException("the cluster has no learner"));
  }
}
