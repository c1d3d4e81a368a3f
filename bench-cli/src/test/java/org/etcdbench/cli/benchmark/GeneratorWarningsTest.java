package org.etcdbench.cli.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.OverheadSamples;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.verdict.OnePause;
import org.etcdbench.imports.benchmark.OriginalLayout;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        "GENERATOR_OVERHEAD",
        "TLS_FALLBACK",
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

  @ParameterizedTest
  @CsvSource({
    "csv, ',49.58'",
    "junit, 49.58",
    "json, GENERATOR_OVERHEAD",
    "html, GENERATOR_OVERHEAD",
    "markdown, 49.6 of 100.0 ms",
    "jmh, latency.generator_overhead"
  })
  void eachFormatShowsTheOverheadOfTheDriver(String format, String mark) throws IOException {
    ScenarioResult row =
        new Judge(0, false)
            .judge(ResultSamples.put(3), List.of(OverheadSamples.run(1000, 100, 50)));
    BenchResult result =
        new ResultSamples()
            .row(row.scenario(), row.runs(), row.verdict().findings().toArray(Finding[]::new))
            .build();
    StringBuilder text = new StringBuilder();

    ReportFormats.byName(format).write(result, text);

    assertThat(text).contains(mark);
  }

  @Test
  void aLatencyThatIsMostlyOverheadIsExplainedOnceAndNotRepeated() {
    Finding finding = new Finding(Finding.Code.GENERATOR_DOMINATES, "about 4711 ms");
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.put(3), List.of(OverheadSamples.run(1000, 100, 90)), finding)
            .build();

    assertThat(Summary.of(result).standing().reason()).contains("4711");
    assertThat(Summary.of(result).standing().suggestion()).isNull();
    assertThat(String.join("\n", new Conclusion(result, false, "etcd-bench").lines()))
        .containsOnlyOnce("4711");
  }
}
