package org.etcdbench.core.cluster;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import com.google.common.collect.Maps;
import io.etcd.jetcd.api.RangeResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.time.Time;

/**
 * Measures the round trip between each member and the leader, from outside and without writing. A
 * linearizable read takes longer than a serializable one by the time to confirm the leadership, and
 * on a follower also by one round trip to the leader. etcd's own metric is no substitute: it is
 * updated every 30 s, from an average that starts at zero.
 */
record ReadTimes(MemberLinks links, Time time) {
  /** The shortest time of each kind of read is used. */
  private static final int MIN_ROUNDS = 4;

  private static final int MAX_ROUNDS = 20;

  private static final Duration READ_LIMIT = Duration.ofMillis(1_500);
  private static final Duration BUDGET = Duration.ofSeconds(1);

  /**
   * Empty if a member does not respond, or the leader is not among the links. Learners serve no
   * linearizable reads, so they are left out.
   */
  Optional<RoundTrips> measure(String leader) throws InterruptedException {
    Map<String, Long> localNs = new HashMap<>();
    Map<String, Long> confirmedNs = new HashMap<>();
    long startedNs = time.nanoTime();
    for (int round = 1; ; round++) {
      if (!read(link -> link.readHereWithin(READ_LIMIT), localNs)
          || !read(link -> link.readWithin(READ_LIMIT), confirmedNs)
          || !confirmedNs.containsKey(leader)) {
        return Optional.empty();
      }
      RoundTrips trips = roundTrips(leader, localNs, confirmedNs);
      // a long time may be a busy member, which further rounds would show
      boolean near =
          trips.toLeaderMs().values().stream().allMatch(ms -> ms < RoundTrips.NEGLIGIBLE_MS);
      boolean enough =
          near || round == MAX_ROUNDS || time.nanoTime() - startedNs > BUDGET.toNanos();
      if (round >= MIN_ROUNDS && enough) {
        return Optional.of(trips);
      }
    }
  }

  private static RoundTrips roundTrips(
      String leader, Map<String, Long> localNs, Map<String, Long> confirmedNs) {
    Map<String, Double> extraMs = new HashMap<>();
    confirmedNs.forEach(
        (member, ns) -> extraMs.put(member, (ns - localNs.getOrDefault(member, ns)) / NS_PER_MS));
    double onLeaderMs = Objects.requireNonNull(extraMs.remove(leader));
    extraMs.replaceAll((member, ms) -> Math.max(0, ms - Math.max(0, onLeaderMs)));
    Map<String, Double> clientMs = Maps.transformValues(localNs, ns -> ns / NS_PER_MS);
    return new RoundTrips(leader, extraMs, clientMs.getOrDefault(leader, 0.0), clientMs);
  }

  /**
   * Reads from one member at a time, to avoid interference. A denied read is a valid sample,
   * because etcd does the same work before checking permissions.
   */
  private boolean read(MemberLinks.Call<RangeResponse> call, Map<String, Long> shortestNs)
      throws InterruptedException {
    for (MemberLink link : links.links()) {
      long sentNs = time.nanoTime();
      Answer<RangeResponse> answer = MemberLinks.await(call.apply(link));
      if (answer.ofLearner()) {
        continue;
      }
      if (!(answer instanceof Answer.Given || answer.forbidden())) {
        return false;
      }
      shortestNs.merge(link.endpoint().member(), time.nanoTime() - sentNs, Math::min);
    }
    return true;
  }
}
