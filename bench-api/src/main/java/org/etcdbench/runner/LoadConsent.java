package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.existing.OtherKeys;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/**
 * Keeps a heavy load away from a cluster that is in use, until the user consents. Confined to the
 * thread that runs the experiment.
 */
public final class LoadConsent {
  /** The usual size, in which every kind of target exists. */
  private static final int ASSUMED_MEMBERS = 3;

  private final List<String> excess;
  private final Optional<ExistingMembers> existing;
  private final RunOptions options;
  private boolean settled;

  /**
   * Creates the consent for one experiment.
   *
   * @param excess what makes its load heavy; empty if it is gentle
   */
  LoadConsent(List<String> excess, Optional<ExistingMembers> existing, RunOptions options) {
    this.excess = excess;
    this.existing = existing;
    this.options = options;
    this.settled =
        excess.isEmpty()
            || existing.isEmpty()
            || isGiven(existing.get().safety(), options.profile());
  }

  /**
   * The load that a resumed result stores is not stated, because the cluster may have come into use
   * since.
   */
  private static boolean isGiven(Safety safety, RunProfile profile) {
    return safety.consent() || GentleLoad.LOAD_KEYS.stream().anyMatch(profile::states);
  }

  /**
   * Says why the load needs consent; empty if it may start. It reads the cluster only if that
   * decides the answer.
   */
  public Optional<String> missing() throws InterruptedException {
    Optional<String> use = settled ? Optional.empty() : use(existing.orElseThrow());
    settled = use.isEmpty();
    return use.map(evidence -> describe(excess) + ", and " + evidence);
  }

  /** Records the user's answer. */
  public void give() {
    settled = true;
  }

  void require() throws InterruptedException {
    Optional<String> reason = missing();
    if (reason.isPresent()) {
      throw new RunRefusedException(
          reason.get() + "; nothing was written; to send this load anyway, add --yes");
    }
  }

  /**
   * Like {@link #missing}, for a job that runs later and cannot ask. Its cluster may be unreachable
   * from here, so it counts as in use.
   *
   * @param observed the length of an observation; empty for a run
   */
  public static Optional<String> missingForJob(
      RunProfile given, Optional<Duration> observed, Safety safety, int endpoints) {
    if (isGiven(safety, given)) {
      return Optional.empty();
    }
    int members = Math.max(ASSUMED_MEMBERS, endpoints);
    RunProfile profile = given.replacing(Settings.MEMBERS, members);
    // any target may be the name of a member
    MemberNames names =
        new MemberNames(
            given.statedValues().stream()
                .filter(value -> value.setting().equals(Settings.TARGET))
                .map(StatedValue::text)
                .toList(),
            0);
    List<String> excess =
        observed.isPresent()
            ? HeavyLoad.concurrent(
                new ObservePlanner(observed.get()).adapt(profile).plan(names), observed.get())
            : HeavyLoad.inTurn(
                safety.gentle() ? GentleLoad.plan(profile, members, names) : profile.plan(names),
                List.of());
    return excess.isEmpty() ? Optional.empty() : Optional.of(describe(excess));
  }

  private static String describe(List<String> excess) {
    return "this load is heavy (" + Words.list(excess) + ")";
  }

  /** The evidence that a cluster is in use; empty for a test cluster. */
  private Optional<String> use(ExistingMembers cluster) throws InterruptedException {
    if (OwnClusters.ofClusterUp(cluster, options).isPresent()) {
      return Optional.empty();
    }
    try {
      long keys = OtherKeys.count(cluster.urls(), cluster.access(), cluster.time());
      return keys == 0
          ? Optional.empty()
          : Optional.of(
              "the cluster is in use: it holds "
                  + Units.groupedCount(keys, "key")
                  + " of other programs");
    } catch (ClusterException e) {
      return Optional.of(
          "the cluster may be in use: its keys cannot be counted (" + e.getMessage() + ")");
    }
  }
}
