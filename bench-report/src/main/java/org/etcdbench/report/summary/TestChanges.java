package org.etcdbench.report.summary;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.Texts;

/**
 * The change of every valid test of a result from a baseline size to each other size. A change that
 * the result's headline has is the same here, so it can be an estimate.
 */
public final class TestChanges {
  private final MachineEffects effects;
  private final Differences differences;
  private final RowWords words;
  private final Map<Scenario, KeyFigure> figures = new LinkedHashMap<>();
  private final List<KeyFigure> headline;

  /** Takes a comparison of the result by size. */
  TestChanges(BenchResult result, Comparison bySize) {
    List<BenchResult> completed = List.of(CompletedRuns.of(result));
    Comparison comparison = CompletedRuns.of(bySize, List.of(result));
    this.effects = new MachineEffects(completed, comparison);
    this.differences = Differences.of(comparison);
    this.words = RowWords.of(result.scenarios(), Set.of(ScenarioKey.MEMBERS));
    KeyFigures keyFigures = new KeyFigures(completed, comparison);
    this.headline = ratios(keyFigures.all(), keyFigures);
    Stream.concat(ratios(keyFigures.ofEveryTest(), keyFigures).stream(), headline.stream())
        .forEach(figure -> figures.put(figure.source().row().result().scenario(), figure));
  }

  /** The changes from the result's smallest size. */
  public static List<TestChange> of(BenchResult result) {
    return new TestChanges(result, Comparison.by(ScenarioKey.MEMBERS, result)).all();
  }

  private static List<KeyFigure> ratios(List<KeyFigure> figures, KeyFigures source) {
    return figures.stream()
        .filter(figure -> figure.source().base() != null)
        .map(source::orEstimate)
        .toList();
  }

  /** In the order of the result's tests. */
  List<TestChange> all() {
    return figures.values().stream().map(this::change).toList();
  }

  /** The change up to the size of this test; empty if it is not known in that metric. */
  Optional<TestChange> of(Scenario test, Metric metric) {
    return Optional.ofNullable(figures.get(test))
        .flatMap(
            figure ->
                change(figure)
                    .in(metric)
                    // the pauses of a quota would be most of any latency
                    .or(
                        () ->
                            measured(figure, metric)
                                .filter(any -> !MachineEffects.throttled(figure.source().row()))));
  }

  private TestChange change(KeyFigure figure) {
    ScenarioResult row = figure.source().row().result();
    // the interval of an estimate depends on the other figures that it is reported with
    boolean inHeadline = figure.source().modeled() && headline.contains(figure);
    HeadlineChange change =
        new HeadlineChanges(effects, differences, inHeadline ? headline : List.of(figure))
            .of(figure, name(row), words.loadAlone(row));
    // a headline withholds the interval of members that queued for CPUs, but it is still a bound
    return change.decision() == Change.Kind.UNKNOWN
        ? measured(figure, change.metric()).orElseGet(() -> of(figure, change))
        : of(figure, change);
  }

  private Optional<TestChange> measured(KeyFigure figure, Metric metric) {
    Comparison.Row row = figure.source().row();
    return differences
        .of(row, metric)
        .map(Change::of)
        .filter(change -> change.kind() != Change.Kind.UNKNOWN)
        .map(change -> new MeasuredChange(base(figure), row, metric, change))
        .map(change -> of(figure, change.named(name(row.result()), words.loadAlone(row.result()))));
  }

  private TestChange of(KeyFigure figure, HeadlineChange change) {
    boolean sharedCpus =
        change.basis() == HeadlineChange.Basis.MEASURED
            && effects.marks(figure.source()).contains(Mark.SHARED_CPUS);
    return new TestChange(
        change, base(figure).result(), figure.source().row().result(), sharedCpus);
  }

  private static Comparison.Row base(KeyFigure figure) {
    return Objects.requireNonNull(figure.source().base());
  }

  private String name(ScenarioResult row) {
    return RowWords.capitalized(Texts.join(", ", words.subject(row), words.details(row)));
  }
}
