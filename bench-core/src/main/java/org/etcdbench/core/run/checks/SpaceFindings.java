package org.etcdbench.core.run.checks;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;

/** Detects a full database from request errors. */
public final class SpaceFindings {
  /** The error text of every etcd version since 3.0. */
  private static final String FULL = "mvcc: database space exceeded";

  private SpaceFindings() {}

  /** Reports how many requests failed because the database was full, if any. */
  public static Optional<Finding> of(List<IterationResult> iterations) {
    long refused =
        iterations.stream()
            .flatMap(iteration -> iteration.errorTexts().entrySet().stream())
            .filter(text -> text.getKey().contains(FULL))
            .mapToLong(text -> text.getValue())
            .sum();
    return refused == 0
        ? Optional.empty()
        : Optional.of(
            new Finding(Code.NO_SPACE, refused + " requests were refused with '" + FULL + "'"));
  }
}
