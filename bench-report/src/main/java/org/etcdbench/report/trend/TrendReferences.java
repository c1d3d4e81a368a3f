package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** Names the builds that the pairs of a trend had as their reference. */
final class TrendReferences {
  private TrendReferences() {}

  /** The current reference of each test bed with pairs. */
  static List<Block.Fact> current(Trend trend) {
    List<Block.Fact> facts = new ArrayList<>();
    for (TrendSeries series : longestOfEachBed(trend)) {
      facts.add(new Block.Fact("Reference", describe(series)));
    }
    return facts.stream().distinct().toList();
  }

  private static String describe(TrendSeries series) {
    List<Integer> counted = series.countedPoints();
    int first = counted.get(0);
    int last = counted.get(counted.size() - 1);
    int latest = series.points().size() - 1;
    int between = last - first + 1 - counted.size();
    String moved =
        first == 0
            ? ""
            : " since "
                + TrendHistory.day(series.points().get(first).startedAt())
                + "; earlier changes do not count";
    return Texts.join(
        " ",
        label(series, last) + moved + ". Each figure is the build's difference from it.",
        between == 0
            ? ""
            : "Not counted: " + Units.count(between, "pair") + " with another reference.",
        last == latest
            ? ""
            : "The latest pair has "
                + label(series, latest)
                + " instead; a second pair with it accepts the regression.");
  }

  /** A table of the changes of the reference, newest first; nothing if there were none. */
  static List<Block> changes(Trend trend) {
    List<List<String>> rows = new ArrayList<>();
    for (TrendSeries series : longestOfEachBed(trend)) {
      for (int index : series.referenceChanges()) {
        rows.add(
            0,
            List.of(
                series.points().get(index).resultId(),
                label(series, index - 1),
                label(series, index)));
      }
    }
    String note =
        "A new reference does not count as a change of the build. Only ratios to the same reference are compared.";
    return rows.isEmpty()
        ? List.of()
        : List.of(
            Table.of(
                "Changes of the reference", note, List.of("result", "before", "after"), 3, rows));
  }

  /** Other series may lack the points of invalid tests. */
  private static List<TrendSeries> longestOfEachBed(Trend trend) {
    List<TrendSeries> paired =
        trend.series().stream()
            .filter(one -> one.paired() && one.current() && !one.points().isEmpty())
            .toList();
    Comparator<TrendSeries> byLength = Comparator.comparingInt(one -> one.points().size());
    return Groups.by(paired, TrendSeries::bed).values().stream()
        .map(ofBed -> Collections.max(ofBed, byLength))
        .toList();
  }

  private static String label(TrendSeries series, int index) {
    TrendPoint point = series.points().get(index);
    return point.pair().orElseThrow().reference().label();
  }
}
