package org.etcdbench.cli.internal.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.verdict.OnePause;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.internal.benchmark.OriginalLayout;
import org.etcdbench.report.internal.benchmark.Subcommand;
import org.etcdbench.report.metric.Metrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each output of {@code benchmark} reports the generator's influence. */
class GeneratorWarningsTest {
  private static final ScenarioResult PAUSED = new OnePause(OnePause.Cause.COLLECTION, 36).open(1);

  private static String stdout(ScenarioResult row) {
    StringBuilder out = new StringBuilder();
    new Summaries(
            new Summaries.Layout(Subcommand.PUT, Consistency.LINEARIZABLE, false, false, false),
            out::append,
            out::append)
        .runMeasured(row.scenario(), row.runs().get(0), ResultSamples.twoSizes());
    return out.toString();
  }

  @Test
  void stdoutMarksTheFiguresThatAPauseRaised() {
    assertThat(stdout(PAUSED).lines()).contains(OriginalLayout.UPPER_BOUNDS + "mean, p99, p99.9");
  }

  @Test
  void stdoutMarksNothingIfTheClusterStalled() {
    assertThat(stdout(new OnePause(OnePause.Cause.CLUSTER, 36).open(1)))
        .doesNotContain(OriginalLayout.UPPER_BOUNDS);
  }

  @Test
  void theJmhFileMarksAWithheldPercentile() throws IOException {
    BenchResult result =
        new ResultSamples()
            .row(PAUSED.scenario(), PAUSED.runs())
            .withholding(Slo.Figure.P99)
            .build();
    StringBuilder json = new StringBuilder();

    ReportFormats.byName("jmh").write(result, json);

    assertThat(json)
        .contains(Metrics.LATENCY_P99.name() + ".withheld")
        .doesNotContain(Metrics.LATENCY_P50.name() + ".withheld");
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "GENERATOR_PAUSED",
        "GENERATOR_COMPILING",
        "SENT_LATE",
        "WAITED_FOR_SLOTS",
        "CPU_THROTTLED",
        "STREAM_LIMIT",
        "SHARED_TLS_PORT"
      })
  void stderrHasEachFindingThatAffectsAFigureOnce(Finding.Code code) {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.put(3), 2, 5, new Finding(code, "4711 of them"))
            .build();

    assertThat(String.join("\n", new Conclusion(result, false, "etcd-bench").lines()))
        .containsOnlyOnce("4711 of them");
  }
}
