package org.etcdbench.report.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.summary.CommandSamples;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;

class TuningViewTest {
  @Test
  void showsEachValueWithItsChangeFromTheFirst() throws IOException {
    String text =
        text(
            List.of("50", "100", "400"),
            variant("a", 5, 1.6),
            variant("b", 5, 1.6),
            variant("c", 5, 3.2));

    assertThat(text)
        .contains("Compared with GOGC=50, 0 of 4 figures improved and 2 got worse.")
        .containsPattern("(?m)^  100 +6\\d\\d +same +4\\.\\d+ +same")
        .containsPattern("(?m)^  400 +3\\d\\d +-\\d\\d% +8\\.\\d+ +\\+100%");
    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void marksTheChangesOfASingleRunAsUncertain() throws IOException {
    assertThat(text(List.of("50", "100"), variant("a", 1, 1.6), variant("b", 1, 3.2)))
        .contains("PRELIMINARY", "too few valid runs")
        .containsPattern("-\\d\\d%\\?");
  }

  @Test
  void doesNotCompareAnInvalidTest() throws IOException {
    Finding leader = new Finding(Finding.Code.LEADER_CHANGED, "the leader changed");

    assertThat(text(List.of("50", "100"), variant("a", 5, 1.6), variant("b", 5, 3.2, leader)))
        .containsPattern("(?m)^  100( +invalid)+$");
  }

  @Test
  void numbersValuesThatAreTooLongForTheTable() throws IOException {
    assertThat(
            text(List.of("a-value-that-is-long", "b"), variant("a", 5, 1.6), variant("b", 5, 1.6)))
        .containsPattern("(?m)^  #1 +6\\d\\d")
        .containsPattern("#1:? +GOGC=a-value-that-is-long");
  }

  private static BenchResult variant(String name, int runs, double putMs, Finding... findings) {
    BenchResult result =
        new ResultSamples().row(ResultSamples.put(3), runs, putMs, findings).build();
    return CommandSamples.as(result.id() + "-" + name, result.status(), result);
  }

  private static String text(List<String> values, BenchResult... variants) throws IOException {
    List<BenchResult> results = Stream.of(variants).toList();
    Comparison comparison = Comparison.by(new ComparedKey.OfResult(), results);
    TuningView view =
        new TuningView(
            "etcd",
            Summary.of(comparison, results),
            comparison,
            values.stream().map(value -> Map.of("GOGC", value)).toList());
    StringBuilder text = new StringBuilder();
    new TerminalWriter(80, false).writeSummary(view.document(), text);
    return text.toString();
  }
}
