package org.etcdbench.report.view.detail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.store.ResultStore;

/**
 * The time series of a page, which is read twice instead of being held. The first reading finds the
 * length of each run, which decides how many seconds a chart's point covers. The second one fills
 * the charts and tables, which therefore take every second into account.
 */
public final class PageSeries {
  public static final PageSeries NONE = new PageSeries(action -> {}, Map.of());

  private final Source source;
  private final Map<RunId, RunOutline> runs;

  private PageSeries(Source source, Map<RunId, RunOutline> runs) {
    this.source = source;
    this.runs = runs;
  }

  /** Entries that can be read several times. */
  public interface Source {
    void read(Consumer<SeriesEntry> action) throws IOException;
  }

  /** Receives a scenario's points. Those of one source in one run come in chronological order. */
  interface Sink {
    void add(Timeline.Part part, SeriesPoint point);
  }

  private record RunId(String scenario, int run) {
    static RunId of(SeriesEntry entry) {
      return new RunId(entry.scenario(), entry.run());
    }
  }

  /**
   * Checks and outlines a stored series.
   *
   * @param path a result's directory, or its {@code run.json} under any name
   */
  public static PageSeries open(Path path) throws IOException {
    return scan(action -> ResultStore.readSeries(path, action));
  }

  /** Reads the source to its end, so that a malformed one fails before any output. */
  public static PageSeries scan(Source source) throws IOException {
    Map<RunId, RunOutline> runs = outline(source);
    Set<RunId> unordered =
        runs.entrySet().stream()
            .filter(run -> !run.getValue().chronological())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    if (unordered.isEmpty()) {
      return new PageSeries(source, runs);
    }
    Source sorted = sorted(source, unordered);
    return new PageSeries(sorted, outline(sorted));
  }

  private static Map<RunId, RunOutline> outline(Source source) throws IOException {
    Map<RunId, RunOutline> runs = new HashMap<>();
    source.read(
        entry ->
            runs.computeIfAbsent(RunId.of(entry), run -> new RunOutline(run.run()))
                .add(entry.point()));
    return runs;
  }

  /** Holds and sorts only the given runs, whose lines an edit or a clock step has reordered. */
  private static Source sorted(Source source, Set<RunId> unordered) {
    return action -> {
      List<SeriesEntry> held = new ArrayList<>();
      source.read(
          entry -> {
            if (unordered.contains(RunId.of(entry))) {
              held.add(entry);
            } else {
              action.accept(entry);
            }
          });
      held.sort(Comparator.comparing(entry -> entry.point().at()));
      held.forEach(action);
    };
  }

  boolean isEmpty() {
    return runs.isEmpty();
  }

  /** A scenario's timeline, which is empty if the load was not observed. */
  Timeline timeline(String scenario) {
    List<Timeline.Part> parts = new ArrayList<>();
    runs.entrySet().stream()
        .filter(run -> run.getKey().scenario().equals(scenario))
        .sorted(Comparator.comparingInt(run -> run.getKey().run()))
        .forEachOrdered(run -> run.getValue().part(Timeline.after(parts)).ifPresent(parts::add));
    return new Timeline(parts);
  }

  /**
   * Passes the points of each scenario's timeline to its sink.
   *
   * @param sinks by scenario ID
   */
  void replay(Map<String, ? extends Sink> sinks) throws IOException {
    Map<RunId, Consumer<SeriesPoint>> targets = new HashMap<>();
    sinks.forEach(
        (scenario, sink) -> {
          for (Timeline.Part part : timeline(scenario).parts()) {
            Remainders remainders = new Remainders();
            targets.put(
                new RunId(scenario, part.run()),
                point -> {
                  if (remainders.isWhole(point)) {
                    sink.add(part, point);
                  }
                });
          }
        });
    source.read(entry -> targets.getOrDefault(RunId.of(entry), point -> {}).accept(entry.point()));
  }
}
