package org.etcdbench.report.capacity;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.export.JUnitFormat;
import org.etcdbench.report.export.RowFigures;
import org.etcdbench.report.write.JUnitXml;

/** Writes capacity results as JUnit XML, with one case per test and cluster size. */
public final class CapacityJUnit {

  private CapacityJUnit() {}

  public static void write(BenchResult result, Appendable out) throws IOException {
    String profile = result.profile().name();
    String className = JUnitFormat.className("etcd-bench.capacity.", profile);
    List<JUnitXml.Case> cases =
        CapacityAnswer.of(result).stream().map(answer -> testCase(className, answer)).toList();
    new JUnitXml(
            "etcd-bench capacity " + profile,
            result.startedAt(),
            Duration.between(result.startedAt(), result.endedAt()),
            Map.of("Result", result.id()),
            cases)
        .write(out);
  }

  private static JUnitXml.Case testCase(String className, CapacityAnswer answer) {
    Map<String, String> figures = new LinkedHashMap<>();
    answer.estimate().ifPresent(it -> figures.put("estimate/s", Units.number(it.perSec())));
    answer.planningPerSec().ifPresent(rate -> figures.put("planning/s", Units.number(rate)));
    answer.holds().ifPresent(rate -> figures.put("holds/s", Units.number(rate)));
    answer.fails().ifPresent(rate -> figures.put("fails/s", Units.number(rate)));
    if (answer.throttled()) {
      figures.put(RowFigures.THROTTLED, "true");
    }
    return new JUnitXml.Case(
        className,
        answer.test() + ", members=" + answer.members(),
        Duration.ZERO,
        outcome(answer),
        figures);
  }

  private static JUnitXml.Outcome outcome(CapacityAnswer answer) {
    CapacityResult first = answer.searches().get(0);
    String said = answer.sentence();
    if (first.asked().isPresent() && answer.askedVerdict() != TrialVerdict.UNDECIDED) {
      return answer.askedVerdict() == TrialVerdict.HOLDS
          ? new JUnitXml.Outcome.Passed()
          : new JUnitXml.Outcome.Failed("CAPACITY", said, String.join("\n", answer.remarks()));
    }
    return switch (answer.standing()) {
      case RESULT, PRELIMINARY -> new JUnitXml.Outcome.Passed();
      case NONE ->
          new JUnitXml.Outcome.Failed("CAPACITY", said, String.join("\n", answer.remarks()));
      case UNDECIDED, GENERATOR, PARTIAL ->
          new JUnitXml.Outcome.Erred(
              answer.standing().name(), said, String.join("\n", answer.remarks()));
    };
  }
}
