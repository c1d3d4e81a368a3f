package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.Resources;
import org.etcdbench.report.write.MarkdownWriter;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users' scripts rely on the formats in these golden files, so change them with care. */
class GateFormatsTest {
  private final Locale before = Locale.getDefault();

  @AfterEach
  void restoreTheLocale() {
    Locale.setDefault(before);
  }

  static List<Arguments> goldenFiles() {
    List<Arguments> files = new ArrayList<>();
    for (String runs : List.of("6", "4", "3")) {
      for (String file : List.of("gate.txt", "gate.json", "gate.md", "gate.xml")) {
        for (String locale : List.of("", "ar-EG-u-nu-arab")) {
          files.add(Arguments.of(runs, file, locale));
        }
      }
    }
    return files;
  }

  @ParameterizedTest
  @MethodSource("goldenFiles")
  void writesTheSameInEveryLocale(int runs, String file, String locale) throws IOException {
    Locale.setDefault(Locale.forLanguageTag(locale));

    Resources.assertIsGolden(write(runs, file), runs + "-runs-" + file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gate.md", "gate.xml"})
  void writesWhyNothingIsDecided(String file) throws IOException {
    Resources.assertIsGolden(writeRefused(file), "refused-" + file);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 6})
  void theSummaryFitsOneScreenAndStartsWithTheVerdict(int runs) throws IOException {
    String summary = write(runs, "gate-summary.txt");
    assertThat(summary)
        .startsWith(runs == 3 ? "TOO MANY ERRORS: " : "REGRESSION: ")
        .contains("\nput leader 1/1 members=3\n", "TOO MANY: more than 0.1%");
    assertThat(summary.lines())
        .hasSizeLessThanOrEqualTo(25)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
  }

  static String writeRefused(String file) throws IOException {
    BenchResult result = now(4);
    GateRefusal refusal =
        new GateRefusal(
            result.id(),
            result.profile().name(),
            GateRefusal.Kind.NOT_COMPARABLE,
            "not comparable with the baseline",
            List.of("etcd_version: 3.5.21 against 3.6.4", "cpus: 2 against 8"));
    StringBuilder text = new StringBuilder();
    if (file.equals("gate.md")) {
      appendSection(GateView.of(refusal), refusal.profile(), text);
    } else {
      GateJUnit.write(refusal, result.startedAt(), text);
    }
    return text.toString();
  }

  static String write(int runs, String file) throws IOException {
    BenchResult result = now(runs);
    GateReport report =
        new Gate(
                before(runs),
                result,
                new GateRules(
                    GateRules.DEFAULT_METRICS,
                    Tolerances.parse(List.of("latency.p99=10%")),
                    GateRules.DEFAULT_MAX_ERROR_RATE),
                List.of())
            .judge();
    GateAnswer answer = GateAnswer.of(report, result);
    StringBuilder text = new StringBuilder();
    switch (file) {
      case "gate.json" -> GateJson.write(answer, text);
      case "gate.md" -> appendSection(GateView.of(answer), report.profile(), text);
      case "gate.xml" -> GateJUnit.write(answer, result.startedAt(), text);
      case "gate-summary.txt" -> TerminalWriter.USUAL.writeSummary(GateView.of(answer), text);
      default -> TerminalWriter.PLAIN.writeFull(GateView.of(answer), text);
    }
    return text.toString();
  }

  private static void appendSection(Document document, String profile, StringBuilder text)
      throws IOException {
    MarkdownWriter.write(document.titled(GateView.sectionTitle(profile)), text);
    text.append('\n');
  }

  private static BenchResult before(int runs) {
    return new ResultSamples()
        .row(ResultSamples.put(3), runs, 1.6)
        .row(ResultSamples.range(3, Consistency.LINEARIZABLE), runs, 4.8)
        .row(ResultSamples.range(3, Consistency.SERIALIZABLE), runs, 4)
        .build();
  }

  /** A result with a slower, an unchanged and a faster test, and some failed writes. */
  private static BenchResult now(int runs) {
    ResultSamples samples = new ResultSamples();
    Scenario put = ResultSamples.put(3);
    List<RunResult> failing = new ArrayList<>();
    for (int run = 1; run <= runs; run++) {
      failing.add(samples.run(put, run, 2, 2));
    }
    return samples
        .row(put, failing)
        .row(ResultSamples.range(3, Consistency.LINEARIZABLE), runs, 4.8)
        .row(ResultSamples.range(3, Consistency.SERIALIZABLE), runs, 3)
        .row(ResultSamples.put(5), runs, 3)
        .build();
  }
}
