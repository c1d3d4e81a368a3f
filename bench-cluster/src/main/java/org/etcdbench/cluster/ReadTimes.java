package org.etcdbench.cluster;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import com.google.common.collect.Maps;
import io.etcd.jetcd.api.RangeResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.time.Time;

/**
 * One measurement of the round trip between each member and the leader, from outside and without
 * writing. It uses the shortest time of each kind of request.
 *
 * <p>A linearizable read takes longer than a serializable one by the time to confirm the
 * leadership, and on a follower also by one round trip to the leader. That holds only while nobody
 * writes: the request and its answer pass through the follower's raft loop, which stops for each
 * WAL sync, and the read then waits until the follower has applied the leader's commit index
 * (etcdserver/raft.go and v3_server.go). Under writes, a lease lookup is timed instead. A follower
 * forwards it to the leader's peer URL on a reused connection, without raft or the WAL.
 *
 * <p>etcd's own metric is no substitute. It is updated every 30 s from an average that starts at
 * zero, and half of its probes include a TCP and a TLS handshake.
 */
final class ReadTimes {
  private static final int MIN_ROUNDS = 4;
  private static final int MAX_ROUNDS = 20;
  private static final Duration READ_LIMIT = Duration.ofMillis(1_500);
  private static final Duration READ_BUDGET = Duration.ofSeconds(1);

  /** Every request waits for a backend commit, so a slow member needs more attempts. */
  private static final Duration LOOKUP_BUDGET = Duration.ofSeconds(2);

  private final MemberLinks links;
  private final Time time;
  private final String leader;
  private final Map<String, Long> localNs = new HashMap<>();
  private final Map<String, Long> confirmedNs = new HashMap<>();
  private final Map<String, Long> lookupNs = new HashMap<>();

  /** The revisions in the leader's responses. A denied read has none. */
  private final Set<Long> revisions = new HashSet<>();

  private ReadTimes(MemberLinks links, Time time, String leader) {
    this.links = links;
    this.time = time;
    this.leader = leader;
  }

  /**
   * Empty if a member does not respond, or the leader is not among the links. Learners serve no
   * linearizable reads, so they are left out.
   */
  static Optional<RoundTrips> measure(MemberLinks links, Time time, String leader)
      throws InterruptedException {
    ReadTimes times = new ReadTimes(links, time, leader);
    if (!times.timeReads()) {
      return Optional.empty();
    }
    boolean lookedUp = !times.idle() && times.timeLookups();
    Map<String, Double> clientMs = Maps.transformValues(times.localNs, ns -> ns / NS_PER_MS);
    return Optional.of(
        new RoundTrips(
            leader,
            lookedUp ? times.underWrites() : times.beyondLeader(times.confirmedNs),
            clientMs.getOrDefault(leader, 0.0),
            clientMs));
  }

  private boolean idle() {
    return revisions.size() == 1;
  }

  private boolean timeReads() throws InterruptedException {
    long startedNs = time.nanoTime();
    for (int round = 1; ; round++) {
      if (!read(link -> link.readHereWithin(READ_LIMIT), localNs)
          || !read(link -> link.readWithin(READ_LIMIT), confirmedNs)
          || !confirmedNs.containsKey(leader)) {
        return false;
      }
      // a long time may be a busy member, which further rounds would show
      boolean near =
          beyondLeader(confirmedNs).values().stream().allMatch(ms -> ms < RoundTrips.NEGLIGIBLE_MS);
      if (round >= MIN_ROUNDS && (near || !idle() || spent(round, startedNs, READ_BUDGET))) {
        return true;
      }
    }
  }

  /**
   * False after the first failure. A refused lookup did not reach the leader, so it is no sample.
   */
  private boolean timeLookups() throws InterruptedException {
    long startedNs = time.nanoTime();
    for (int round = 1; ; round++) {
      for (MemberLink link : links.links()) {
        String member = link.endpoint().member();
        if (confirmedNs.containsKey(member)) {
          long sentNs = time.nanoTime();
          if (!(MemberLinks.await(link.lookUpLease(READ_LIMIT)) instanceof Answer.Given)) {
            return false;
          }
          lookupNs.merge(member, time.nanoTime() - sentNs, Math::min);
        }
      }
      if (!read(link -> link.readHereWithin(READ_LIMIT), localNs)) {
        return false;
      }
      if (round >= MIN_ROUNDS && spent(round, startedNs, LOOKUP_BUDGET)) {
        return true;
      }
    }
  }

  private boolean spent(int rounds, long startedNs, Duration budget) {
    return rounds == MAX_ROUNDS || time.nanoTime() - startedNs > budget.toNanos();
  }

  /**
   * The lookups' round trips. A lookup misses a proxy that delays only the connections to a
   * follower, so a delay that both kinds of read show on that follower counts too. No round trip
   * exceeds the time of a linearizable read.
   */
  private Map<String, Double> underWrites() {
    Map<String, Double> tripsMs = beyondLeader(lookupNs);
    tripsMs.replaceAll(
        (member, ms) -> {
          double furtherMs = ms(localNs, member) - ms(localNs, leader);
          double confirmingMs = ms(confirmedNs, member) - ms(localNs, member);
          return Math.max(0, Math.min(Math.max(ms, furtherMs), confirmingMs));
        });
    return tripsMs;
  }

  /**
   * What a request adds to a serializable read on each follower, less what it adds on the leader.
   */
  private Map<String, Double> beyondLeader(Map<String, Long> requestNs) {
    double onLeaderMs = Math.max(0, ms(requestNs, leader) - ms(localNs, leader));
    Map<String, Double> tripsMs = new HashMap<>();
    for (String member : requestNs.keySet()) {
      tripsMs.put(member, Math.max(0, ms(requestNs, member) - ms(localNs, member) - onLeaderMs));
    }
    tripsMs.remove(leader);
    return tripsMs;
  }

  private static double ms(Map<String, Long> shortestNs, String member) {
    return Objects.requireNonNull(shortestNs.get(member)) / NS_PER_MS;
  }

  /**
   * Reads from one member at a time, to avoid interference. A denied read is a valid sample,
   * because etcd does the same work before checking permissions.
   */
  private boolean read(MemberLinks.Call<RangeResponse> call, Map<String, Long> shortestNs)
      throws InterruptedException {
    for (MemberLink link : links.links()) {
      String member = link.endpoint().member();
      long sentNs = time.nanoTime();
      Answer<RangeResponse> answer = MemberLinks.await(call.apply(link));
      if (answer.ofLearner()) {
        continue;
      }
      if (!(answer instanceof Answer.Given || answer.forbidden())) {
        return false;
      }
      shortestNs.merge(member, time.nanoTime() - sentNs, Math::min);
      if (member.equals(leader) && answer instanceof Answer.Given<RangeResponse> given) {
        revisions.add(given.value().getHeader().getRevision());
      }
    }
    return true;
  }
}
