package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.summary.CommandSamples;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;

public class TurnsTextTest {
  public static final GateRules RULES =
      new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);

  @Test
  void startsWithTheDecisionAndShowsBothVariantsWithChangeAndInterval() throws IOException {
    String text = text(variant("3.5.16", 5, 1.6), variant("3.5.30", 5, 3.2));

    assertThat(text)
        .startsWith("REGRESSION: ")
        .containsPattern("3.5.16 +3.5.30 +3.5.16 +3.5.30 +change +95% interval")
        .containsPattern(
            "leader, 1 client +6\\d\\d +3\\d\\d +1\\.\\d+ +3\\.\\d+ +-\\d\\d% +-\\d\\d% to -\\d\\d%");
    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void saysThatThreeRunsCannotDecideAndSuggestsFive() throws IOException {
    assertThat(text(variant("3.5.16", 3, 1.6), variant("3.5.30", 3, 3.2)))
        .startsWith("INCONCLUSIVE: there are too few runs")
        .contains(" ./etcd-bench run quick --etcd-version 3.5.16,3.5.30 --runs 5\n");
  }

  @Test
  void anInvalidTestDoesNotVoidTheOthers() throws IOException {
    Finding leader = new Finding(Finding.Code.LEADER_CHANGED, "the leader changed");

    assertThat(text(variant("3.5.16", 5, 1.6), variant("3.5.30", 5, 3.2, leader)))
        .startsWith("NO DECISION: some tests could not be compared.\nOther tests: ")
        .containsPattern("leader, 1 client +6\\d\\d +invalid +1\\.\\d+ +- +- +not compared")
        .containsPattern("all, 100 clients .*% to .*%");
  }

  public static BenchResult variant(String version, int runs, double putMs, Finding... findings) {
    BenchResult result =
        new ResultSamples()
            .environment(ResultSamples.environment(version))
            .row(ResultSamples.put(3), runs, putMs, findings)
            .row(ResultSamples.range(3, Consistency.LINEARIZABLE), runs, 4.8)
            .build()
            .withInvocation(CommandSamples.run("quick", "--etcd-version 3.5.16,3.5.30"));
    return CommandSamples.as(result.id() + "-" + version, result.status(), result);
  }

  private static String text(BenchResult base, BenchResult other) throws IOException {
    List<BenchResult> pair = List.of(base, other);
    Gate gate = new Gate(base, other, RULES, List.of());
    StringBuilder text = new StringBuilder();
    InterleavedView view =
        new InterleavedView(
            Summary.of(Comparison.by(new ComparedKey.OfResult(), pair), pair),
            gate.judgeUsableTests().map(report -> new GateAnswer(report, Targets.NONE, false)),
            gate.invalid().isEmpty());
    TerminalWriter.USUAL.writeSummary(view.document(), text);
    return text.toString();
  }
}
