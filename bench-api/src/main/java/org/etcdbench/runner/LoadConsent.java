package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.existing.ClusterUse;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;

/**
 * Keeps a heavy load away from a cluster that is in use, until the user consents. Confined to the
 * thread that runs the experiment.
 */
public final class LoadConsent {
  /** The usual size, in which every kind of target exists. */
  private static final int ASSUMED_MEMBERS = 3;

  private final List<Excess> excess;
  private final Plan plan;
  private final Optional<ExistingMembers> existing;
  private final RunOptions options;
  private boolean settled;

  LoadConsent(Planned planned, Optional<ExistingMembers> existing, RunOptions options) {
    this.excess =
        existing
            .map(cluster -> notAccepted(planned.excess(), cluster.safety(), options.profile()))
            .orElse(List.of());
    this.plan = planned.preview().plan();
    this.existing = existing;
    this.options = options;
    this.settled = excess.isEmpty();
  }

  /**
   * The load that a resumed result stores is not stated, because the cluster may have come into use
   * since.
   */
  private static List<Excess> notAccepted(List<Excess> excess, Safety safety, RunProfile profile) {
    if (safety.consent()) {
      return List.of();
    }
    return GentleLoad.LOAD_KEYS.stream().anyMatch(profile::states)
        ? Excess.beyondStatedLoad(excess)
        : excess;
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
   * @param observed the length of an observation; empty for a run or a search
   * @param searches whether the job searches for a capacity, up to a rate that the user has stated
   */
  public static Optional<String> missingForJob(
      RunProfile given,
      Optional<Duration> observed,
      boolean searches,
      Safety safety,
      int endpoints) {
    if (safety.consent()) {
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
    boolean gentle = safety.gentle() && !searches && !GentleLoad.isStated(given);
    List<Excess> all =
        observed.isPresent()
            ? HeavyLoad.concurrent(
                new ObservePlanner(observed.get()).adapt(profile).plan(names), observed.get())
            : HeavyLoad.inTurn(
                gentle ? GentleLoad.plan(profile, members, names) : profile.plan(names), List.of());
    List<Excess> excess = searches ? Excess.beyondStatedLoad(all) : notAccepted(all, safety, given);
    return excess.isEmpty() ? Optional.empty() : Optional.of(describe(excess));
  }

  private static String describe(List<Excess> excess) {
    return "this load is heavy (" + Excess.list(excess) + ")";
  }

  /** The evidence that a cluster is in use; empty for a test cluster. */
  private Optional<String> use(ExistingMembers cluster) throws InterruptedException {
    if (OwnClusters.ofClusterUp(cluster, options).isPresent()) {
      return Optional.empty();
    }
    try {
      return ClusterUse.find(
              cluster.endpoints(), cluster.pages(plan), cluster.access(), cluster.time())
          .map(
              evidence ->
                  (evidence instanceof ClusterUse.Uncounted
                          ? "the cluster may be in use: it "
                          : "the cluster is in use: it ")
                      + evidence.text());
    } catch (ClusterException e) {
      return Optional.of(
          "the cluster may be in use: its keys cannot be counted (" + e.getMessage() + ")");
    }
  }
}
