package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Check;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.disturb.DisturbComparisonView;
import org.etcdbench.report.disturb.DisturbJson;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every format says about events that were compared with the undisturbed variation. */
class DisturbEffectsTest {

  private static final WriteAudit CLEAN =
      new WriteAudit(1500, 0, 0, Map.of(), 0, List.of(), List.of("m1"), null);

  private static DisturbStep step(
      String event, Conclusion conclusion, double gapMs, double rawGapMs) {
    boolean caused = conclusion == Conclusion.EFFECT;
    StepEffect effect =
        new StepEffect(
            conclusion,
            5,
            30,
            0,
            List.of(
                new Check(Figure.GAP_MS, gapMs, 30, 90, caused),
                new Check(Figure.ERRORS, 0, 0, 0, false),
                new Check(Figure.LONGEST_MS, gapMs, 40, 120, caused),
                new Check(Figure.MEDIAN_MS, 2, 2, 4, false)));
    RequestImpact impact =
        new RequestImpact(
            Operation.PUT,
            rawGapMs,
            Map.of(),
            0,
            0,
            Map.of(),
            6000,
            rawGapMs,
            2.0,
            null,
            null,
            null,
            2.0,
            effect,
            null,
            null,
            null,
            null);
    return ResultParts.step(event + "@20s", event + " happened", 20, 0.1)
        .with(DisturbStep::impacts, List.of(impact))
        .build();
  }

  private static BenchResult result(DisturbStep... steps) {
    return new ResultSamples()
        .row(ResultSamples.put(3), 1, 1.6)
        .build()
        .withDisturbance(new DisturbResult(List.of(steps), CLEAN, null, null));
  }

  static BenchResult kills(double... gapsMs) {
    return result(
        IntStream.range(0, gapsMs.length)
            .mapToObj(
                i ->
                    step(
                            "kill",
                            gapsMs[i] > 90 ? Conclusion.EFFECT : Conclusion.NO_EFFECT,
                            gapsMs[i],
                            gapsMs[i])
                        .inRun(i + 1))
            .toArray(DisturbStep[]::new));
  }

  /** A join during a pause of the load, among harmless events. */
  static BenchResult paused(int harmless) {
    RequestImpact none =
        new RequestImpact(
            Operation.PUT,
            0,
            Map.of(),
            0,
            0,
            Map.of(),
            0,
            0,
            null,
            null,
            null,
            null,
            null,
            step("add", Conclusion.TOO_SHORT, 0, 0).impacts().get(0).effect(),
            10.0,
            true,
            null,
            null);
    List<DisturbStep> steps =
        new ArrayList<>(
            Collections.nCopies(harmless, step("compact", Conclusion.NO_EFFECT, 20, 20)));
    steps.add(
        ResultParts.step("seen", "m4 was added", 65, 0)
            .with(DisturbStep::impacts, List.of(none))
            .build()
            .withProbeReads(Latency.ofValues(3_000_000, 3_000_000, 240_000_000)));
    return result(steps.toArray(DisturbStep[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md", "html"})
  void anEventDuringAPauseHasTheProbesReads(String format) throws IOException {
    assertThat(as(format, paused(1)))
        .contains(
            "reads covered 1 of 2 events. They took a median of 3.0 ms and up to 240 ms (the event at 1:05).",
            "The slowest probe read during a pause of the load.")
        .containsPattern("m4 was added.{1,80}load paused.{1,80}240 ms")
        .doesNotContain("not measured", "too noisy", "too short");
  }

  @Test
  void aShortenedSummaryKeepsTheEventDuringAPause() throws IOException {
    assertThat(as("summary", paused(40))).contains("m4 was added load paused 240 ms*");
  }

  @Test
  void jsonHasTheProbesReadsAndNoFiguresOfAPausedLoad() throws IOException {
    JsonNode json = json(paused(0));

    assertThat(json.at("/steps/0/probe_reads/count").asInt()).isEqualTo(3);
    assertThat(json.at("/steps/0/probe_reads/max_ms").asDouble()).isEqualTo(240);
    assertThat(json.at("/events/0/gap_ms").isNull()).isTrue();
    assertThat(json.at("/events/0/longest_ms").isNull()).isTrue();
  }

  @Test
  void aStoredResultKeepsTheProbesReadsAndOpensAsASummary(@TempDir Path folder) throws IOException {
    BenchResult result = paused(1);
    try (ResultStore store = ResultStore.create(folder, result.startedAt(), "quick")) {
      store.finish(result);

      assertThat(ResultStore.load(store.directory()).disturbed()).isEqualTo(result.disturbed());
      assertThat(ResultStore.loadSummary(store.directory())).isNotNull();
    }
  }

  private static String as(String format, BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    ReportFormats.byName(format).write(result, out);
    return out.toString().replaceAll("\\s+", " ");
  }

  private static JsonNode json(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    DisturbJson.write(result, out);
    return new ObjectMapper().readTree(out.toString());
  }

  static DisturbComparison compare(BenchResult old, BenchResult newer) {
    return new DisturbComparison(
        List.of(new DisturbComparison.Side("old", old), new DisturbComparison.Side("new", newer)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md", "html"})
  void aLongerStallAfterAHarmlessEventIsReportedButNotBlamedOnIt(String format) throws IOException {
    BenchResult result =
        result(
            step("kill", Conclusion.EFFECT, 1100, 1100),
            step("compact", Conclusion.NO_EFFECT, 20, 2500));

    assertThat(as(format, result))
        .contains(
            "PRELIMINARY",
            "The longest unavailability was 1.1 s for writes",
            "1 of 2 events had no effect beyond the undisturbed variation.",
            "An unavailability of 2.5 s could not be attributed to an event.",
            "requests took up to 40.0 ms, so delays below 120 ms may go undetected")
        .containsPattern("compact happened.{1,80}no effect");
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md", "html"})
  void noiseIsNotAResult(String format) throws IOException {
    assertThat(as(format, result(step("compact", Conclusion.TOO_NOISY, 80, 80))))
        .contains("NOISY", "The machine was too noisy to tell whether the event delayed requests.")
        .doesNotContain("The longest unavailability");
  }

  @Test
  void jsonHasTheSameConclusionWithItsLimits() throws IOException {
    JsonNode json = json(result(step("compact", Conclusion.TOO_NOISY, 80, 80)));

    assertThat(json.at("/standing").asText()).isEqualTo("noisy");
    assertThat(json.at("/steps/0/requests/0/effect/conclusion").asText()).isEqualTo("too_noisy");
    assertThat(json.at("/steps/0/requests/0/effect/gap_ms/limit").asDouble()).isEqualTo(90);
    assertThat(json.at("/events/0/gap_ms/attributed").asBoolean(true)).isFalse();
  }

  @Test
  void severalRunsGiveTheMedianTheRangeAndHowOftenTheVariationWasExceeded() throws IOException {
    BenchResult result = kills(1500, 20, 1100);

    assertThat(as("summary", result))
        .contains(
            "1.1 s for writes (kill@20s, median of 3 runs)",
            "kill@20s 2 of 3 1,100 0 1,100 2 20-1,500 0-0");
    assertThat(json(result).at("/events/0/gap_ms/median").asDouble()).isEqualTo(1100);
    assertThat(json(result).at("/events/0/conclusions/effect").asInt()).isEqualTo(2);
  }

  @Test
  void anEffectInAMinorityOfRunsIsNotTheHeadline() throws IOException {
    assertThat(as("summary", kills(20, 900, 25)))
        .contains("exceeded the variation in only half of the runs or fewer")
        .doesNotContain("The longest unavailability");
  }

  @Test
  void aStoredResultKeepsItsEffectsAndRuns(@TempDir Path folder) throws IOException {
    BenchResult result = kills(1500, 20);
    try (ResultStore store = ResultStore.create(folder, result.startedAt(), "quick")) {
      store.finish(result);

      assertThat(ResultStore.load(store.directory()).disturbed()).isEqualTo(result.disturbed());
    }
  }

  @Test
  void anExistingClusterIsObservedAndNotDisturbed() throws IOException {
    ResultSamples samples = new ResultSamples();
    RunResult run = samples.run(ResultSamples.put(3), 1, 1.6, 0);
    RunResult existing =
        RecordBuilder.copyOf(run)
            .with(RunResult::run, 1)
            .with(RunResult::position, 1)
            .with(RunResult::keyPrefix, "/etcd-bench/id/")
            .with(RunResult::observed, null)
            .with(RunResult::findings, List.of())
            .build();
    BenchResult result =
        samples
            .row(ResultSamples.put(3), List.of(existing))
            .build()
            .withDisturbance(new DisturbResult(List.of(), CLEAN, null, null));

    assertThat(as("summary", result)).contains("3 members observed").doesNotContain("disturbed");
  }

  @Test
  void threeRunsCannotShowADifferenceHoweverLargeItLooks() {
    DisturbComparison comparison = compare(kills(1000, 1100, 1200), kills(5000, 5100, 5200));

    assertThat(comparison.differences()).isEmpty();
    assertThat(comparison.sentences())
        .contains(
            "With 3 runs each, a difference cannot be told from chance. Use --runs 4 or more.");
  }

  @Test
  void fourRunsShowADifferenceOnlyIfTheRangesDoNotOverlap() throws IOException {
    BenchResult old = kills(1000, 1100, 1200, 1300);
    StringBuilder text = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(
        DisturbComparisonView.of(compare(old, kills(5000, 5100, 5200, 5300))), text);

    assertThat(text.toString().replaceAll("\\s+", " "))
        .contains(
            "After kill@20s, new was unavailable for 5.2 s and old for 1.2 s",
            "unavailable (ms) 1,150 (1,000-1,300) 5,150 (5,000-5,300)");
    assertThat(compare(old, kills(1250, 5100, 5200, 5300)).differences()).isEmpty();
  }

  @Test
  void moreEventsNeedMoreRuns() {
    DisturbStep kill = step("kill", Conclusion.EFFECT, 1000, 1000);
    BenchResult seven = result(Collections.nCopies(7, kill).toArray(DisturbStep[]::new));

    assertThat(compare(seven, seven).runsNeeded()).isEqualTo(6);
  }

  @Test
  void aSideThatLostWritesIsNamedAndNotCompared() {
    BenchResult slow = kills(5000, 5100, 5200, 5300);
    WriteAudit lost = new WriteAudit(10, 0, 0, Map.of("m1", 2L), 0, List.of(), List.of("m1"), null);
    DisturbComparison comparison =
        compare(
            kills(1000, 1100, 1200, 1300),
            slow.withDisturbance(
                new DisturbResult(slow.disturbed().orElseThrow().steps(), lost, null, null)));

    assertThat(comparison.differences()).isEmpty();
    assertThat(comparison.sentences())
        .contains("new is LOST. Acknowledged writes are missing: 2 on m1 (10 checked on 1 member).")
        .doesNotContain("No acknowledged write was lost.");
  }
}
