package org.etcdbench.report.summary;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Explains why a headline lacks an estimate for separate machines. */
final class SeparateMachines {

  private SeparateMachines() {}

  /** How to read a headline that has no estimate at all for lack of CPU time; otherwise empty. */
  static String onlyMeasured(KeyFigures keyFigures, List<KeyFigure> headline) {
    return !headline.isEmpty() && headline.stream().allMatch(keyFigures::lacksCpuTime)
        ? "All members shared this machine, which favors the smaller cluster, so more members should cost less on separate machines. An estimate needs the members' CPU time, which is unknown."
        : "";
  }

  /** A sentence for each reason; empty if no estimate is withheld, or the headline explains it. */
  static Optional<String> withheld(KeyFigures keyFigures, List<KeyFigure> headline) {
    if (!onlyMeasured(keyFigures, headline).isEmpty()) {
      return Optional.empty();
    }
    Map<String, Set<String>> operationsByReason = new LinkedHashMap<>();
    for (KeyFigure figure : headline) {
      keyFigures
          .withheld(figure)
          .ifPresent(
              reason ->
                  operationsByReason
                      .computeIfAbsent(reason, key -> new LinkedHashSet<>())
                      .add(
                          figure.source().row().result().scenario().writes() ? "writes" : "reads"));
    }
    String text =
        operationsByReason.entrySet().stream()
            .map(
                entry ->
                    "There is no estimate of "
                        + String.join(" or ", entry.getValue())
                        + " on separate machines, because "
                        + entry.getKey()
                        + ".")
            .collect(Collectors.joining(" "));
    return Optional.of(text).filter(any -> !text.isEmpty());
  }
}
