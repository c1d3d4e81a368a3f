package org.etcdbench.core.result.derived;

import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;

/** Recognizes the row of a disturbance's audited writes, which is not one of the user's tests. */
public final class AuditRow {
  public static final int KEY_DIGITS = 12;
  public static final long KEY_SPACE = 1_000_000_000_000L;

  private AuditRow() {}

  /** Whether the test has the audit's keys and load, for a caller that has no whole result. */
  public static boolean matches(Scenario test) {
    return hasKeys(test)
        && test.data().keyOrder() == KeyOrder.SEQUENTIAL
        && test.load() instanceof OpenLoad open
        && open.arrival() == Arrival.POISSON;
  }

  private static boolean hasKeys(Scenario test) {
    return test.operation() == Operation.PUT
        && test.data().keySizeBytes() == KEY_DIGITS
        && test.data().keySpace() == KEY_SPACE;
  }

  /** Whether this is the last row of its database, and has the audit's keys. */
  public static boolean is(BenchResult result, Scenario test) {
    return result.kind() == ResultKind.DISTURBANCE
        && hasKeys(test)
        && result.scenarios().stream()
            .map(ScenarioResult::scenario)
            .filter(other -> other.stored().equals(test.stored()))
            .reduce((earlier, later) -> later)
            .filter(test::equals)
            .isPresent();
  }
}
