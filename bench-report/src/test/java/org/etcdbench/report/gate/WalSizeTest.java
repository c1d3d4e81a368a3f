package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.CostSamples;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendMetric;
import org.etcdbench.report.trend.TrendSettings;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcd counts WAL bytes twice before 3.6. */
class WalSizeTest {
  private static final GateRules RULES =
      new GateRules(List.of(Metrics.QPS, Metrics.BYTES_WAL), Tolerances.parse(List.of()), 0.001);
  private static final TrendSettings SETTINGS =
      new TrendSettings(List.of(TrendMetric.byName("bytes.wal")), List.of(), 0.001, 0.2);

  @ParameterizedTest
  @CsvSource({"3.4.23, 3.5.16, true", "3.6.0, 3.10.1, true", "3.5.33, 3.6.0, false"})
  void theWalSizeIsComparedOnlyOnOneSideOf36(String old, String now, boolean compared) {
    BenchResult base = writes(old);
    BenchResult other = writes(now);
    Difference difference =
        Difference.of(Metrics.BYTES_WAL, base.scenarios().get(0), other.scenarios().get(0), false);
    Trend trend = Trend.of(Stream.of(base, other).map(ResultSummary::of).toList(), SETTINGS);

    assertThat(difference.estimate().isPresent()).isEqualTo(compared);
    assertThat(new Gate(base, other, RULES, List.of()).judge().figures()).hasSize(compared ? 2 : 1);
    assertThat(trend.series().get(0).points()).hasSize(compared ? 2 : 1);
  }

  private static BenchResult writes(String version) {
    ClusterSnapshot members =
        ClusterSnapshot.of(
            List.of(
                ResultParts.member("m1", "", "1")
                    .with(MemberStatus::version, version)
                    .with(MemberStatus::leader, true)
                    .with(MemberStatus::raftTerm, 1)
                    .with(MemberStatus::raftIndex, 1)
                    .with(MemberStatus::raftAppliedIndex, 1)
                    .build()));
    ScenarioResult row = CostSamples.USUAL.result(1).scenarios().get(0);
    List<RunResult> runs =
        row.runs().stream()
            .map(
                run ->
                    RecordBuilder.copyOf(run)
                        .with(RunResult::before, members)
                        .with(RunResult::after, members)
                        .with(RunResult::observed, run.observations().orElseThrow())
                        .build())
            .toList();
    return new ResultSamples()
        .environment(ResultSamples.environment(version))
        .row(row.scenario(), runs)
        .build();
  }
}
