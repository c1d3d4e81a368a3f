package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.export.KeptResultJson;
import org.etcdbench.report.format.ComparisonJson;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.HeadlineChange.Quantity;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks on stored and seeded results that all formats give one answer, and that it adds up. */
@QuickSystemTest
class AgreementTest {
  private static final int SEEDS = 30;
  private static final List<Path> STORED =
      List.of(
          Path.of("../bench-model/src/test/resources/org/etcdbench/core/result/store"),
          Path.of("../results/reference"));

  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern PAGE_DATA = Pattern.compile("id=\"data\">(.*?)</script>");
  private static final Pattern MARGIN = Pattern.compile("accurate to \u00b1(\\d+%)");
  private static final Pattern CHANGE = Pattern.compile("[-+]?\\d+(\\.\\d+)?[%x]");
  private static final Map<String, String> WORDS =
      Map.of(
          "better", "better",
          "worse", "worse",
          "same", "same",
          "unclear", "at most",
          "preliminary", "too few runs");
  private static final Map<String, String> VERDICTS =
      Map.of("met", "PASS", "missed", "FAIL", "unknown", "UNKNOWN");

  static Stream<Named<BenchResult>> results() throws IOException {
    List<Named<BenchResult>> stored = new ArrayList<>();
    for (Path folder : STORED) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(AgreementTest::isRunJson).sorted().toList()) {
          stored.add(named(folder.relativize(file).toString(), ResultStore.load(file)));
        }
      }
    }
    return Stream.concat(
        stored.stream(),
        IntStream.range(0, SEEDS).mapToObj(seed -> named("seed " + seed, RandomResults.of(seed))));
  }

  private static boolean isRunJson(Path file) {
    return file.getFileName().toString().matches("run(-v\\d+)?\\.json");
  }

  @Test
  void theSeedsCoverEachBasisAndDecision() {
    List<HeadlineChange> changes =
        IntStream.range(0, SEEDS)
            .mapToObj(RandomResults::of)
            .flatMap(result -> Summary.of(result).headline().changes().stream())
            .toList();

    assertThat(changes).extracting(HeadlineChange::basis).contains(Basis.MEASURED, Basis.ESTIMATED);
    assertThat(changes)
        .extracting(HeadlineChange::quantity)
        .contains(
            Quantity.REQUESTS_PER_SEC,
            Quantity.LATENCY_MS,
            Quantity.BUSIEST_MEMBER_CPU_US,
            Quantity.SERVING_MEMBERS);
    assertThat(changes)
        .extracting(HeadlineChange::decision)
        .contains(
            Change.Kind.BETTER,
            Change.Kind.WORSE,
            Change.Kind.UNCLEAR,
            Change.Kind.PRELIMINARY,
            Change.Kind.UNKNOWN);
  }

  @ParameterizedTest
  @MethodSource("results")
  void allFormatsGiveOneAnswerThatFollowsFromItsFigures(BenchResult result) throws IOException {
    JsonNode report = JSON.readTree(write("json", result));
    String page = write("html", result);
    List<String> texts =
        Stream.of(write("summary", result), write("text", result), write("md", result), page)
            .map(AgreementTest::plain)
            .toList();

    assertSameJson(result, report, page);
    for (JsonNode change : report.get("headline")) {
      assertFollowsFromFigures(change);
      assertDecisionFollowsFromInterval(change);
      assertSameAsRow(change, report);
      texts.forEach(text -> assertPrinted(change, text));
    }
    if (result.kind() == ResultKind.RUN) {
      report.get("targets").forEach(target -> texts.forEach(text -> assertVerdict(target, text)));
      String conclusion = Summary.of(result).headline().conclusion();
      texts.forEach(text -> assertThat(text).contains(conclusion));
      assertOneMargin(texts.get(0), report);
      tables(SummaryView.of(Summary.of(result)).summary()).forEach(AgreementTest::assertAddsUp);
    }
  }

  private static void assertSameJson(BenchResult result, JsonNode report, String page)
      throws IOException {
    StringBuilder run = new StringBuilder();
    KeptResultJson.write(result, "directory", run);
    Matcher data = PAGE_DATA.matcher(page);
    assertThat(data.find()).isTrue();
    for (JsonNode other : List.of(JSON.readTree(run.toString()), JSON.readTree(data.group(1)))) {
      assertThat(other.get("headline")).isEqualTo(report.get("headline"));
      assertThat(other.get("targets")).isEqualTo(report.get("targets"));
    }
    if (result.kind() == ResultKind.RUN) {
      StringBuilder compare = new StringBuilder();
      ComparisonJson.write(
          Comparison.by(Comparison.mostTelling(result), result),
          List.of(result),
          List.of(),
          Integer.MAX_VALUE,
          compare);
      assertThat(JSON.readTree(compare.toString()).get("headline"))
          .isEqualTo(report.get("headline"));
    }
  }

  private static void assertFollowsFromFigures(JsonNode change) {
    double quotient = change.get("figure").asDouble() / change.get("base_figure").asDouble();
    boolean inverse = change.get("quantity").asText().equals("busiest_member_cpu_us");

    assertThat(change.get("ratio").asDouble())
        .isCloseTo(inverse ? 1 / quotient : quotient, withinPercentage(1e-6));
  }

  private static void assertDecisionFollowsFromInterval(JsonNode change) {
    String decision = change.get("decision").asText();
    if (decision.equals("preliminary") || decision.equals("unknown")) {
      assertThat(List.of(change.get("low"), change.get("high"))).allMatch(JsonNode::isNull);
      return;
    }
    double low = change.get("low").asDouble();
    double high = change.get("high").asDouble();
    assertThat(change.get("ratio").asDouble()).isBetween(low, high);
    if (decision.equals("better") || decision.equals("worse")) {
      boolean higher = decision.equals("better") == change.get("metric").asText().equals("qps");
      assertThat(higher ? low > 1 : high < 1).as("%s", change).isTrue();
    } else {
      assertThat(1.0).as("%s", change).isBetween(low, high);
    }
  }

  /** A measured change has one interval, in the headline and in the rows. */
  private static void assertSameAsRow(JsonNode change, JsonNode report) {
    if (!change.get("basis").asText().equals("measured") || change.get("low").isNull()) {
      return;
    }
    JsonNode ratio =
        report
            .get("rows")
            .valueStream()
            .filter(row -> row.get("id").equals(change.get("id")))
            .findFirst()
            .orElseThrow()
            .at("/ratio/" + change.get("metric").asText());
    for (String field : List.of("ratio", "low", "high")) {
      assertThat(ratio.get(field).asDouble()).isCloseTo(change.get(field).asDouble(), within(1e-9));
    }
    assertThat(ratio.get("shown").asText().equals("different"))
        .isEqualTo(change.get("decision").asText().matches("better|worse"));
  }

  private static void assertPrinted(JsonNode json, String text) {
    Change change =
        new Change(
            Change.Kind.valueOf(json.get("decision").asText().toUpperCase(Locale.ROOT)),
            json.get("ratio").asDouble(),
            json.get("low").asDouble(Double.NaN),
            json.get("high").asDouble(Double.NaN));
    // a terminal can wrap the rest of a long name below the figures
    String test = Pattern.quote(json.get("test").asText().split(",", -1)[0]) + ".{0,40}? ";
    assertThat(text).containsPattern(test + printed(json, change));
  }

  /** A pattern for what follows the name of the test. */
  private static String printed(JsonNode json, Change change) {
    if (json.get("basis").asText().equals("estimated")) {
      String row =
          String.join(
              " ",
              Units.change(change.ratio()),
              change.interval(),
              WORDS.get(json.get("decision").asText()));
      return "([(\\d.,)]+ ){2}" + Pattern.quote(row.replace("  ", " "));
    }
    boolean throughput = json.get("metric").asText().equals("qps");
    if (!throughput && !change.significant()) {
      return Pattern.quote(Units.multiple(change.ratio()) + " the mean latency");
    }
    return change.kind() == Change.Kind.UNKNOWN
        ? Pattern.quote(Units.number(json.get("base_figure").asDouble()) + "/s with ")
        : Pattern.quote(
            ChangeText.of(
                change,
                throughput ? Metrics.QPS : Metrics.LATENCY_MEAN,
                throughput ? "throughput" : "mean latency"));
  }

  private static void assertVerdict(JsonNode target, String text) {
    for (JsonNode outcome : target.get("outcomes")) {
      assertThat(text)
          .containsPattern(
              VERDICTS.get(outcome.get("verdict").asText())
                  + " "
                  + Pattern.quote(target.get("target").asText())
                  + "(:| with "
                  + outcome.get("value").asText()
                  + ")");
      outcome.get("skipped").forEach(test -> assertThat(text).contains(test.asText()));
    }
  }

  private static void assertOneMargin(String summary, JsonNode report) {
    List<String> ofRows =
        report.findValues("qps_error_pct").stream()
            .map(pct -> Units.error(pct.asDouble(Double.NaN)))
            .toList();

    assertThat(MARGIN.matcher(summary).results()).allMatch(one -> ofRows.contains(one.group(1)));
  }

  private static Stream<Table> tables(List<Block> blocks) {
    return blocks.stream()
        .flatMap(
            block -> {
              if (block instanceof Block.Answer answer) {
                return tables(answer.evidence());
              }
              return block instanceof Block.Fitted fitted
                  ? tables(fitted.variant().apply(0))
                  : Stream.of(block).filter(Table.class::isInstance).map(Table.class::cast);
            });
  }

  /** Divides the printed figures of each change, as a reader with a calculator would. */
  private static void assertAddsUp(Table table) {
    List<Table.Head> heads = table.heads();
    for (int column = 1; column < heads.size(); column++) {
      if (!heads.get(column).text().equals("change")) {
        continue;
      }
      String figures = heads.get(column - 1).group();
      int base = heads.stream().map(Table.Head::group).toList().indexOf(figures);
      for (Table.Line line : table.bodies().stream().flatMap(of -> of.lines().stream()).toList()) {
        Matcher change = CHANGE.matcher(line.cells().get(column).text());
        if (change.find()) {
          String other = line.cells().get(column - 1).text();
          double quotient = number(other) / number(line.cells().get(base).text());
          boolean inverse = figures.startsWith("CPU") && !other.contains("(");
          assertThat(Units.change(inverse ? 1 / quotient : quotient))
              .as("%s", line)
              .isEqualTo(change.group());
        }
      }
    }
  }

  private static double number(String cell) {
    return Double.parseDouble(cell.replaceAll("[,()]", ""));
  }

  /** Removes markup and line breaks. */
  private static String plain(String text) {
    return text.replaceAll("</?[a-z][^<>]*>|\\*\\*|\\|", " ")
        .replace("\\", "")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replaceAll("\\s+", " ");
  }

  private static String write(String format, BenchResult result) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(result, text);
    return text.toString();
  }
}
