package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.OtherWrites;
import org.etcdbench.report.compare.SideNames;

/** Says how much other clients wrote during the results, and whether that differs between them. */
final class OtherTraffic {
  private record Side(String name, OtherWrites writes) {}

  private final List<Side> sides = new ArrayList<>();
  private final int results;

  OtherTraffic(List<BenchResult> results, Comparison comparison) {
    this.results = results.size();
    List<Optional<OtherWrites>> writes = OtherWrites.of(results, comparison);
    for (int i = 0; i < results.size(); i++) {
      String name = name(i, results, comparison);
      writes.get(i).ifPresent(known -> sides.add(new Side(name, known)));
    }
  }

  /** Such as {@code with 5 members}. */
  private static String name(int source, List<BenchResult> results, Comparison comparison) {
    List<String> values =
        ComparedRows.of(comparison)
            .filter(row -> row.source() == source)
            .map(Comparison.Row::value)
            .distinct()
            .toList();
    return values.size() == 1
        ? Title.side(comparison.key(), values.get(0))
        : SideNames.within(SideNames.of(results).get(source));
  }

  boolean differs() {
    return OtherWrites.differ(sides.stream().map(Side::writes).toList());
  }

  /** Empty if the rate is unknown. */
  Optional<String> sentence() {
    if (sides.isEmpty()) {
      return Optional.empty();
    }
    if (results == 1) {
      return Optional.of(sides.get(0).writes().sentence());
    }
    OtherWrites first = sides.get(0).writes();
    boolean steady =
        sides.size() == results && sides.stream().allMatch(side -> side.writes().resembles(first));
    String rates =
        steady
            ? first.amount() + " each time"
            : Words.list(
                sides.stream().map(side -> side.writes().amount() + " " + side.name()).toList());
    return Optional.of(
        differs()
            ? "The traffic differs too, which can cause or hide a change: other clients sent "
                + rates
                + "."
            : "Other clients sent " + rates + ".");
  }
}
