package org.etcdbench.core.driver;

import java.util.OptionalInt;
import java.util.OptionalLong;
import org.etcdbench.core.scenario.Scenario;

/** The choice of event loops, for tests in other packages. */
public final class LoopCounts {

  private LoopCounts() {}

  /** The loops for a test on local members. */
  public static int besideMembers(Scenario test, int cpus, OptionalInt ownCores) {
    return EventLoops.of(test, OptionalLong.empty(), EventLoops.max(cpus, ownCores, true));
  }
}
