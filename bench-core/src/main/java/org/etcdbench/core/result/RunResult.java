package org.etcdbench.core.result;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One independent repetition of a scenario: the unit of inference.
 *
 * @param run number of the repetition, from 1
 * @param position place in the order in which all runs were carried out, from 1
 * @param startedAt when it began
 * @param keyPrefix what stands before every key; empty on clusters of our own
 * @param pinned how many connections each member got, as {@code m1=50}
 * @param before the cluster before the load
 * @param after the cluster after it, before keys of ours are deleted
 * @param iterations warm-up and measurement
 * @param observed what members and generator did while it was measured; null where nobody looked
 * @param findings what must be known of this run
 * @param sharedCluster its place on a cluster that several runs share; null if it had members of
 *     its own, or those that were there before
 * @param workers what each of them measured; null if one process sent all
 * @param hosts where each member ran; null unless the members were started over SSH
 * @param replaced spoiled runs that this one replaces, oldest first; null if there are none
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

  /** Of a run that replaces no other. */
  public RunResult(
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
      @Nullable List<MemberHost> hosts) {
    this(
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
        null);
  }

  /** Of a run whose members were not started over SSH. */
  public RunResult(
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
      @Nullable WorkerResults workers) {
    this(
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
        null);
  }

  /** Of a run that one process sent. */
  public RunResult(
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
      @Nullable SharedCluster sharedCluster) {
    this(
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
        null);
  }

  /** Of a run that shared its cluster with no other. */
  public RunResult(
      int run,
      int position,
      Instant startedAt,
      String keyPrefix,
      List<String> pinned,
      ClusterSnapshot before,
      ClusterSnapshot after,
      List<IterationResult> iterations,
      @Nullable Observations observed,
      List<Finding> findings) {
    this(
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
        null);
  }

  public RunResult {
    Objects.requireNonNull(startedAt, "startedAt is null");
    if (run < 1) {
      throw new IllegalArgumentException("run must be >= 1, got: " + run);
    }
    if (position < 1) {
      throw new IllegalArgumentException("position must be >= 1, got: " + position);
    }
    pinned = List.copyOf(pinned);
    Objects.requireNonNull(before, "before is null");
    Objects.requireNonNull(after, "after is null");
    iterations = List.copyOf(iterations);
    findings = List.copyOf(findings);
    hosts = hosts == null ? null : List.copyOf(hosts);
    replaced = replaced == null || replaced.isEmpty() ? null : List.copyOf(replaced);
  }

  /** The same run with one more finding. */
  public RunResult with(Finding finding) {
    List<Finding> more = new ArrayList<>(findings);
    more.add(finding);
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
        more,
        sharedCluster,
        workers,
        hosts,
        replaced);
  }

  /** The same run, on a cluster that several runs share. */
  public RunResult on(SharedCluster shared) {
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
        shared,
        workers,
        hosts,
        replaced);
  }

  /** The same run, as these sent it; empty for one process. */
  public RunResult by(Optional<WorkerResults> senders) {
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
        senders.orElse(null),
        hosts,
        replaced);
  }

  /** The same run, with its members on these hosts; an empty list records none. */
  public RunResult at(List<MemberHost> placement) {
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
        placement.isEmpty() ? null : placement,
        replaced);
  }

  /** The same run as the replacement of these. */
  public RunResult replacing(List<ReplacedRun> spoiled) {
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
        spoiled);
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

  /** What each worker measured; empty if one process sent all. */
  public Optional<WorkerResults> byWorker() {
    return Optional.ofNullable(workers);
  }

  /** Its place on a cluster that several runs share; empty if it shared none. */
  public Optional<SharedCluster> sharing() {
    return Optional.ofNullable(sharedCluster);
  }

  /** What it did to its cluster; empty if no member answered before and after. */
  public Optional<ClusterChange> clusterChange() {
    return ClusterChange.between(before, after);
  }

  /** What members and generator did while it was measured; empty where nobody looked. */
  public Optional<Observations> observations() {
    return Optional.ofNullable(observed);
  }

  /** Whether members, as far as is known, ran on the generator's machine and so took its CPUs. */
  public boolean sharedGeneratorsHost() {
    return observations().stream().anyMatch(seen -> !seen.here().isEmpty());
  }

  /** The iterations that count. */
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
}
