package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.etcdbench.core.result.Finding.Code;

/** The findings that unrelated load on the machine can cause, and that tests tolerate. */
public final class BusyMachine {
  private static final Set<Code> TOLERATED =
      Set.of(
          Code.GENERATOR_LIMITED,
          Code.LEADER_CHANGED,
          Code.LITTLES_LAW,
          Code.MEMBER_SILENT,
          Code.NOT_STEADY,
          Code.OVERLOADED);

  private BusyMachine() {}

  /** Asserts that a row is valid, apart from findings that a busy machine can cause. */
  public static void isTheOnlyExcuseOf(ScenarioResult row) {
    assertThat(row.verdict().findings())
        .filteredOn(Finding::invalidates)
        .extracting(Finding::code)
        .isSubsetOf(TOLERATED);
  }
}
