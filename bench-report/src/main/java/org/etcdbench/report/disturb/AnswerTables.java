package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.summary.DisturbedEvent;

/** The figures behind the answer of a script that adds members or starts a lagging watch. */
final class AnswerTables {
  private static final String NONE = "-";

  private AnswerTables() {}

  /** Empty for other scripts. */
  static List<Block> of(DisturbAnswer answer) {
    List<Block> tables = new ArrayList<>();
    List<JoinTimes> joins = JoinTimes.of(answer.steps());
    if (joins.stream().anyMatch(join -> join.caughtUpSeconds().isPresent())) {
      tables.add(joins(joins, answer.runs()));
    }
    answer.events().stream()
        .flatMap(event -> WatchCosts.of(event.runs()).stream())
        .map(AnswerTables::watch)
        .forEach(tables::add);
    return tables;
  }

  private static Table joins(List<JoinTimes> joins, int runs) {
    List<Database> databases =
        joins.stream()
            .flatMap(join -> Stream.ofNullable(join.step().database()))
            .distinct()
            .toList();
    List<List<String>> lines = new ArrayList<>();
    for (JoinTimes join : joins) {
      String label =
          Optional.ofNullable(join.step().database())
              .filter(own -> databases.size() > 1)
              .map(own -> own.labelAmong(databases) + ": ")
              .orElse("");
      lines.add(
          List.of(
              label + join.member(),
              seconds(join.snapshotSeconds()),
              seconds(join.respondedSeconds()),
              (join.upperBound() ? "<= " : "") + seconds(join.caughtUpSeconds())));
    }
    return Table.of(
        "",
        "",
        List.of(
            runs > 1 ? "new member, slowest run" : "new member",
            "snapshot received",
            "first response",
            "caught up"),
        1,
        lines);
  }

  private static String seconds(Optional<Double> time) {
    return time.map(seconds -> Units.fixed(seconds, 1) + " s").orElse(NONE);
  }

  private static Table watch(WatchCosts costs) {
    List<List<String>> lines =
        Stream.of(WatchFigure.values())
            .filter(figure -> figure != WatchFigure.CATCH_UP_SECONDS)
            .map(
                figure ->
                    List.of(
                        figure.label(),
                        median(figure, costs.before(figure)),
                        median(figure, costs.during(figure))))
            .toList();
    return Table.of("", "", List.of(costs.event(), "before", "during"), 1, lines);
  }

  private static String median(WatchFigure figure, double[] values) {
    return DisturbedEvent.Range.of(DoubleStream.of(values))
        .map(range -> figure.text(range.median()))
        .orElse(NONE);
  }
}
