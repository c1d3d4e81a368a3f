package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.format.ComparisonView;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;

/** Checks that a report denies or doubts a difference exactly if the printed interval agrees. */
class WordsAndIntervalsTest {
  private static final Pattern DENIED_RATIO =
      Pattern.compile("no significant difference in \\S+ \\(([\\d.]+) to ([\\d.]+)");
  private static final Pattern DENIED_CHANGE =
      Pattern.compile(
          "(?:no significant change|not significant|same|%\\?|may be noise) \\(?([-+]?[\\d.]+)% to ([-+]?[\\d.]+)%");

  private final Random random = new Random(1);

  @Test
  void everyWordingOfADifferenceAgreesWithItsInterval() {
    List<Difference> all =
        Stream.generate(() -> List.of(Stream.generate(this::difference).limit(10).toList()))
            .limit(200)
            .flatMap(family -> Differences.together(family).get(0).stream())
            .toList();

    for (Difference difference : all) {
      boolean significant = difference.shown() == Difference.Shown.DIFFERENT;
      Change change = Change.of(difference);
      boolean containsOne = change.interval95().orElseThrow().contains(1);
      for (String words :
          List.of(change.text(), ChangeText.of(change, Metrics.QPS, "throughput"))) {
        boolean denied = words.matches("no .*|same");
        boolean doubted = words.contains(ChangeFormat.MEANING) || words.endsWith(ChangeFormat.MARK);
        assertThat(denied || doubted).as("%s: %s", words, change).isEqualTo(!significant);
        assertThat(denied || doubted).as("%s: %s", words, change).isEqualTo(containsOne);
      }
    }
    assertThat(all.stream().filter(Difference::unconfirmed).count()).isGreaterThan(50);
  }

  /** A random difference about as large as its noise, which spans several orders of magnitude. */
  private Difference difference() {
    double noise = Math.pow(10, -3.5 * random.nextDouble());
    double ratio = Math.exp(noise * random.nextGaussian());
    double[] base = DoubleStream.generate(() -> 1).limit(2 + random.nextInt(9)).toArray();
    double[] other =
        DoubleStream.of(base).map(one -> ratio * Math.exp(noise * random.nextGaussian())).toArray();
    double mean = DoubleStream.of(other).average().orElseThrow();
    return new Difference(
        Metrics.QPS,
        1,
        mean,
        RatioEstimate.ofFigures(RatioEstimate.Design.PAIRED, mean, base, other),
        "");
  }

  @Test
  void noFormatDeniesADifferenceNextToAnIntervalThatShowsOne() throws IOException {
    List<MatchResult> ratios = new ArrayList<>();
    List<MatchResult> changes = new ArrayList<>();
    List<JsonNode> json = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      BenchResult result = result();
      // the text report has the same cells as Markdown, but prints their intervals on another line
      for (String format : List.of("summary", "md", "html")) {
        String text =
            write(format, result)
                .replace("\\", "")
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
        DENIED_RATIO.matcher(text).results().forEach(ratios::add);
        DENIED_CHANGE.matcher(text).results().forEach(changes::add);
      }
      StringBuilder comparison = new StringBuilder();
      Comparison telling = Comparison.by(Comparison.mostTelling(result), result);
      TerminalWriter.PLAIN.writeFull(ComparisonView.of(telling, List.of(result)), comparison);
      DENIED_RATIO
          .matcher(comparison.toString().replaceAll("\\s+", " "))
          .results()
          .forEach(ratios::add);
      json.addAll(new JsonMapper().readTree(write("json", result)).findParents("unconfirmed"));
    }

    assertThat(ratios)
        .isNotEmpty()
        .filteredOn(found -> !contains(found, 1))
        .map(MatchResult::group)
        .isEmpty();
    assertThat(changes)
        .isNotEmpty()
        .filteredOn(found -> !contains(found, 0))
        .map(MatchResult::group)
        .isEmpty();
    assertThat(json)
        .anyMatch(node -> node.get("unconfirmed").asBoolean())
        .allMatch(
            node ->
                (node.get("low").asDouble() > 1 || node.get("high").asDouble() < 1)
                    == node.get("shown").asText().equals("different"));
  }

  private BenchResult result() {
    ResultSamples samples = new ResultSamples();
    for (int members : List.of(1, 2, 3)) {
      double meanMs = Math.exp(0.05 * random.nextGaussian());
      samples.row(ResultSamples.put(members), 3, meanMs);
    }
    return samples.build();
  }

  private static boolean contains(MatchResult interval, double value) {
    return Double.parseDouble(interval.group(1)) <= value
        && value <= Double.parseDouble(interval.group(2));
  }

  private static String write(String format, BenchResult result) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(result, text);
    return text.toString();
  }
}
