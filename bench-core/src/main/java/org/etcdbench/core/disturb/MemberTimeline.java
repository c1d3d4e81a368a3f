package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.StatusPoller;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Polls each member's status ten times per second. Each member has its own thread and connection,
 * so a hung member delays no other. Thread-safe.
 */
final class MemberTimeline implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(100);

  /** The time without a response after which a member is down; a busy one may miss a poll. */
  private static final long SILENT_NS = Duration.ofSeconds(2).toNanos();

  /** A new member publishes itself within 7 s ({@code ReqTimeout} in etcd's {@code config.go}). */
  private static final long UNOBSERVED_NS = Duration.ofSeconds(15).toNanos();

  private final Access access;
  private final Tokens tokens;
  private final Time time;
  private final long originNs;
  private final Map<String, PolledMember> members = new LinkedHashMap<>();

  /** Outlives the membership, so that a member that was removed again keeps its times. */
  private final Map<String, CatchUp> catchUps = new HashMap<>();

  private final List<SeenChange> seen = new ArrayList<>();
  private final Map<String, ListedMember> listed = new LinkedHashMap<>();
  private final QuorumHistory quorums = new QuorumHistory();
  private boolean listKnown;
  private @Nullable MemberRoster roster;
  private String leader = "";
  private long term;

  /**
   * Creates an empty timeline. All polls share the cluster's token: a learner refuses logins, and a
   * member that is down cannot issue one.
   *
   * @param originNs reading of the clock that all times are counted from
   */
  MemberTimeline(Access access, Tokens tokens, Time time, long originNs) {
    this.tokens = tokens;
    this.access = access;
    this.time = time;
    this.originNs = originNs;
  }

  /** A polled member and its latest status. */
  private static final class PolledMember {
    private final Thread thread;
    private final CatchUp catchUp = new CatchUp();
    private final boolean joins;
    private final boolean discovered;
    private @Nullable MemberStatus last;
    private long answeredNs;
    private boolean silent;

    PolledMember(Thread thread, boolean joins, boolean discovered) {
      this.discovered = discovered;
      this.thread = thread;
      this.joins = joins;
    }
  }

  /**
   * Starts polling a member.
   *
   * @param joins whether the member is new and must catch up
   */
  synchronized void follow(Endpoint member, boolean joins) {
    follow(member, joins, false);
  }

  /** A discovered member gets no token: the user never named it, so it may not be trusted. */
  private void follow(Endpoint member, boolean joins, boolean discovered) {
    Tokens as = discovered ? Tokens.NONE : tokens;
    Thread thread =
        new Thread(() -> pollUntilInterrupted(member, as), "timeline-" + member.member());
    thread.setDaemon(true);
    PolledMember followed = new PolledMember(thread, joins, discovered);
    followed.answeredNs = time.nanoTime();
    members.put(member.member(), followed);
    catchUps.put(member.member(), followed.catchUp);
    thread.start();
  }

  /** Stops polling a member that was removed. */
  synchronized void forget(String member) {
    PolledMember followed = members.remove(member);
    if (followed != null) {
      followed.thread.interrupt();
    }
  }

  private void pollUntilInterrupted(Endpoint member, Tokens as) {
    try {
      // polling from an interrupted thread would make the member look unresponsive
      while (!Thread.currentThread().isInterrupted()) {
        pollUntilFailure(member, as);
        time.sleep(PERIOD);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** gRPC waits seconds before it redials a refused connection, so each failure gets a new one. */
  private void pollUntilFailure(Endpoint member, Tokens as) throws InterruptedException {
    try (StatusPoller poller = new StatusPoller(member, access, as, time)) {
      StatusPoller.Poll poll = poller.poll();
      while (note(poll)) {
        time.sleep(PERIOD);
        poll = poller.poll();
      }
    }
  }

  /** Returns whether the member responded. */
  private synchronized boolean note(StatusPoller.Poll poll) {
    MemberStatus status = poll.status();
    PolledMember followed = members.get(status.name());
    if (followed == null) {
      return false;
    }
    long nowNs = time.nanoTime();
    quorums.note(status, voters(), nowNs - originNs);
    if (!status.answered()) {
      noteFailure(followed, poll, nowNs);
      return false;
    }
    noteResponse(followed, status, nowNs);
    noteLeader(status, nowNs);
    if (status.leader()) {
      members.values().forEach(one -> one.catchUp.leader(nowNs, status.raftIndex()));
    } else {
      followed.catchUp.learner(nowNs, status.raftIndex(), status.raftAppliedIndex());
    }
    followed.last = status;
    followed.answeredNs = nowNs;
    followed.silent = false;
    return true;
  }

  private void noteFailure(PolledMember followed, StatusPoller.Poll poll, long nowNs) {
    String name = poll.status().name();
    long silentNs = nowNs - followed.answeredNs;
    if (followed.silent) {
      return;
    }
    if (followed.last != null && silentNs > SILENT_NS) {
      followed.silent = true;
      // dated at the first poll that failed
      add(
          followed.answeredNs + PERIOD.toNanos(),
          Kind.STOPPED_RESPONDING,
          name,
          name + " stopped responding");
    } else if (followed.last == null
        && followed.discovered
        && (poll.refused() || silentNs > UNOBSERVED_NS)) {
      followed.silent = true;
      add(
          nowNs,
          Kind.UNOBSERVED,
          name,
          name
              + " is not observed ("
              + String.join("; ", poll.status().errors())
              + "); add it to --endpoints to record its outages and leadership");
    }
  }

  private void noteResponse(PolledMember followed, MemberStatus status, long nowNs) {
    MemberStatus last = followed.last;
    String name = status.name();
    if (last == null) {
      if (followed.joins) {
        add(nowNs, Kind.FIRST_RESPONSE, name, name + " started responding");
      }
      return;
    }
    if (followed.silent) {
      add(nowNs, Kind.RESPONDING_AGAIN, name, name + " is responding again");
    }
    if (!last.version().equals(status.version())) {
      add(nowNs, Kind.VERSION_CHANGED, name, name + " now runs etcd " + status.version());
    }
  }

  private void noteLeader(MemberStatus status, long nowNs) {
    if (!status.leader() || status.raftTerm() < term || status.name().equals(leader)) {
      return;
    }
    if (!leader.isEmpty()) {
      add(
          nowNs,
          Kind.BECAME_LEADER,
          status.name(),
          "leader changed from " + leader + " to " + status.name());
    }
    leader = status.name();
    term = status.raftTerm();
  }

  private void add(long atNs, Kind kind, String member, String what) {
    seen.add(new SeenChange((atNs - originNs) / NS_PER_S, what, kind, member));
  }

  /**
   * Starts tracking external membership changes.
   *
   * @param asked the members to query for the member list
   */
  synchronized void followList(List<Endpoint> asked) {
    roster = MemberRoster.start(asked, access, time, this::listed);
  }

  /** Records changes in the member list, and starts polling new members. */
  synchronized void listed(List<ListedMember> now) {
    long nowNs = time.nanoTime();
    for (ListedMember member : now) {
      ListedMember before = listed.put(member.id(), member);
      if (before == null && listKnown) {
        add(
            nowNs,
            Kind.ADDED,
            member.label(),
            member.label() + " was added" + (member.learner() ? " as a learner" : ""));
      }
      if (before != null && before.learner() && !member.learner()) {
        add(nowNs, Kind.PROMOTED, member.label(), member.label() + " became a voter");
      }
      member
          .endpoint()
          .filter(endpoint -> !members.containsKey(endpoint.member()))
          .ifPresent(endpoint -> follow(endpoint, listKnown, true));
    }
    List<String> ids = now.stream().map(ListedMember::id).toList();
    for (ListedMember gone :
        listed.values().stream().filter(member -> !ids.contains(member.id())).toList()) {
      listed.remove(gone.id());
      add(nowNs, Kind.REMOVED, gone.label(), gone.label() + " was removed");
      forget(gone.name());
    }
    listKnown = true;
  }

  /** The names in the latest member list; empty unless the list is being followed. */
  synchronized Optional<List<String>> listedNames() {
    return listKnown
        ? Optional.of(listed.values().stream().map(ListedMember::label).toList())
        : Optional.empty();
  }

  /** Returns the last known leader, if any. */
  synchronized Optional<String> leader() {
    return leader.isEmpty() ? Optional.empty() : Optional.of(leader);
  }

  synchronized boolean respondedSince(String member, long sinceNs) {
    PolledMember followed = members.get(member);
    return followed != null && followed.last != null && followed.answeredNs - sinceNs > 0;
  }

  /** Those of the given members that vote and are not known to be down. */
  synchronized List<Endpoint> liveVoters(List<Endpoint> among) {
    List<String> learners = learners();
    return among.stream()
        .filter(one -> !learners.contains(one.member()))
        .filter(
            one ->
                Optional.ofNullable(members.get(one.member()))
                    .filter(known -> !known.silent)
                    .isPresent())
        .toList();
  }

  /** Waits until each member has responded again or is known to be down. */
  void awaitCurrent() throws InterruptedException {
    long sinceNs = time.nanoTime();
    while (!knownSince(sinceNs) && time.nanoTime() - sinceNs < 2 * SILENT_NS) {
      time.sleep(PERIOD);
    }
  }

  private synchronized boolean knownSince(long sinceNs) {
    return members.values().stream()
        .allMatch(one -> one.silent || one.last == null || one.answeredNs - sinceNs > 0);
  }

  /** The members that have stopped responding, and have not responded since. */
  synchronized List<String> down() {
    return members.entrySet().stream()
        .filter(one -> one.getValue().silent && one.getValue().last != null)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The members that are down, or all members if the others have no quorum. */
  synchronized List<String> unavailable() {
    List<String> learners = learners();
    long votersDown = down().stream().filter(name -> !learners.contains(name)).count();
    boolean quorum = 2 * votersDown < voters();
    return quorum ? down() : List.copyOf(members.keySet());
  }

  private int voters() {
    return Math.max(members.size(), listed.size()) - learners().size();
  }

  /** See {@link QuorumHistory#quorums}. */
  synchronized NavigableMap<Long, Set<String>> quorums() {
    return quorums.quorums();
  }

  /** The database size that a member last reported. */
  synchronized OptionalLong databaseBytes(String member) {
    return Stream.ofNullable(members.get(member))
        .flatMap(one -> Stream.ofNullable(one.last))
        .mapToLong(MemberStatus::dbSizeBytes)
        .findFirst();
  }

  /** The largest database that any member has reported, in bytes. */
  synchronized long largestDatabaseBytes() {
    return members.values().stream()
        .flatMap(one -> Stream.ofNullable(one.last))
        .mapToLong(MemberStatus::dbSizeBytes)
        .max()
        .orElse(0);
  }

  /** Returns the learners in the order in which they joined. */
  synchronized List<String> learners() {
    return members.entrySet().stream()
        .filter(
            one -> {
              MemberStatus last = one.getValue().last;
              return last == null ? one.getValue().joins : last.learner();
            })
        .map(Map.Entry::getKey)
        .toList();
  }

  /** How far a new member has caught up; empty if it was never followed. */
  synchronized Optional<Joining> joining(String member) {
    return Optional.ofNullable(catchUps.get(member))
        .map(
            catchUp ->
                new Joining(
                    catchUp.promotableNs().stream().boxed().findFirst().orElse(null),
                    catchUp.caughtUpNs().stream().boxed().findFirst().orElse(null)));
  }

  /**
   * A new member's progress, as clock readings.
   *
   * @param promotableNs when it became eligible for promotion; null if not yet
   * @param caughtUpNs when it caught up; null if not yet
   */
  record Joining(@Nullable Long promotableNs, @Nullable Long caughtUpNs) {}

  /** Returns the changes observed so far, in order of detection. */
  synchronized List<SeenChange> seen() {
    return List.copyOf(seen);
  }

  @Override
  public void close() {
    List<Thread> threads;
    synchronized (this) {
      if (roster != null) {
        roster.close();
      }
      threads = members.values().stream().map(followed -> followed.thread).toList();
      members.clear();
    }
    threads.forEach(Thread::interrupt);
  }
}
