package org.etcdbench.core.result;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;

/**
 * Reads a run's round trips without the time that followers spent syncing other clients' writes,
 * which a timed linearizable read includes. No value is raised, and a run without other writers
 * keeps all of them.
 */
final class StoredRoundTrips {
  /**
   * A read can wait for the sync in progress and for the next one, on its way to the leader and
   * again on its way back. Members with syncs of 28 ms gave up to 113 ms.
   */
  private static final double MAX_SYNCS_PER_READ = 4.5;

  /** If a member syncs for less of its time, one of several reads finds it idle. */
  private static final double BUSY_SHARE = 0.25;

  private StoredRoundTrips() {}

  /**
   * Empty if they were not measured, if the leader has changed since, or if slow disks can explain
   * those of all followers.
   *
   * @param repeats the runs of the same test, whose lowest round trips had the least waiting
   */
  static Optional<RoundTrips> of(RunResult run, List<RunResult> repeats) {
    return measured(run)
        .flatMap(
            trips ->
                othersPerSec(run) > 0
                    ? withoutSlowDisks(run, lowest(run, trips, repeats))
                    : Optional.of(trips));
  }

  private static Optional<RoundTrips> measured(RunResult run) {
    Optional<String> leader =
        run.observations().flatMap(Observations::leader).map(MemberMetrics::member);
    return run.observations()
        .map(Observations::roundTrips)
        .filter(trips -> leader.equals(Optional.of(trips.leader())));
  }

  /** Lowers each round trip toward its lowest, by no more than the member's syncs can explain. */
  private static RoundTrips lowest(RunResult run, RoundTrips trips, List<RunResult> repeats) {
    Map<List<String>, Double> lowestMs = new HashMap<>();
    for (RunResult repeat : repeats) {
      measured(repeat)
          .ifPresent(
              other ->
                  other
                      .toLeaderMs()
                      .forEach(
                          (member, ms) ->
                              lowestMs.merge(path(repeat, other, member), ms, Math::min)));
    }
    Map<String, Double> tripsMs = new HashMap<>(trips.toLeaderMs());
    tripsMs.replaceAll(
        (member, ms) ->
            Math.max(
                Math.min(ms, lowestMs.getOrDefault(path(run, trips, member), ms)),
                ms - MAX_SYNCS_PER_READ * syncMs(run, member)));
    return with(trips, tripsMs);
  }

  /** Members on hosts can move between runs. */
  private static List<String> path(RunResult run, RoundTrips trips, String member) {
    return List.of(QuorumRun.nameOf(run, trips.leader()), QuorumRun.nameOf(run, member));
  }

  /**
   * Results without {@link RoundTrips#clientMsByMember} timed only reads, and a busy slow member
   * may have delayed all of them in every run. Such a member counts as near as the other followers.
   */
  private static Optional<RoundTrips> withoutSlowDisks(RunResult run, RoundTrips trips) {
    if (trips.clientMsByMember() != null) {
      return Optional.of(trips);
    }
    double bestSyncMs =
        trips.toLeaderMs().keySet().stream()
            .mapToDouble(member -> syncMs(run, member))
            .filter(ms -> ms > 0)
            .reduce(syncMs(run, trips.leader()), Math::min);
    Map<String, Double> trustedMs = new HashMap<>(trips.toLeaderMs());
    trustedMs
        .entrySet()
        .removeIf(trip -> explainedByDisk(run, trip.getKey(), trip.getValue(), bestSyncMs));
    if (trustedMs.isEmpty()) {
      return Optional.of(trips).filter(single -> single.toLeaderMs().isEmpty());
    }
    double nearMs = Median.lower(trustedMs.values());
    Map<String, Double> tripsMs = new HashMap<>(trips.toLeaderMs());
    tripsMs.replaceAll((member, ms) -> trustedMs.getOrDefault(member, Math.min(ms, nearMs)));
    return Optional.of(with(trips, tripsMs));
  }

  private static boolean explainedByDisk(
      RunResult run, String member, double roundTripMs, double bestSyncMs) {
    double syncMs = syncMs(run, member);
    return SlowMembers.standsOut(syncMs, bestSyncMs)
        && othersPerSec(run) * syncMs / Units.MS_PER_S >= BUSY_SHARE
        && roundTripMs >= RoundTrips.NEGLIGIBLE_MS
        && roundTripMs <= MAX_SYNCS_PER_READ * syncMs;
  }

  private static RoundTrips with(RoundTrips trips, Map<String, Double> toLeaderMs) {
    return new RoundTrips(trips.leader(), toLeaderMs, trips.clientMs(), trips.clientMsByMember());
  }

  private static double othersPerSec(RunResult run) {
    return run.observations()
        .flatMap(Observations::leader)
        .map(leader -> QuorumRun.othersPerSec(run, leader))
        .orElse(0.0);
  }

  /** 0 if unknown. */
  private static double syncMs(RunResult run, String member) {
    return run.observations().stream()
        .flatMap(observed -> observed.members().stream())
        .filter(metrics -> metrics.member().equals(member))
        .mapToDouble(QuorumRun::syncMs)
        .findFirst()
        .orElse(0);
  }
}
