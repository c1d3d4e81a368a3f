package org.etcdbench.diagnose.preflight;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.diagnose.rules.MemberSpeeds.MIN_SYNCS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.core.observe.PeerRoundTrips;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Words;

/**
 * Whether some members are much slower than the others. A slow minority delays its own clients at
 * once, and all others if a fast member fails or a slow one becomes the leader.
 *
 * @param lifetimes the members' metrics since they started, by name
 */
record QuorumCheck(ClusterSnapshot cluster, Map<String, Lifetime> lifetimes) {

  Check check(ControlPlane control) throws InterruptedException {
    Optional<MemberStatus> leader =
        cluster.answered().stream().filter(MemberStatus::leader).findFirst();
    List<MemberStatus> voters =
        cluster.members().stream().filter(member -> !member.learner()).toList();
    if (leader.isEmpty() || cluster.others().stream().anyMatch(other -> !other.learner())) {
      return check(
          Check.Verdict.UNKNOWN, "the endpoints must include every member; add --cluster-members");
    }
    if (voters.size() == 1) {
      return check(Check.Verdict.PASS, "a single member");
    }
    List<String> unknown =
        voters.stream().map(MemberStatus::name).filter(name -> syncs(name).isEmpty()).toList();
    if (!unknown.isEmpty()) {
      return check(
          Check.Verdict.UNKNOWN,
          "fewer than " + MIN_SYNCS + " WAL syncs are known of " + Words.list(unknown));
    }
    Optional<RoundTrips> measured = control.roundTrips(leader.get().name());
    if (measured.isEmpty()) {
      return check(Check.Verdict.UNKNOWN, "a member did not respond to reads");
    }
    return check(
        PeerRoundTrips.limited(measured.get(), lifetime(leader.get().name()), voters), voters);
  }

  private Check check(RoundTrips trips, List<MemberStatus> voters) {
    Quorum quorum =
        new Quorum(
            timing(trips.leader(), 0),
            voters.stream()
                .map(MemberStatus::name)
                .filter(name -> !name.equals(trips.leader()))
                .map(name -> timing(name, trips.toLeaderMs().getOrDefault(name, 0.0)))
                .toList(),
            Quorum.Traffic.NONE);
    SlowMembers slow = SlowMembers.in(List.of(quorum));
    double latencyMs = trips.clientMs() + quorum.commitMs();
    QuorumText text = new QuorumText(quorum, slow, latencyMs);
    String now = "A single write to the leader takes about " + QuorumText.ms(latencyMs) + " now.";
    if (slow.isEmpty()) {
      return check(
          Check.Verdict.PASS,
          "no member is much slower than the others; a single write to the leader takes about "
              + QuorumText.ms(latencyMs));
    }
    return check(
        Check.Verdict.WARN,
        text.cause().orElseGet(text::evidence)
            + " "
            + text.ownClients()
            + " "
            + now
            + text.risk().map(risk -> " " + risk).orElse(""));
  }

  private Lifetime lifetime(String member) {
    return lifetimes.getOrDefault(member, new Lifetime(null, Map.of()));
  }

  private Optional<MetricReading.Histogram> syncs(String member) {
    return lifetime(member)
        .histogram(EtcdMetric.WAL_SYNC.id())
        .filter(syncs -> syncs.count() >= MIN_SYNCS);
  }

  private MemberTiming timing(String member, double roundTripMs) {
    return new MemberTiming(
        member,
        meanMs(syncs(member)),
        roundTripMs,
        meanMs(lifetime(member).histogram(EtcdMetric.BACKEND_COMMIT.id())));
  }

  private static double meanMs(Optional<MetricReading.Histogram> histogram) {
    return MS_PER_S * histogram.map(known -> known.mean().orElse(0)).orElse(0.0);
  }

  private static Check check(Check.Verdict verdict, String found) {
    return new Check(
        Check.Topic.QUORUM,
        ClusterChecks.CLUSTER,
        verdict,
        found,
        "sync < 2x the best + 2 ms; round trip < 2x + 4 ms",
        "estimated from the members' metrics");
  }
}
