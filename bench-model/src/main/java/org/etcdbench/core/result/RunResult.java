package org.etcdbench.core.result;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * One independent repetition of a scenario, and the unit of statistical inference.
 *
 * @param run the 1-based repetition number
 * @param position the 1-based position in the execution order of all runs
 * @param keyPrefix the prefix of every key; empty on managed clusters
 * @param pinned the connection count of each member, such as {@code m1=50}
 * @param before the cluster state before the load
 * @param after the cluster state after the load, before benchmark keys are deleted
 * @param iterations the warm-up and measurement iterations
 * @param observed monitoring data; null if not collected
 * @param sharedCluster the run's position on a reused managed cluster; otherwise null
 * @param workers per-worker results; null if a single process sent the load
 * @param hosts where each member ran; null unless the members were started over SSH
 * @param replaced spoiled runs that this one replaces, oldest first; null if none
 */
public record RunResult(
    int run,
    int position,
    Instant startedAt,
    String keyPrefix,
    List<String> pinned,
    ClusterSnapshot before,
    ClusterSnapshot after,
    List<IterationResult> iterations,
    @Nullable Observations observed,
    List<Finding> findings,
    @Nullable SharedCluster sharedCluster,
    @Nullable WorkerResults workers,
    @Nullable List<MemberHost> hosts,
    @Nullable List<ReplacedRun> replaced) {

  public RunResult {
    Objects.requireNonNull(startedAt, "startedAt is null");
    Require.atLeast("run", run, 1);
    Require.atLeast("position", position, 1);
    pinned = List.copyOf(pinned);
    Objects.requireNonNull(before, "before is null");
    Objects.requireNonNull(after, "after is null");
    iterations = List.copyOf(iterations);
    findings = List.copyOf(findings);
    hosts = hosts == null ? null : List.copyOf(hosts);
    replaced = replaced == null || replaced.isEmpty() ? null : List.copyOf(replaced);
  }

  /** Returns a copy with the finding appended. */
  public RunResult with(Finding finding) {
    List<Finding> more = new ArrayList<>(findings);
    more.add(finding);
    return with(iterations, observed, more);
  }

  /** Returns a copy with other measurements and findings. */
  public RunResult with(
      List<IterationResult> iterations, @Nullable Observations observed, List<Finding> findings) {
    return copy(position, iterations, observed, findings, sharedCluster, workers, hosts, replaced);
  }

  /** Returns a copy that records the run's position on a shared cluster. */
  public RunResult on(SharedCluster shared) {
    return copy(position, iterations, observed, findings, shared, workers, hosts, replaced);
  }

  /** Returns a copy with the per-worker results; pass empty for a single process. */
  public RunResult by(Optional<WorkerResults> senders) {
    WorkerResults workers = senders.orElse(null);
    return copy(position, iterations, observed, findings, sharedCluster, workers, hosts, replaced);
  }

  /** Returns a copy with the members' hosts; an empty list clears them. */
  public RunResult at(List<MemberHost> placement) {
    List<MemberHost> hosts = placement.isEmpty() ? null : placement;
    return copy(position, iterations, observed, findings, sharedCluster, workers, hosts, replaced);
  }

  /** Returns a copy that records the spoiled runs it replaces. */
  public RunResult replacing(List<ReplacedRun> spoiled) {
    return copy(position, iterations, observed, findings, sharedCluster, workers, hosts, spoiled);
  }

  /** Returns a copy with another position in the execution order. */
  public RunResult withPosition(int other) {
    return copy(other, iterations, observed, findings, sharedCluster, workers, hosts, replaced);
  }

  private RunResult copy(
      int position,
      List<IterationResult> iterations,
      @Nullable Observations observed,
      List<Finding> findings,
      @Nullable SharedCluster sharedCluster,
      @Nullable WorkerResults workers,
      @Nullable List<MemberHost> hosts,
      @Nullable List<ReplacedRun> replaced) {
    return new RunResult(
        run,
        position,
        startedAt,
        keyPrefix,
        pinned,
        before,
        after,
        iterations,
        observed,
        findings,
        sharedCluster,
        workers,
        hosts,
        replaced);
  }

  /** Returns whether the run has a finding with this code. */
  public boolean has(Finding.Code code) {
    return findings.stream().anyMatch(finding -> finding.code() == code);
  }

  /** The spoiled runs that this one replaces, oldest first; may be empty. */
  public List<ReplacedRun> replacedRuns() {
    return replaced == null ? List.of() : replaced;
  }

  /** The names of the hosts that became unreachable during this run; may be empty. */
  public List<String> lostHosts() {
    return placement().stream()
        .filter(host -> Boolean.TRUE.equals(host.lost()))
        .map(MemberHost::host)
        .toList();
  }

  /** Where each member ran; empty unless the members were started over SSH. */
  public List<MemberHost> placement() {
    return hosts == null ? List.of() : hosts;
  }

  /** Returns the per-worker results; empty if a single process sent the load. */
  public Optional<WorkerResults> byWorker() {
    return Optional.ofNullable(workers);
  }

  /** Returns the run's position on a shared cluster, if it used one. */
  public Optional<SharedCluster> sharing() {
    return Optional.ofNullable(sharedCluster);
  }

  /** Returns how the cluster changed; empty if no member responded both before and after. */
  public Optional<ClusterChange> clusterChange() {
    return ClusterChange.between(before, after);
  }

  /** Returns the monitoring data, if it was collected. */
  public Optional<Observations> observations() {
    return Optional.ofNullable(observed);
  }

  /** Returns whether any member is known to have run on the generator's machine. */
  public boolean sharedGeneratorsHost() {
    return observations().stream().anyMatch(seen -> !seen.here().isEmpty());
  }

  /** Returns the measurement iterations, without the warm-up. */
  public List<IterationResult> measured() {
    return iterations.stream().filter(i -> i.kind() == IterationResult.Kind.MEASUREMENT).toList();
  }

  /** Successful requests per second over the measured iterations; NaN if there are none. */
  public double okPerSec() {
    double seconds = measured().stream().mapToLong(IterationResult::windowNs).sum() / 1e9;
    long count = measured().stream().mapToLong(IterationResult::okInWindow).sum();
    return seconds == 0 ? Double.NaN : count / seconds;
  }

  /** Response time of the successful requests over the measured iterations. */
  public Latency ok() {
    return Latency.merge(measured().stream().map(IterationResult::ok).toList());
  }

  /** Returns whether the load {@linkplain IterationResult#fellBehind fell behind} in any window. */
  public boolean fellBehind() {
    return measured().stream().anyMatch(IterationResult::fellBehind);
  }
}
