package org.etcdbench.report.summary;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.internal.Texts;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.internal.run.CpuTimeMethod;

/** Estimates the effect of cluster size if each member had its own machine. */
final class SeparateMachines {

  private SeparateMachines() {}

  /** Explains the estimates of a summary and those that are withheld; empty if there are none. */
  static Optional<String> estimate(KeyFigures keyFigures, List<KeyFigure> headline) {
    String estimated =
        headline.stream()
            .flatMap(figure -> Stream.ofNullable(figure.source().method()))
            .findFirst()
            .map(SeparateMachines::basis)
            .or(() -> besideHeadline(keyFigures, headline))
            .orElse("");
    return Optional.of(Texts.join(" ", estimated, withheld(keyFigures, headline)))
        .filter(text -> !text.isEmpty());
  }

  private static String basis(CpuTimeMethod method) {
    return switch (method) {
      case ONE_CPU ->
          "The headline compares CPU time per request in extra runs, with all members on one CPU.";
      case IN_TURN ->
          "Members could not be limited, so the headline estimates separate machines from CPU time per request. The table shows what was measured.";
    };
  }

  private static String withheld(KeyFigures keyFigures, List<KeyFigure> headline) {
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
    return operationsByReason.entrySet().stream()
        .map(
            entry ->
                "There is no estimate of "
                    + String.join(" or ", entry.getValue())
                    + " on separate machines, because "
                    + entry.getKey()
                    + ".")
        .collect(Collectors.joining(" "));
  }

  /** Members that share all CPUs on request get a measured headline, and this sentence. */
  private static Optional<String> besideHeadline(KeyFigures keyFigures, List<KeyFigure> headline) {
    boolean oneStep =
        headline.stream().map(one -> one.source().row().value()).distinct().count() == 1;
    List<KeyFigure> estimates =
        headline.stream()
            .flatMap(
                figure ->
                    keyFigures
                        .modeled(figure)
                        .map(one -> one.named(figure.source().operation()))
                        .stream())
            .toList();
    List<String> parts =
        estimates.stream()
            .map(
                figure ->
                    RowWords.uncapitalized(oneStep ? figure.source().operation() : figure.name())
                        + " "
                        + Units.change(figure.estimate())
                        + figure.interval95().map(SeparateMachines::range).orElse(""))
            .toList();
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Estimated change on separate machines, from CPU time per request: "
                + String.join("; ", parts)
                + ".");
  }

  private static String range(Interval interval) {
    return " (" + Units.change(interval.low()) + " to " + Units.change(interval.high()) + ")";
  }
}
