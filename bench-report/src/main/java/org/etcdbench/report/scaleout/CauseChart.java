package org.etcdbench.report.scaleout;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.SplitBar;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.TextBars;

/** Draws each predicted mean latency as the current one, plus what each cause adds. */
final class CauseChart {
  /** A smaller part would be printed as 0.0 ms. */
  private static final double MIN_PART_MS = 0.05;

  private record Bar(
      String label, String load, double currentMs, double ms, Forecast.Causes causes) {}

  private CauseChart() {}

  /**
   * Empty unless an outcome is slower and has known causes. The {@code id} must be unique on the
   * page.
   */
  static Optional<Block> of(Forecast.Test test, String id) {
    boolean overAll = test.sizes().stream().anyMatch(size -> size.clients().isPresent());
    List<Bar> bars =
        test.sizes().stream()
            .flatMap(size -> (overAll ? overAll(size) : toLeader(test, size)).stream())
            .toList();
    if (bars.stream().allMatch(bar -> bar.ms() <= bar.currentMs())) {
      return Optional.empty();
    }
    List<SplitBar.Row> rows =
        new ArrayList<>(
            List.of(row(test.row().voters() + ", now", bars.get(0).currentMs(), List.of())));
    bars.forEach(bar -> rows.add(row(bar.label(), bar.ms(), added(bar.causes()))));
    String title =
        "Mean latency of writes "
            + (overAll ? "over all members" : "to the leader")
            + " ("
            + bars.get(0).load()
            + ")";
    SplitBar chart = new SplitBar(title + ", by members and cause", Unit.MS, rows, null);
    Block text =
        TextBars.of(title + " in ms, by members", rows.stream().map(CauseChart::text).toList());
    return Optional.of(
        new Block.Graphic(
            () -> List.of(new Block.Plots(List.of(Figure.of(chart, id)))), List.of(text)));
  }

  private static Optional<Bar> overAll(Forecast.Size size) {
    return size.clients()
        .map(
            all ->
                new Bar(
                    ForecastTables.predictedLabel(size),
                    ForecastHeadline.load(all),
                    all.writes().currentMs(),
                    all.writes().predictedMs().value(),
                    all.causes()));
  }

  private static Optional<Bar> toLeader(Forecast.Test test, Forecast.Size size) {
    return size.latencyMs()
        .flatMap(
            ms ->
                size.causes()
                    .map(
                        causes ->
                            new Bar(
                                ForecastTables.predictedLabel(size),
                                test.load(),
                                test.measuredMs(),
                                ms.value(),
                                causes)));
  }

  private static List<SplitBar.Part> added(Forecast.Causes causes) {
    return List.of(
        part("member count", causes.memberCountMs()),
        part("disks", causes.disksMs()),
        part("network", causes.networkMs()));
  }

  private static SplitBar.Part part(String name, double ms) {
    return new SplitBar.Part(name, ms < MIN_PART_MS ? 0 : ms);
  }

  /** A bar has no negative parts, so causes that save time shorten the first ones. */
  private static SplitBar.Row row(String label, double totalMs, List<SplitBar.Part> added) {
    List<SplitBar.Part> parts = new ArrayList<>();
    double restMs = totalMs;
    for (SplitBar.Part part : Lists.reverse(added)) {
      double ms = Math.min(restMs, part.value());
      parts.add(new SplitBar.Part(part.name(), ms));
      restMs -= ms;
    }
    parts.add(new SplitBar.Part("as now", restMs));
    return new SplitBar.Row(label, Lists.reverse(parts));
  }

  private static TextBars.Bar text(SplitBar.Row row) {
    double totalMs = row.parts().stream().mapToDouble(SplitBar.Part::value).sum();
    String causes =
        row.parts().stream()
            .skip(1)
            .filter(part -> part.value() > 0)
            .map(part -> part.name() + " " + Units.signed(part.value(), 1))
            .collect(Collectors.joining(", "));
    return new TextBars.Bar(
        row.label(), totalMs, Units.ms(totalMs) + (causes.isEmpty() ? "" : " (" + causes + ")"));
  }
}
