package org.etcdbench.core.result.derived;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.Outcome;

/** Adds up the requests of several periods. */
public final class OutcomeSums {
  private OutcomeSums() {}

  /** Returns one entry for each outcome that occurs, in the order of {@link Outcome}. */
  public static List<OutcomeResult> of(Stream<OutcomeResult> periods) {
    Map<Outcome, List<OutcomeResult>> byOutcome =
        periods.collect(
            Collectors.groupingBy(OutcomeResult::outcome, TreeMap::new, Collectors.toList()));
    return byOutcome.values().stream().map(OutcomeSums::sum).toList();
  }

  private static OutcomeResult sum(List<OutcomeResult> parts) {
    return new OutcomeResult(
        parts.get(0).outcome(),
        Latency.merge(parts.stream().map(OutcomeResult::response).toList()),
        Latency.merge(parts.stream().map(OutcomeResult::service).toList()),
        Latency.merge(parts.stream().flatMap(part -> part.recordedStartDelay().stream()).toList()));
  }
}
