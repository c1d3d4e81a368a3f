package org.etcdbench.core.capacity;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * How much a search may write before the fullest database of managed members is close to its quota.
 * An existing cluster is instead refused at the start if the whole search may not fit.
 *
 * @param freeBytes includes free pages, which etcd uses again before its file grows
 */
record DatabaseRoom(double freeBytes) {
  static final DatabaseRoom UNLIMITED = new DatabaseRoom(Double.POSITIVE_INFINITY);

  /** The trial rules give no verdict sooner. */
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  static DatabaseRoom of(List<MemberStatus> members) {
    return new DatabaseRoom(
        members.stream()
            .flatMap(
                member ->
                    member.quota().stream()
                        .map(quota -> QuotaLimits.shareBytes(quota, QuotaLimits.MAX_PCT))
                        .map(limit -> Math.max(0, limit - member.dbSizeInUseBytes())))
            .mapToDouble(bytes -> bytes)
            .min()
            .orElse(Double.POSITIVE_INFINITY));
  }

  /** How many of the test's requests certainly fit; infinite unless they are known to write. */
  double requests(Scenario test) {
    double bytesEach = ScenarioWrites.bytesPerRequest(test);
    return bytesEach == 0 ? Double.POSITIVE_INFINITY : freeBytes / bytesEach;
  }

  /**
   * The trial, shortened if it does not fit.
   *
   * @return empty if a trial that fits is too short to show that the targets are met
   */
  Optional<Proposal> fit(Proposal trial, Scenario test, List<Criterion> criteria) {
    double seconds = requests(test) / trial.perSec() - RateTrials.WARMUP.toSeconds();
    if (seconds >= historySeconds(trial, test)) {
      return Optional.of(trial);
    }
    Duration longest = Duration.ofSeconds((long) seconds);
    if (longest.compareTo(SHORTEST) < 0
        || trial.perSec() < RateSearch.leastPerSec(criteria, longest)) {
      return Optional.empty();
    }
    Duration atLeast = Comparators.min(trial.atLeast(), longest);
    return Optional.of(new Proposal(trial.perSec(), atLeast, longest, trial.reason()));
  }

  /** A test that compacts holds its kept revisions, one interval, and the one being removed. */
  private static double historySeconds(Proposal trial, Scenario test) {
    double seconds = trial.longest().toMillis() / Units.MS_PER_S;
    PeriodicCompaction own = test.compaction();
    return own == null
        ? seconds
        : Math.min(
            seconds,
            own.keptRevisions() / trial.perSec() + 2 * own.interval().toMillis() / Units.MS_PER_S);
  }
}
