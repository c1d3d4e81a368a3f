package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarningsTest {
  private static final Finding COMPILING = new Finding(Finding.Code.GENERATOR_COMPILING, "busy");

  @Test
  void omitsCompilationIfAQuotaOrCpuTimeDeterminesTheHeadline() {
    assertThat(Summary.of(sizes(SizeSamples.QUOTA, COMPILING)).warnings()).isEmpty();
    assertThat(Summary.of(sizes(SizeSamples.UNAVAILABLE, COMPILING)).warnings()).isEmpty();
  }

  @Test
  void reportsCompilationIfTheHeadlineIsMeasuredWithoutAQuota() {
    MemberCpus dedicated = new MemberCpus(1.0, "", MemberCpus.Method.DEDICATED);

    assertThat(Summary.of(sizes(dedicated, COMPILING)).warnings()).hasSize(1);
  }

  @Test
  void reportsCompilationIfTheMachineWasSaturated() {
    Finding saturated = new Finding(Finding.Code.CLUSTERS_INTERFERED, "95% busy");

    assertThat(Summary.of(sizes(SizeSamples.QUOTA, COMPILING, saturated)).warnings()).hasSize(1);
  }

  @Test
  void reportsCompilationIfATargetDependsOnOtherTests() {
    Summary summary =
        Summary.of(sizes(SizeSamples.QUOTA, COMPILING), List.of(Slo.parse("put.p99<50ms")));

    assertThat(summary.warnings()).hasSize(1).isSubsetOf(summary.caveats());
    assertThat(summary.conditions()).doesNotContainAnyElementsOf(summary.warnings());
  }

  @ParameterizedTest
  @CsvSource({"50, 0", "2000, 1"})
  void reportsASharedTlsPortUnlessTheLoadIsLight(double perSec, int warnings) {
    ResultSamples samples = new ResultSamples();
    samples.row(
        CapacitySamples.at(3, perSec),
        List.of(samples.run(ResultSamples.put(3), 1, 2, 0)),
        new Finding(Finding.Code.SHARED_TLS_PORT, "one port"));

    assertThat(Summary.of(samples.build()).warnings()).hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "100, 0"})
  void advisesToFindALaggingWatcherUnlessTheTestHasItsOwn(int watchers, int warnings)
      throws ProfileException {
    Scenario test =
        Profiles.parse(
                "p.yaml",
                "scenarios: [{ operation: put, watchers: " + watchers + " }]",
                List.of(),
                MemberNames.ours())
            .scenarios()
            .get(0);
    ResultSamples samples = new ResultSamples();
    samples.row(
        test,
        List.of(samples.run(ResultSamples.put(3), 1, 2, 0)),
        new Finding(Finding.Code.LAGGING_WATCHER, "a watcher lags"));

    assertThat(Summary.of(samples.build()).warnings()).hasSize(warnings);
  }

  private static BenchResult sizes(MemberCpus cpus, Finding... inEveryTest) {
    return SizeSamples.of(
        cpus,
        SizeSamples.of(cpus, 5).scenarios().stream()
            .map(
                row ->
                    RecordBuilder.copyOf(row)
                        .with(ScenarioResult::verdict, new Verdict(List.of(inEveryTest)))
                        .build())
            .toList());
  }
}
