package org.etcdbench.core.result;

import java.util.Objects;
import org.etcdbench.core.scenario.Scenario;

/**
 * A run that resuming dropped, with the row to which it belongs.
 *
 * @param onOneCpu whether it was one of the test's extra runs on one CPU
 */
public record DroppedRun(Scenario test, boolean onOneCpu, ReplacedRun replaced) {
  public DroppedRun {
    Objects.requireNonNull(test, "test is null");
    Objects.requireNonNull(replaced, "replaced is null");
  }
}
