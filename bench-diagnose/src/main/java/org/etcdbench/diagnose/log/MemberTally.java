package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.etcdbench.core.observe.log.EventTally;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.core.observe.log.Stamp;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.fault.LoggedIds;
import org.etcdbench.diagnose.fault.RelatedLogs;
import org.etcdbench.diagnose.log.result.LogCause.Kind;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LoggedMember;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.diagnose.log.result.SlowRequest.Cost;
import org.jspecify.annotations.Nullable;

/**
 * Counts one member's events, and attributes each delay to what else happened on that member at the
 * time. A cause is logged when it ends, so delays wait in a window until their causes are known.
 */
final class MemberTally implements LeaderLines.Receiver {
  /** Long enough for the compaction or defragmentation of a large database. */
  private static final long WINDOW_NS = Duration.ofMinutes(5).toNanos();

  /** Lines without a time are spaced so that they coincide with nothing. */
  private static final long UNTIMED_STEP_NS = Duration.ofMinutes(1).toNanos();

  private static final long TRACE_NS = Duration.ofSeconds(1).toNanos();

  /** Bounds memory: only this many unexplained requests are compared with the leader's stalls. */
  private static final int MAX_DELAYS = 5000;

  private static final int MIN_STORM_LOGINS = 5;

  /** The cluster-wide totals that all members contribute to. */
  record Shared(
      RaftTerms terms,
      RequestTotals requests,
      TimelineTally timeline,
      FaultTally faults,
      WarningTally warnings,
      SizeTally sizes,
      AdditionTally additions,
      CompactionTally compactions) {}

  private record Delay(long fromNs, long toNs) {}

  private final String name;
  private final String source;
  private final Shared shared;
  private final Map<LogCount, Long> counts = new EnumMap<>(LogCount.class);
  private final Map<Kind, CauseTally> causes = new EnumMap<>(Kind.class);
  private final OpenRequests requests = new OpenRequests();

  /** Requests whose trace may still show that they were victims rather than causes of a delay. */
  private final Deque<OpenRequest> recent = new ArrayDeque<>();

  private final Deque<Delay> heartbeats = new ArrayDeque<>();

  /** Delays with no cause on this member, which another member's log may explain. */
  private final List<Delay> unexplained = new ArrayList<>();

  private final EventTally heartbeatRounds = new EventTally(LogEvents.Kind.LATE_HEARTBEAT);
  private final LeaderViews leaders = new LeaderViews(this);
  private final IdTally ids = new IdTally();
  private final LogClock clock = new LogClock();
  private final MemberLife life;
  private final MemberWarnings warnings;
  private final PeerOutages peers;
  private final AdditionLines additions;
  private final LoneTraces traces = new LoneTraces(this::takeTrace);
  private final Revocations revocations = new Revocations(this::markCause);
  private final MaintenanceLines maintenance;
  private long slowRequests;
  private long slowLogins;
  private long nowNs;
  private boolean timed;
  private @Nullable Long lastTerm;

  /** The last real timestamp. Leaderless periods must not use synthetic times. */
  private @Nullable Long stampNs;

  MemberTally(String name, String source, Shared shared) {
    this.source = source;
    this.name = name;
    this.shared = shared;
    this.life = new MemberLife(name, shared.faults(), clock);
    this.warnings = new MemberWarnings(shared.warnings());
    this.additions = new AdditionLines(name, shared.additions());
    this.peers =
        new PeerOutages(name, shared.faults(), additions::awaits, warnings::membershipChanged);
    this.maintenance = new MaintenanceLines(name, cause(Kind.COMPACTION), shared.compactions());
  }

  /**
   * Processes an entry.
   *
   * @param maxOpen the maximum number of requests awaiting attribution
   */
  void take(LogEntry entry, int maxOpen) {
    if (clock.advance(entry) && !entry.foreign()) {
      life.rewind();
    }
    boolean known =
        entry.foreign()
            ? (additions.take(entry, clock.now()) || life.takeForeign(entry))
            : takeOwn(entry, maxOpen);
    if (!known) {
      warnings.take(entry, clock.now(), life.isStopping());
    }
  }

  /** Returns whether the entry needs no further explanation. */
  private boolean takeOwn(LogEntry entry, int maxOpen) {
    shared.sizes().take(name, entry, clock.now());
    Stamp stamp = entry.stamp();
    timed = stamp != null;
    if (stamp == null) {
      nowNs += UNTIMED_STEP_NS;
    } else {
      nowNs = Duration.between(Instant.EPOCH, stamp.at()).toNanos();
      stampNs = nowNs;
      shared.timeline().cover(nowNs);
    }
    String writer = WriterIds.in(entry);
    if (!writer.isEmpty()) {
      leaders.named(writer, leaderNs());
      life.named(writer, entry);
    }
    ids.take(writer, entry);
    traces.advance(nowNs);
    revocations.advance(nowNs);
    settle(maxOpen, MAX_DELAYS);
    OptionalLong defragmentedNs = maintenance.take(entry, nowNs);
    defragmentedNs.ifPresent(ns -> event(LogCount.DEFRAGMENTATIONS, Kind.DEFRAGMENTATION, ns));
    if (defragmentedNs.isPresent() || additions.take(entry, clock.now())) {
      return true;
    }
    Optional<LogEvents.Kind> kind = LogLine.kindOf(entry.message());
    Optional<Fault> fault = life.take(entry);
    if (fault.isPresent()) {
      peers.fault(fault.get(), entry);
      if (fault.get() == Fault.QUOTA) {
        event(LogCount.QUOTA_ERRORS, Kind.QUOTA, 0);
      }
    }
    if (kind.isPresent()) {
      takeEvent(kind.get(), entry);
      return kind.get() != LogEvents.Kind.LEADER_LOST
          || !LogMessage.LEADER_FOUND.occursIn(entry.message());
    }
    boolean known = fault.isPresent() || takeOther(entry);
    if (life.isStopping()) {
      peers.stopped();
    }
    return known;
  }

  /** Records that the next lines come from another input, which may be an older one. */
  void nextInput() {
    clock.nextPart();
  }

  /** Records that the lines without an ID may be those of several members. */
  void mixedWith(LogEntry ofOther) {
    life.mixedWith(ofOther);
  }

  LoggedIds ids() {
    return ids.ids(name, source, peers.ids());
  }

  String name() {
    return name;
  }

  /** Makes room in the window for the requests of another member. */
  void limit(int maxOpen) {
    settle(maxOpen, MAX_DELAYS);
  }

  private void takeEvent(LogEvents.Kind kind, LogEntry entry) {
    switch (kind) {
      case SLOW_APPLY -> {
        count(LogCount.SLOW_APPLIES, 0);
        OpenRequest request = requests.applied(entry, nowNs);
        revocations.applied(request, tookNs(entry), nowNs);
        warned(request);
      }
      case SLOW_REQUEST -> requests.stats(entry, nowNs).ifPresent(this::warned);
      case SLOW_FDATASYNC -> stall(LogCount.SLOW_SYNCS, Kind.SLOW_DISK, tookNs(entry));
      case LATE_HEARTBEAT -> heartbeat(entry);
      case LEADER_LOST -> leaders.take(entry, leaderNs());
      case OVERLOADED_NETWORK -> {
        count(LogCount.PEER_ERRORS, 0);
        peers.dropped(entry);
      }
      case SLOW_READ_INDEX -> event(LogCount.SLOW_READ_INDEXES, Kind.UNEXPLAINED, 0);
      case COMPACTION -> event(LogCount.COMPACTIONS, Kind.COMPACTION, tookNs(entry));
    }
  }

  private void warned(OpenRequest request) {
    traces.warned(nowNs);
    recent.add(request);
  }

  private void takeTrace(LoneTraces.Trace trace) {
    if (trace.isReadIndex() && !counts.containsKey(LogCount.SLOW_READ_INDEXES)) {
      cause(Kind.UNEXPLAINED).event(0);
    }
    trace.asWarning().ifPresent(warning -> recent.add(requests.applied(warning, trace.atNs())));
    requests.traced(trace.entry(), trace.atNs());
  }

  private boolean takeOther(LogEntry entry) {
    String message = entry.message();
    // from 3.7, the trace's ID and operation are fields
    if (message.startsWith("trace[") || message.equals("trace")) {
      requests.traced(entry, nowNs);
      traces.take(entry, nowNs);
    } else if (LogMessage.PROBE_FAILED.begins(message)) {
      count(LogCount.PEER_ERRORS, 0);
      peers.probeFailed(entry, Instant.EPOCH.plusNanos(leaderNs()));
    } else {
      peers.take(entry, Instant.EPOCH.plusNanos(leaderNs()));
      leaders.take(entry, leaderNs());
      if (PeerOutages.begins(entry) && !LogTexts.withError(entry).contains("timeout")) {
        leaders.peerStopped(FaultLines.peer(entry), leaderNs());
      }
      return LogMessage.OVERLOADED.begins(message) || LogMessage.ALARM_DISARMED.begins(message);
    }
    return true;
  }

  private static long tookNs(LogEntry entry) {
    return Objects.requireNonNullElse(LogLine.tookNs(entry), 0L);
  }

  private CauseTally cause(Kind kind) {
    return causes.computeIfAbsent(kind, CauseTally::new);
  }

  private void count(LogCount kind, long tookNs) {
    counts.merge(kind, 1L, Long::sum);
    if (timed) {
      shared.timeline().count(kind, nowNs, tookNs);
    }
  }

  /** Records an event that counts as a cause only for delays that overlap it. */
  private void event(LogCount count, Kind kind, long tookNs) {
    count(count, tookNs);
    cause(kind).event(tookNs);
    if (tookNs > 0) {
      cause(kind).active(nowNs - tookNs, nowNs);
    }
  }

  /** Records an event that is itself a delay. */
  private void stall(LogCount count, Kind kind, long tookNs) {
    event(count, kind, tookNs);
    cause(kind).held(nowNs - tookNs, nowNs);
  }

  private void heartbeat(LogEntry entry) {
    if (heartbeatRounds.add(LogLine.of(entry, Instant.EPOCH.plusNanos(nowNs)).orElseThrow())) {
      count(LogCount.LATE_HEARTBEATS, 0);
      heartbeats.add(new Delay(nowNs - tookNs(entry), nowNs));
      cause(Kind.LATE_HEARTBEATS).active(nowNs - tookNs(entry), nowNs);
    }
  }

  private long leaderNs() {
    return Objects.requireNonNullElse(stampNs, 0L);
  }

  @Override
  public void newTerm(long term, RaftTerms.Reason reason) {
    // each member in the log reports the term
    if (lastTerm == null || lastTerm != term) {
      counts.merge(LogCount.LEADER_CHANGES, 1L, Long::sum);
    }
    lastTerm = term;
    if (shared.terms().add(term, reason) && timed) {
      shared.timeline().count(LogCount.LEADER_CHANGES, nowNs, 0);
    }
  }

  @Override
  public void transferred(long term) {
    shared.terms().add(term, RaftTerms.Reason.TRANSFER);
  }

  @Override
  public void leaderless(Kind kind, long fromNs, long toNs) {
    if (stampNs == null) {
      cause(kind).event(0);
      return;
    }
    cause(kind).event(toNs - fromNs);
    cause(kind).active(fromNs, toNs);
    cause(kind).held(fromNs, toNs);
  }

  @Override
  public void stillLeaderless(long fromNs, long toNs) {
    cause(Kind.NO_LEADER).active(fromNs, toNs);
  }

  private void mark(OpenRequest request) {
    slowRequests++;
    slowLogins += request.isLogin() ? 1 : 0;
    if (!request.isRevocation()) {
      markCause(request);
    }
  }

  private void markCause(OpenRequest request) {
    if (request.cost() == Cost.EXPENSIVE || request.isLogin()) {
      cause(ownCause(request)).active(request.fromNs(), request.toNs());
    }
  }

  /** A few slow logins among other slow requests only waited, like those. */
  private boolean loginStorm() {
    return slowLogins >= MIN_STORM_LOGINS && 3 * slowLogins >= slowRequests;
  }

  private static Kind ownCause(OpenRequest request) {
    LoggedRequest.Type type = request.request().type();
    if (type == LoggedRequest.Type.OTHER && (request.isLogin() || request.isRevocation())) {
      return request.isLogin() ? Kind.AUTHENTICATION : Kind.LEASE_REVOCATIONS;
    }
    return type.scans() || type == LoggedRequest.Type.GET ? Kind.LARGE_LISTS : Kind.LARGE_WRITES;
  }

  /** Attributes the delays that have left the window or exceed the given queue limits. */
  private void settle(int maxOpen, int maxHeartbeats) {
    while (!recent.isEmpty()
        && (recent.size() > maxOpen / 2 || Math.abs(nowNs - recent.getFirst().toNs()) > TRACE_NS)) {
      mark(recent.removeFirst());
    }
    while (!heartbeats.isEmpty()
        && (heartbeats.size() > maxHeartbeats || left(heartbeats.getFirst().toNs()))) {
      settle(heartbeats.removeFirst());
    }
    Predicate<OpenRequest> due = one -> requests.size() > maxOpen || left(one.toNs());
    for (var one = requests.poll(due); one.isPresent(); one = requests.poll(due)) {
      settle(one.get());
    }
  }

  private boolean left(long atNs) {
    return Math.abs(nowNs - atNs) > WINDOW_NS;
  }

  /** The first cause ranked before {@code last} that explains the period, or else {@code last}. */
  private Kind explanation(long fromNs, long toNs, Kind last) {
    revocations.decideUntil(toNs);
    for (Map.Entry<Kind, CauseTally> cause : causes.entrySet()) {
      if (cause.getKey().compareTo(last) < 0
          && (cause.getKey() != Kind.AUTHENTICATION || loginStorm())
          && cause.getValue().explains(fromNs, toNs)) {
        return cause.getKey();
      }
    }
    return last;
  }

  private void settle(Delay heartbeat) {
    Kind kind = explanation(heartbeat.fromNs(), heartbeat.toNs(), Kind.LATE_HEARTBEATS);
    cause(kind).held(heartbeat.fromNs(), heartbeat.toNs());
    if (kind == Kind.LATE_HEARTBEATS) {
      cause(kind).event(heartbeat.toNs() - heartbeat.fromNs());
    } else {
      cause(kind).heartbeatWaited();
    }
  }

  private void settle(OpenRequest request) {
    Cost cost = request.isLogin() && loginStorm() ? Cost.EXPENSIVE : request.cost();
    Delay delay = new Delay(request.fromNs(), request.toNs());
    // A large request that overlaps a stall is attributed to the stall.
    Kind last = cost == Cost.EXPENSIVE ? Kind.LARGE_LISTS : Kind.UNEXPLAINED;
    Kind kind = explanation(delay.fromNs(), delay.toNs(), last);
    if (cost == Cost.EXPENSIVE && kind == last) {
      cause(ownCause(request)).event(delay.toNs() - delay.fromNs());
      cause(ownCause(request)).held(delay.fromNs(), delay.toNs());
    } else if (kind == Kind.UNEXPLAINED && request.stalledInMember()) {
      cause(Kind.MEMBER_STALLED).event(delay.toNs() - delay.fromNs());
      cause(Kind.MEMBER_STALLED).held(delay.fromNs(), delay.toNs());
    } else if (kind == Kind.UNEXPLAINED && unexplained.size() < MAX_DELAYS) {
      unexplained.add(delay);
    } else {
      cost = kind == Kind.UNEXPLAINED ? cost : Cost.WAITING;
      waited(kind, delay);
    }
    SlowRequest closed = request.close(name, cost);
    shared.requests().add(closed);
    if (closed.at() != null) {
      shared.timeline().request(closed, request.toNs());
    }
  }

  private void waited(Kind kind, Delay delay) {
    cause(kind).requestWaited();
    cause(kind).held(delay.fromNs(), delay.toNs());
  }

  /** Attributes unexplained delays to a leader's late heartbeats, once all logs are read. */
  void blameLeaders(Collection<MemberTally> members) {
    for (Delay delay : unexplained) {
      MemberTally stalled =
          members.stream()
              .filter(one -> one.cause(Kind.LATE_HEARTBEATS).explains(delay.fromNs(), delay.toNs()))
              .findFirst()
              .orElse(null);
      if (stalled == null) {
        waited(Kind.UNEXPLAINED, delay);
      } else {
        stalled.waited(
            stalled.explanation(delay.fromNs(), delay.toNs(), Kind.LATE_HEARTBEATS), delay);
      }
    }
  }

  /** Attributes the remaining delays, after the last entry. */
  LoggedMember finish(HealthyCluster healthy, RelatedLogs related) {
    leaders.end(leaderNs());
    // a removed ID never returns, so a list without it cannot be earlier
    life.end(
        id ->
            shared.additions().wasRemoved(name, id, related)
                || (healthy.hasLeft().test(id) && (!id.isEmpty() || healthy.followsLogs())));
    additions.end();
    traces.end();
    maintenance.end();
    cause(Kind.PEERS).events(peers.end(healthy));
    warnings.end();
    settle(0, 0);
    return new LoggedMember(name, counts);
  }

  void addCauses(Map<Kind, ClusterCause> cluster) {
    causes.forEach(
        (kind, own) -> own.addTo(cluster.computeIfAbsent(kind, ClusterCause::new), name));
  }
}
