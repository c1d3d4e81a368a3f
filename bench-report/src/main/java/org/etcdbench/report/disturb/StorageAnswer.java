package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.RequiredQuota;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSize;
import org.etcdbench.report.summary.StorageTargets;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.util.Results;

/**
 * A cluster's resource use and client latency at each database size.
 *
 * @param sentences the most important first; at least one
 * @param sizes in ascending order
 * @param caveats sentences on the limitations of the figures
 */
public record StorageAnswer(
    String title,
    DisturbAnswer.Standing standing,
    List<String> sentences,
    List<StorageSize> sizes,
    List<String> caveats) {
  public StorageAnswer {
    sentences = List.copyOf(sentences);
    sizes = List.copyOf(sizes);
    caveats = List.copyOf(caveats);
  }

  /** Summarizes a result; empty unless it is a storage result. */
  public static Optional<StorageAnswer> of(BenchResult result) {
    return StorageSize.of(result).map(sizes -> of(result, sizes));
  }

  private static StorageAnswer of(BenchResult result, List<StorageSize> sizes) {
    DisturbAnswer events = DisturbAnswer.of(result);
    List<String> sentences = new ArrayList<>(problems(result, events));
    sentences.addAll(targets(result));
    if (!sizes.isEmpty()) {
      StorageSize largest = sizes.get(sizes.size() - 1);
      sentences.add(largest(largest));
      RequiredQuota.sentence(largest.database().sizeBytes()).ifPresent(sentences::add);
    }
    if (sentences.isEmpty()) {
      sentences.add("The run stopped before the first event.");
    }
    return new StorageAnswer(
        DisturbAnswer.title(result, " by database size"),
        // noise only prevents attributing effects to events, which storage figures do not do
        events.standing() == DisturbAnswer.Standing.NOISY
            ? DisturbAnswer.Standing.RESULT
            : events.standing(),
        sentences,
        sizes,
        caveats(result, sizes));
  }

  /** The largest number of runs at any size. */
  public int runs() {
    return runs(sizes);
  }

  private static int runs(List<StorageSize> sizes) {
    return sizes.stream().mapToInt(size -> size.runs().size()).max().orElse(0);
  }

  /** The figures that were measured for at least one size. */
  public List<StorageFigure> figures() {
    return Stream.of(StorageFigure.values())
        .filter(figure -> sizes.stream().anyMatch(size -> size.range(figure).isPresent()))
        .toList();
  }

  /** The reasons why the result is incomplete or invalid, if any. */
  static List<String> problems(BenchResult result, DisturbAnswer events) {
    List<String> problems = new ArrayList<>();
    DisturbAnswer.loss(result).ifPresent(problems::add);
    if (result.status() != BenchResult.Status.COMPLETE) {
      problems.add("The run stopped before all sizes were measured.");
    }
    events.steps().stream()
        .flatMap(step -> step.failed().stream().map(why -> step.event() + " failed: " + why + "."))
        .distinct()
        .forEach(problems::add);
    if (!result.valid()) {
      problems.addAll(DisturbAnswer.findings(result));
    }
    return problems;
  }

  /** The largest size that meets all targets, and why the others do not. */
  static List<String> targets(BenchResult result) {
    List<StorageSize> sizes = StorageSize.of(result).orElseThrow();
    List<Objective> objectives = Targets.of(result).objectives();
    if (objectives.isEmpty() || sizes.isEmpty()) {
      return List.of();
    }
    String names =
        objectives.stream()
            .map(objective -> objective.slo().text())
            .collect(Collectors.joining(" and "));
    String largest = "No measured size is shown to meet ";
    for (int i = 0; i < sizes.size(); i++) {
      if (meetsAll(objectives, i)) {
        largest = Units.spaced(sizes.get(i).label()) + " is the largest measured size that meets ";
      }
    }
    List<String> sentences = new ArrayList<>(List.of(largest + names + "."));
    for (Objective objective : objectives) {
      String name = objectives.size() == 1 ? "it" : objective.slo().text();
      for (Objective.Outcome outcome : objective.outcomes()) {
        if (outcome.verdict() == Objective.Verdict.MISSED) {
          sentences.add(
              Units.spaced(outcome.value())
                  + " misses "
                  + name
                  + ": "
                  + DisturbAnswer.amount(objective.slo(), outcome.worst())
                  + " for "
                  + outcome.test()
                  + ".");
        } else if (outcome.verdict() == Objective.Verdict.UNKNOWN) {
          sentences.add(
              Units.spaced(outcome.value())
                  + " has too few successful or valid measurements to check "
                  + name
                  + ".");
        }
      }
    }
    return sentences;
  }

  private static boolean meetsAll(List<Objective> objectives, int sizeIndex) {
    return objectives.stream()
        .allMatch(one -> one.outcomes().get(sizeIndex).verdict() == Objective.Verdict.MET);
  }

  private static String largest(StorageSize size) {
    List<String> costs = new ArrayList<>();
    size.text(StorageFigure.RESIDENT)
        .ifPresent(memory -> costs.add("a member uses up to " + memory + " of memory"));
    size.text(StorageFigure.BLOCKED_TIME)
        .ifPresent(time -> costs.add("a defragmentation blocks a member for " + time));
    size.text(StorageFigure.COMPACTION_P99)
        .ifPresent(p99 -> costs.add("p99 is " + p99 + " during compaction"));
    if (costs.size() > 1) {
      costs.set(costs.size() - 1, "and " + costs.get(costs.size() - 1));
    }
    return costs.isEmpty()
        ? "The largest measured size is " + Units.spaced(size.label()) + "."
        : "With " + Units.spaced(size.label()) + ", " + String.join(", ", costs) + ".";
  }

  private static List<String> caveats(BenchResult result, List<StorageSize> sizes) {
    List<String> caveats = new ArrayList<>(DisturbAnswer.warnings(result));
    long failed =
        sizes.stream()
            .flatMap(size -> size.runs().stream())
            .flatMap(run -> run.phases().stream())
            .filter(phase -> StorageTargets.appliesTo(phase.kind()))
            .flatMap(phase -> phase.requests().stream())
            .mapToLong(StorageRun.Requests::failed)
            .sum();
    if (failed > 0) {
      caveats.add(
          Units.count(failed, "request")
              + " failed while all members were running; latencies cover only successes.");
    }
    if (sizes.stream()
        .anyMatch(
            size ->
                size.range(StorageFigure.COMPACTION_TIME).isPresent()
                    && size.range(StorageFigure.COMPACTION_P99).isEmpty())) {
      caveats.add(
          "A compaction was too short for a p99, which needs 1,000 requests; raise -p rate to measure it.");
    }
    if (runs(sizes) > 0) {
      caveats.add(
          runs(sizes) == 1
              ? "Each size ran once; --runs 5 shows how much the figures vary."
              : "Figures are medians of " + runs(sizes) + " runs; --full has their ranges.");
    }
    if (Results.verdictHas(result, Finding.Code.SHARED_HOST)) {
      caveats.add(
          "Members and the load shared one machine; to measure your own machines, use --hosts.");
    }
    return caveats;
  }
}
