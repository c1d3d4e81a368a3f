package org.etcdbench.report.summary;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.ClusterKind.Site;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Results with a recorded command line, or with only the cluster kind, as in older releases. */
public final class CommandSamples {
  private CommandSamples() {}

  /** Each argument is an operand, an option, or an option and its value after a space. */
  public static Invocation run(String... arguments) {
    return new Invocation(
        "run", Stream.of(arguments).map(CommandSamples::argument).toList(), List.of());
  }

  private static Argument argument(String text) {
    String[] parts = text.split(" ", 2);
    return text.startsWith("-")
        ? new Argument(parts[0], parts.length > 1 ? parts[1] : null)
        : new Argument(null, text);
  }

  /** A profile with its built-in text, if it has one. */
  public static ProfileSource profile(String name, String... overrides) {
    return ResultParts.profile(
        name, BuiltInProfiles.text(name).orElse("members: 3"), List.of(overrides));
  }

  /** Three runs on local members. */
  public static BenchResult local(ProfileSource profile) {
    return on(new ClusterKind(Site.LOCAL, false, false, null), profile);
  }

  /** Three runs on the member at {@code http://a:2379}. */
  public static BenchResult existing(ProfileSource profile) {
    return on(new ClusterKind(Site.EXISTING, false, false, null), profile);
  }

  /** Three runs on this kind of cluster. */
  public static BenchResult on(ClusterKind kind, ProfileSource profile) {
    return on(kind, profile, null);
  }

  /** Three runs on this kind of cluster, with a delay between the members. */
  public static BenchResult on(
      ClusterKind kind, ProfileSource profile, @Nullable PeerDelayResult delay) {
    BenchResult sample = new ResultSamples().row(ResultSamples.put(3), 3, 1.6).build();
    ScenarioResult row = sample.scenarios().get(0);
    ClusterSnapshot members = members(kind);
    List<RunResult> runs =
        row.runs().stream()
            .map(
                run ->
                    RecordBuilder.copyOf(run)
                        .with(RunResult::before, members)
                        .with(RunResult::after, members)
                        .with(RunResult::observed, null)
                        .with(RunResult::findings, List.of())
                        .build())
            .toList();
    Environment one = sample.environment();
    return RecordBuilder.copyOf(sample)
        .with(BenchResult::id, "20260131T120000Z-" + profile.name())
        .with(BenchResult::profile, profile)
        .with(
            BenchResult::environment,
            RecordBuilder.copyOf(one)
                .with(Environment::cluster, "any description")
                .with(Environment::etcdOrigin, "any origin")
                .with(Environment::peerDelay, delay)
                .with(Environment::clusterKind, kind)
                .build())
        .with(BenchResult::scenarios, List.of(ResultParts.row(row.scenario(), runs, row.verdict())))
        .build();
  }

  /** Copies a result with another ID and status. */
  public static BenchResult as(String id, BenchResult.Status status, BenchResult result) {
    return RecordBuilder.copyOf(result)
        .with(BenchResult::id, id)
        .with(BenchResult::status, status)
        .build();
  }

  private static ClusterSnapshot members(ClusterKind kind) {
    return ClusterSnapshot.of(
        List.of(
            ResultParts.member("m1", (kind.tls() ? "https" : "http") + "://a:2379", "1")
                .with(MemberStatus::version, "3.6.4")
                .with(MemberStatus::leader, true)
                .with(MemberStatus::raftTerm, 1)
                .with(MemberStatus::raftIndex, 1)
                .with(MemberStatus::raftAppliedIndex, 1)
                .build()));
  }
}
