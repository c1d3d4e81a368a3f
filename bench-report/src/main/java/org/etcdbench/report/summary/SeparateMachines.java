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

  /** A sentence for each reason; empty if no estimate is withheld. */
  static Optional<String> withheld(KeyFigures keyFigures, List<KeyFigure> headline) {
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
