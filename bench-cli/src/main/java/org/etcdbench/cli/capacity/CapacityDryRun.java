package org.etcdbench.cli.capacity;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Table;
import org.etcdbench.runner.Experiment;

/** Prints the searches that {@code capacity} would run. */
final class CapacityDryRun {
  private CapacityDryRun() {}

  /**
   * Prints a row for each test and cluster size.
   *
   * @param total the number of searches and their duration
   */
  static void print(Plan plan, Experiment.Capacity search, String total, SummaryOutput output) {
    List<ScenarioResult> tests =
        plan.scenarios().stream().map(ScenarioResult::withoutRuns).toList();
    RowWords words =
        RowWords.of(
            tests,
            Set.of(ScenarioKey.MEMBERS, ScenarioKey.RATE, ScenarioKey.CONNS, ScenarioKey.ARRIVAL));
    List<List<String>> rows =
        tests.stream()
            .map(
                test ->
                    List.of(
                        RowWords.capitalized(words.of(test)),
                        Integer.toString(test.scenario().members()),
                        Integer.toString(test.scenario().load().conns()),
                        rates(search)))
            .toList();
    Table table = Table.of("", "", List.of("test", "members", "conns", "requests/s"), 1, rows);
    output.print(Document.of(plan.source().name() + ": " + total, List.of(table)));
  }

  private static String rates(Experiment.Capacity search) {
    return Optional.ofNullable(search.atLeastPerSec())
        .map(Units::number)
        .or(() -> Optional.ofNullable(search.maxPerSec()).map(max -> "up to " + Units.number(max)))
        .orElse("up to the capacity");
  }
}
