package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class BeforeAndAfterTest {
  /** A fixed rate over one connection to each member, as the gentle load has. */
  private static BenchResult measured(int members, Cause.Kind bottleneck, Finding... findings) {
    Scenario open = OpenSamples.put(DriverKind.LEAN, 500, Arrival.CONSTANT);
    Scenario test =
        ResultSamples.put(members)
            .with(
                new OpenLoad(members, new Rate.Constant(500), Arrival.CONSTANT, 100),
                open.warmup(),
                open.measurement());
    ResultSamples samples = new ResultSamples();
    ScenarioResult row =
        new ScenarioResult(
            test,
            new OpenSamples().runs(samples, test, 4),
            new Verdict(List.of(findings)),
            new Cause(bottleneck, List.of(), "evidence", "", Map.of(), List.of(), null),
            null,
            null);
    BenchResult empty = samples.build();
    return RecordBuilder.copyOf(empty)
        .with(BenchResult::id, "m" + members)
        .with(BenchResult::scenarios, List.of(row))
        .build();
  }

  private static Summary compared(BenchResult... results) {
    return Summary.of(
        Comparison.by(new ComparedKey.OfScenario(ScenarioKey.MEMBERS), List.of(results)),
        List.of(results));
  }

  @Test
  void namesTheSizeOfEachBottleneckAndNoNumberOfConnections() {
    Summary summary =
        compared(measured(3, Cause.Kind.WAL_FSYNC), measured(7, Cause.Kind.LEADER_CPU));

    assertThat(summary.bottleneck())
        .containsSubsequence(Cause.Kind.WAL_FSYNC.label(), "3", Cause.Kind.LEADER_CPU.label(), "7");
    assertThat(summary.tests().get(0).load()).isEqualTo("500/s");
  }

  @Test
  void saysThatOnlyTheBaselineFellBehind() {
    Summary summary =
        compared(
            measured(3, Cause.Kind.NONE, new Finding(Code.OVERLOADED, "late")),
            measured(7, Cause.Kind.NONE));

    assertThat(summary.answer()).containsSubsequence("7 members", "no longer fell behind");
  }

  @Test
  void countsEveryInvalidCell() {
    Summary summary =
        compared(
            measured(3, Cause.Kind.NONE, new Finding(Code.OVERLOADED, "late")),
            measured(5, Cause.Kind.NONE, new Finding(Code.LEADER_CHANGED, "m2")),
            measured(7, Cause.Kind.NONE));

    assertThat(summary.standing().reason()).startsWith("2 of 3 ");
  }

  @Test
  void namesTheGeneratorAsTheBottleneckOfTheTestsThatItLimited() {
    assertThat(
            Summary.of(
                    measured(3, Cause.Kind.GENERATOR, new Finding(Code.GENERATOR_LIMITED, "busy")))
                .bottleneck())
        .isEqualTo(Cause.Kind.GENERATOR.label());
  }

  @Test
  void advisesAnotherTlsPortOnlyIfTheLinkIsNotFull() {
    Finding port = new Finding(Code.SHARED_TLS_PORT, "one port");

    assertThat(Summary.of(measured(3, Cause.Kind.LEADER_CPU, port)).caveats())
        .contains("One port.");
    assertThat(Summary.of(measured(3, Cause.Kind.LEADER_LINK, port)).caveats())
        .doesNotContain("One port.");
  }
}
