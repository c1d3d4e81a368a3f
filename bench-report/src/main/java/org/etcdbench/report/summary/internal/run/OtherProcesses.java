package org.etcdbench.report.summary.internal.run;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;

/** CPU use by processes other than the members and the generator. */
public final class OtherProcesses {
  /** Their use includes kernel work for the test, which reaches 7% on an otherwise idle machine. */
  private static final double LIMIT_PCT = 15;

  private OtherProcesses() {}

  /** Their highest use during these tests, without a final period; empty if it was negligible. */
  public static Optional<String> clause(Stream<ScenarioResult> rows) {
    return rows.flatMap(row -> row.foundCause().stream())
        .flatMap(cause -> Stream.ofNullable(cause.indicators().get(Indicator.OTHERS_BUSY_PCT)))
        .max(Comparator.naturalOrder())
        .filter(pct -> pct > LIMIT_PCT)
        .map(pct -> "Other processes used up to " + Math.round(pct) + "% of the CPU");
  }
}
