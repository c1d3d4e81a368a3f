package org.etcdbench.core.result;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.derived.MemberSetups;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Builds results of one test that differ in what was measured, or how. */
public final class SetupSamples {
  public static final Scenario TEST = ResultSamples.put(3);

  /** The mean latency of every sample, unless it is given. */
  public static final double USUAL_MS = 1.6;

  private SetupSamples() {}

  /** A result of local members that records nothing about them, as older ones do. */
  public static BenchResult local(double meanMs) {
    return new ResultSamples().row(TEST, 3, meanMs).build();
  }

  /** A result of an existing cluster that records only its members' IDs. */
  public static BenchResult existing(double meanMs, String... memberIds) {
    ClusterSnapshot cluster =
        ClusterSnapshot.of(
            Stream.of(memberIds)
                .map(
                    id ->
                        new MemberStatus(
                            id, "", id, "3.6.4", false, false, 1, 1, 1, 1, 1, List.of(), null,
                            null))
                .toList());
    List<RunResult> runs =
        local(meanMs).scenarios().get(0).runs().stream()
            .map(
                run ->
                    RecordBuilder.copyOf(run)
                        .with(RunResult::before, cluster)
                        .with(RunResult::after, cluster)
                        .with(RunResult::observed, null)
                        .with(RunResult::findings, List.of())
                        .build())
            .toList();
    return new ResultSamples()
        .environment(ResultSamples.ofExistingCluster())
        .row(TEST, runs)
        .build();
  }

  /** Members with these arguments, of a binary or image that the user named. */
  public static MemberSetup flags(String... args) {
    return MemberSetups.of(List.of(args), Map.of(), Optional.empty());
  }

  /** Members with this variable, of a binary or image that the user named. */
  public static MemberSetup variable(String name, String value) {
    return MemberSetups.of(List.of(), Map.of(name, value), Optional.empty());
  }

  /** Members of a build that etcd-bench chose. */
  public static MemberSetup chosen(String checksum) {
    return MemberSetups.of(List.of(), Map.of(), Optional.of("sha256:" + checksum));
  }

  /** The result as an etcd-bench with this revision of the method would record it. */
  public static BenchResult measuredBy(int revision, BenchResult result) {
    return with(result, result.environment().driverDetail(), revision, null);
  }

  /** The result with another description of its driver. */
  public static BenchResult reworded(String description, BenchResult result) {
    return with(result, description, null, result.environment().driverDetail());
  }

  private static BenchResult with(
      BenchResult result,
      String driverDetail,
      @Nullable Integer revision,
      @Nullable String driverFingerprint) {
    Environment usual = result.environment();
    return RecordBuilder.copyOf(result)
        .with(
            BenchResult::environment,
            RecordBuilder.copyOf(usual)
                .with(Environment::driverDetail, driverDetail)
                .with(Environment::methodRevision, revision)
                .with(Environment::driverFingerprint, driverFingerprint)
                .build())
        .build();
  }
}
