package org.etcdbench.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.AuditRow;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;

class RowWordsTest {
  private static final IterationLength SECOND = new IterationLength.Time(Duration.ofSeconds(1));

  @Test
  void namesTheAuditByItsPurposeAndOmitsTheKeysOfBothRows() {
    Scenario put = ResultSamples.put(3);
    Scenario audit =
        new ScenarioBuilder()
            .members(3)
            .driver(put.driver())
            .operation(put.operation())
            .target(Target.ALL)
            .load(new OpenLoad(3, new Rate.Constant(10), Arrival.POISSON, 100))
            .data(
                Scenarios.data(
                    AuditRow.KEY_DIGITS,
                    put.data().valueSizeBytes(),
                    AuditRow.KEY_SPACE,
                    KeyOrder.SEQUENTIAL,
                    1))
            .warmup(new Iterations(0, SECOND))
            .measurement(new Iterations(1, SECOND))
            .timeout(put.timeout())
            .build();
    List<ScenarioResult> rows =
        new ResultSamples().row(put, 1, 2).row(audit, List.of()).build().scenarios();

    assertThat(rows.stream().map(RowWords.of(rows, Set.of())::of))
        .containsExactly(
            "writes to the leader with 1 client", "audited writes over all members at 10/s");
  }
}
