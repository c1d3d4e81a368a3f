package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.GeneratorPauses.Collector;
import org.etcdbench.core.result.GeneratorPauses.Hiccups;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.LogEvents.Kind;
import org.etcdbench.core.result.LogEvents.Sample;
import org.etcdbench.core.result.MemberEvents;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.format.Resources;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the notes on member logs and on the load generator. */
class CheckSectionTest {
  private static final long NS_PER_MS = 1_000_000;
  private static final Scenario THREE = ResultSamples.put(3);
  private static final Scenario SEVEN = ResultSamples.put(7);

  private final Locale before = Locale.getDefault();

  @AfterEach
  void restoreTheLocale() {
    Locale.setDefault(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "de", "ar-EG-u-nu-arab"})
  void reportsLogEventsAndGeneratorChecks(String locale) throws IOException {
    Locale.setDefault(Locale.forLanguageTag(locale));
    Resources.assertIsGolden(text(troubled()), "observed.txt");
  }

  @Test
  void saysNothingWhereNothingWasObserved() throws IOException {
    assertThat(text(ResultSamples.twoSizes())).isEmpty();
  }

  @Test
  void omitsLogsWithoutEvents() throws IOException {
    ResultSamples samples = new ResultSamples();
    MemberEvents quiet = new MemberEvents("m1", 12, null, List.of());
    samples.row(
        THREE,
        List.of(
            observed(
                samples,
                THREE,
                ResultParts.observations(List.of())
                    .with(Observations::logs, List.of(quiet))
                    .build())));

    assertThat(text(samples.build())).isEmpty();
  }

  private static String text(BenchResult result) throws IOException {
    RunNotes notes = RunNotes.of(result);
    return Rendered.text(CheckSection.items(notes.generator())) + Rendered.text(notes.logs());
  }

  private static BenchResult troubled() {
    ResultSamples samples = new ResultSamples();
    LogEvents range =
        events(
            Kind.SLOW_APPLY,
            12,
            412,
            100L,
            "read-only range key:\"/registry/pods/\" range_end:\"/registry/pods0\"",
            2_849L,
            12_900_000L);
    LogEvents late = events(Kind.LATE_HEARTBEAT, 2, 3_060, 200L, null, null, null);
    LogEvents lost = new LogEvents(Kind.LEADER_LOST, 1, List.of(sample(null, null)));
    List<MemberEvents> logs =
        List.of(
            new MemberEvents("m1", 40, null, List.of(range, late, lost)),
            new MemberEvents("m2", 9, null, List.of(lost)),
            new MemberEvents("m3", 0, "m3.log (No such file or directory)", List.of()));
    Observations calm =
        ResultParts.observations(List.of())
            .with(
                Observations::pauses,
                pauses(List.of(), new Hiccups(500, 900_000, 100_000, 800_000, 0, 0, 0)))
            .with(
                Observations::serverCount,
                new ServerCount("grpc_server_handled_total{grpc_method=Put}", 10_000, 10_001))
            .build();
    Observations paused =
        ResultParts.observations(List.of())
            .with(Observations::logs, logs)
            .with(
                Observations::pauses,
                pauses(
                    List.of(new Collector("PS Scavenge", 2, 6 * NS_PER_MS, 4 * NS_PER_MS)),
                    new Hiccups(500, 14 * NS_PER_MS, 2 * NS_PER_MS, 9 * NS_PER_MS, 7, 1, 0)))
            .with(
                Observations::serverCount,
                new ServerCount("grpc_server_handled_total{grpc_method=Put}", 10_000, 10_900))
            .build();
    samples.row(THREE, List.of(observed(samples, THREE, calm)));
    samples.row(SEVEN, List.of(observed(samples, SEVEN, paused)));
    return samples.build();
  }

  private static GeneratorPauses pauses(List<Collector> collectors, Hiccups hiccups) {
    return new GeneratorPauses(5_000 * NS_PER_MS, new ArrayList<>(collectors), hiccups);
  }

  private static LogEvents events(
      Kind kind, long count, long tookMs, Long expectedMs, String request, Long keys, Long bytes) {
    return new LogEvents(
        kind,
        count,
        List.of(
            new Sample(
                Instant.EPOCH,
                "text",
                tookMs * NS_PER_MS,
                expectedMs * NS_PER_MS,
                request,
                keys,
                bytes)));
  }

  private static Sample sample(Long tookNs, Long expectedNs) {
    return new Sample(Instant.EPOCH, "text", tookNs, expectedNs, null, null, null);
  }

  private static RunResult observed(ResultSamples samples, Scenario scenario, Observations seen) {
    RunResult run = samples.run(scenario, 1, 2, 0);
    return RecordBuilder.copyOf(run).with(RunResult::observed, seen).build();
  }
}
