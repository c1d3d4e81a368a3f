package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.disturb.AuditedKeys;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Check;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.disturb.DisturbComparisonView;
import org.etcdbench.report.disturb.DisturbJson;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** For seeded figures, the first sentence, the first table and the JSON give the same answer. */
class DisturbQuestionsTest {
  private static final WriteAudit CLEAN =
      new WriteAudit(1500, 0, 0, Map.of(), 0, List.of(), List.of("m1"), null);
  private static final List<Conclusion> CONCLUSIONS =
      List.of(Conclusion.EFFECT, Conclusion.TOO_NOISY, Conclusion.NO_EFFECT);

  static Stream<Random> seeds() {
    return new Random(115).longs(12).mapToObj(Random::new);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aGrowthBeginsWithItsJoinsAndFailuresWhateverTheNoise(Random random) throws IOException {
    List<DisturbStep> steps = new ArrayList<>();
    List<String> seconds = new ArrayList<>();
    int failed = random.nextInt(2) * 7;
    for (int member = 4; member <= 7; member++) {
      int took = 1 + random.nextInt(30);
      seconds.add(took + ".0");
      SeenChange caughtUp =
          new SeenChange(
              40.0 * member + took, "caught up", SeenChange.Kind.CAUGHT_UP, "m" + member);
      steps.add(
          ResultParts.step("add-member@+20s", "joined", 40.0 * member, 1)
              .with(
                  DisturbStep::impacts,
                  List.of(impact(CONCLUSIONS.get(random.nextInt(3)), 20, failed, null)))
              .with(DisturbStep::seen, List.of(caughtUp))
              .with(DisturbStep::joined, "m" + member)
              .build());
    }
    BenchResult result = result(Status.COMPLETE, List.of(), steps);

    assertThat(firstSentence(result))
        .contains("3 to 7", failed == 0 ? "no request failed" : "28 requests failed")
        .containsSubsequence(seconds);
    assertThat(firstTable(result)).containsSubsequence(seconds);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSlowWatchBeginsWithTheWritersLatencyWhateverTheNoise(Random random) throws IOException {
    double duringMs = 100 + random.nextInt(800);
    DisturbStep step =
        step("lagging-watch=30000", impact(CONCLUSIONS.get(random.nextInt(3)), 20, 0, null), false)
            .with(new WatchLag("m2", 30_000, 0, 9, writes(37.6), writes(duringMs), 1L, 2L));
    BenchResult result = result(Status.COMPLETE, List.of(), List.of(step));

    assertThat(firstSentence(result))
        .containsSubsequence(Units.time(duringMs), "during", "37.6 ms", "before");
    assertThat(firstTable(result))
        .containsSubsequence("before", "during", "37.6 ms", Units.time(duringMs));
    assertThat(json(result).at("/steps/0/watch/write_median_ms").asDouble()).isEqualTo(duringMs);
    assertThat(summary(result)).doesNotContain("effect", "NOISY");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anUnavailabilityIsAFigureABoundOrNotMeasuredInEveryFormat(Random random) throws IOException {
    boolean outage = random.nextBoolean();
    boolean unmeasured = !outage || random.nextBoolean();
    double gapMs = outage ? 200 + random.nextInt(700) : 10;
    DisturbStep step =
        step(
            "kill-m2",
            impact(Conclusion.EFFECT, gapMs, 2000, unmeasured ? Double.valueOf(19) : null),
            false);
    BenchResult result =
        result(
            Status.COMPLETE,
            List.of(),
            IntStream.rangeClosed(1, 1 + random.nextInt(2)).mapToObj(step::inRun).toList());

    assertThat(firstSentence(result))
        .contains(
            outage ? (unmeasured ? "at least " : "was ") + Units.time(gapMs) : "not measured");
    assertThat(firstTable(result))
        .contains(outage ? (unmeasured ? ">= " : "  ") + Units.ms(gapMs) : "not measured");
    assertThat(json(result).at("/events/0/gap_ms/median").asDouble(-1))
        .isEqualTo(outage ? gapMs : -1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @QuickSystemTest
  void electionTimeoutsBeginWithThoseThatKeptTheLeaderAndTheirFailovers(Random random)
      throws IOException {
    int stallMs = 1001 + random.nextInt(3999);
    List<DisturbComparison.Side> sides = new ArrayList<>();
    List<Double> failoversMs = new ArrayList<>();
    for (int timeoutMs : List.of(1000, 2500, 5000)) {
      double gapMs = timeoutMs + random.nextInt(timeoutMs);
      failoversMs.add(gapMs);
      sides.add(
          new DisturbComparison.Side(
              "election-timeout_" + timeoutMs,
              result(
                  Status.COMPLETE,
                  List.of("etcd.flags.election-timeout=" + timeoutMs),
                  List.of(
                      step(
                          "stall-leader=3s",
                          impact(Conclusion.EFFECT, 3000, 0, null),
                          timeoutMs < stallMs),
                      step("kill-leader", impact(Conclusion.EFFECT, gapMs, 0, null), true)))));
    }
    DisturbComparison comparison = new DisturbComparison(sides);
    StringBuilder text = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(DisturbComparisonView.of(comparison), text);

    assertThat(comparison.sentences().get(0))
        .containsSubsequence(
            stallMs > 2500
                ? List.of("5,000", "kept", "1,000", "2,500")
                : List.of("2,500", "5,000", "kept", "1,000"));
    assertThat(comparison.sentences().get(1))
        .containsSubsequence(failoversMs.stream().map(Units::time).toList());
    assertThat(text)
        .containsPattern("leader changed +yes +" + (stallMs > 2500 ? "yes" : "no") + " +no")
        .containsPattern(failoversMs.stream().map(Units::ms).collect(Collectors.joining(" +")));
  }

  @Test
  void anInterruptedRunBeginsWithItsLastEvent() throws IOException {
    DisturbStep stall = step("stall-leader=60s", impact(Conclusion.EFFECT, 1500, 0, null), true);

    assertThat(firstSentence(result(Status.INTERRUPTED, List.of(), List.of(stall))))
        .contains("interrupted", "0:20", stall.what());
  }

  @Test
  void anUnmeasuredSideIsNeitherBetterNorTheSame() {
    DisturbStep step = step("kill", impact(Conclusion.EFFECT, 10, 2000, 19.0), false);
    DisturbComparison comparison =
        DisturbEffectsTest.compare(
            DisturbEffectsTest.kills(900, 910, 920, 930),
            result(
                Status.COMPLETE,
                List.of(),
                IntStream.rangeClosed(1, 4).mapToObj(step::inRun).toList()));

    assertThat(comparison.differences()).isEmpty();
    assertThat(comparison.sentences()).noneMatch(sentence -> sentence.startsWith("No difference"));
  }

  @ParameterizedTest
  @CsvSource({"1, 900, true", "900, 1, false"})
  void targetsApplyToTheUsersWritesAndNotToTheAudit(double ownMs, double auditMs, boolean met) {
    Scenario writes = OpenSamples.put(DriverKind.LEAN, 50, Arrival.CONSTANT);
    ResultSamples samples = new ResultSamples();
    BenchResult result =
        samples
            .row(writes, List.of(samples.run(ResultSamples.put(3), 1, ownMs, 0)))
            .row(AuditedKeys.of(writes), List.of(samples.run(ResultSamples.put(3), 1, auditMs, 0)))
            .build()
            .withDisturbance(new DisturbResult(List.of(), CLEAN, null, null));

    assertThat(Summary.of(result, List.of(Slo.parse("mean<100ms"))).objectives())
        .singleElement()
        .extracting(Objective::missed)
        .isEqualTo(!met);
  }

  private static List<StorageRun.Requests> writes(double medianMs) {
    return List.of(
        new StorageRun.Requests(
            Operation.PUT, 2000, 0, Map.of(Slo.Figure.P50, medianMs, Slo.Figure.P99, 999.0)));
  }

  private static RequestImpact impact(
      Conclusion conclusion, double gapMs, int failed, @Nullable Double unmeasuredSeconds) {
    StepEffect effect =
        new StepEffect(
            conclusion,
            5,
            30,
            0,
            List.of(
                new Check(Figure.GAP_MS, gapMs, 30, 90, gapMs > 90),
                    new Check(Figure.ERRORS, failed, 0, 0, failed > 0),
                new Check(Figure.LONGEST_MS, 50, 40, 120, false),
                    new Check(Figure.MEDIAN_MS, 2, 2, 4, false)));
    return new RequestImpact(
        Operation.PUT,
        gapMs,
        Map.of(),
        0,
        failed,
        Map.of(),
        6000,
        50,
        2.0,
        null,
        null,
        null,
        2.0,
        effect,
        null,
        null,
        null,
        unmeasuredSeconds);
  }

  private static DisturbStep step(String event, RequestImpact impact, boolean elected) {
    List<SeenChange> seen =
        elected
            ? List.of(new SeenChange(21, "elected", SeenChange.Kind.BECAME_LEADER, "m2"))
            : List.of();
    return ResultParts.step(event + "@20s", event + " happened", 20, 1)
        .with(DisturbStep::impacts, List.of(impact))
        .with(DisturbStep::seen, seen)
        .build();
  }

  private static BenchResult result(
      Status status, List<String> overrides, List<DisturbStep> steps) {
    BenchResult sample = new ResultSamples().row(ResultSamples.put(3), 1, 1.6).build();
    return RecordBuilder.copyOf(sample)
        .with(BenchResult::status, status)
        .with(BenchResult::profile, ResultParts.profile("failures", "", overrides))
        .build()
        .withDisturbance(new DisturbResult(steps, CLEAN, null, null));
  }

  /** The JSON's first sentence, after checking that it follows the summary's status word. */
  private static String firstSentence(BenchResult result) throws IOException {
    String sentence = json(result).at("/answer/0").asText();
    assertThat(summary(result).split("\n\n", -1)[1].replaceAll("[\\s\\h]+", " "))
        .containsPattern("^[A-Z]+ " + Pattern.quote(sentence));
    return sentence;
  }

  private static String firstTable(BenchResult result) throws IOException {
    return summary(result).split("\n\n", -1)[2];
  }

  private static String summary(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    ReportFormats.byName("summary").write(result, out);
    return out.toString();
  }

  private static JsonNode json(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    DisturbJson.write(result, out);
    return new ObjectMapper().readTree(out.toString());
  }
}
