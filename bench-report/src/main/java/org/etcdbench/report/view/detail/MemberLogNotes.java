package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.MemberEvents;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.doc.Block;

/** Describes the log events that can explain a slowdown: the count and worst case of each kind. */
final class MemberLogNotes {
  private final List<ScenarioResult> rows;
  private final RowLabels labels;

  private record Logged(int run, String member, LogEvents events) {}

  MemberLogNotes(BenchResult result) {
    this.rows = result.scenarios();
    this.labels = RowLabels.of(rows, Set.of());
  }

  /** One item per test and kind of event. The page also lists each run and member. */
  List<Block> blocks() {
    List<String> merged = new ArrayList<>();
    List<String> individual = new ArrayList<>();
    for (ScenarioResult row : rows) {
      Map<LogEvents.Kind, List<Logged>> byKind = new EnumMap<>(LogEvents.Kind.class);
      Set<String> failures = new LinkedHashSet<>();
      for (RunResult run : row.runs()) {
        for (MemberEvents member : run.observations().map(Observations::logs).orElse(List.of())) {
          for (LogEvents events : member.events()) {
            Logged logged = new Logged(run.run(), member.member(), events);
            byKind.computeIfAbsent(events.kind(), kind -> new ArrayList<>()).add(logged);
            individual.add(describe(row, List.of(logged)));
          }
          if (member.failure() != null) {
            failures.add(
                labels.of(row)
                    + ": "
                    + member.member()
                    + ": the log could not be read: "
                    + member.failure());
          }
        }
      }
      byKind.values().forEach(logged -> merged.add(describe(row, logged)));
      merged.addAll(failures);
    }
    List<Block> blocks = new ArrayList<>(CheckSection.items(merged));
    if (!merged.containsAll(individual)) {
      Block all = new Block.Folded("By run and member", CheckSection.items(individual));
      blocks.add(new Block.Graphic(() -> List.of(all), List.of()));
    }
    return blocks;
  }

  private String describe(ScenarioResult row, List<Logged> logged) {
    LogEvents.Sample longest =
        logged.stream()
            .map(one -> one.events().longest())
            .max(
                Comparator.comparingLong(sample -> Objects.requireNonNullElse(sample.tookNs(), 0L)))
            .orElseThrow();
    long count = logged.stream().mapToLong(one -> one.events().count()).sum();
    LogEvents total = new LogEvents(logged.get(0).events().kind(), count, List.of(longest));
    long runs = logged.stream().map(Logged::run).distinct().count();
    String when = runs == 1 ? "run " + logged.get(0).run() : runs + " runs";
    String members =
        logged.stream().map(Logged::member).distinct().sorted().collect(Collectors.joining(", "));
    return labels.of(row) + ", " + when + ": " + members + ": " + total.describe();
  }
}
