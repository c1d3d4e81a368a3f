package org.etcdbench.report.scaleout;

import static org.etcdbench.core.result.member.QuorumText.number;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.quorum.MeasuredClients;
import org.etcdbench.report.scaleout.Forecast.Range;
import org.etcdbench.report.util.Results;

/** The latencies of all members' clients, with a column for each measured or predicted cluster. */
final class ClientTable {
  private static final String NONE = "-";

  private record Column(Head head, Function<ClientFigure, String> cell, String mean, String p99) {}

  private ClientTable() {}

  /** Whether the table has a test's own figures too, which it does if they are at the same rate. */
  static boolean includesLeader(ScenarioResult row) {
    return row.clients().isEmpty();
  }

  /** Empty if no outcome of the test has a prediction for all clients. */
  static Optional<Table> of(Forecast.Test test) {
    List<Forecast.Clients> all =
        test.sizes().stream().flatMap(size -> size.clients().stream()).toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    List<Column> columns = new ArrayList<>();
    columns.add(
        measured(
            test.row(), "now", figure -> current(PredictedClients.figure(all.get(0), figure))));
    for (Forecast.Size size : test.sizes()) {
      columns.add(predicted(size));
      size.measured()
          .filter(any -> includesLeader(test.row()) && isBesideMeasurement(size, test))
          .ifPresent(row -> columns.add(measured(row, "measured", cells(size))));
    }
    boolean slow = all.stream().anyMatch(clients -> !clients.slowMembers().isEmpty());
    return Optional.of(table(all.get(0), test.row(), slow, columns));
  }

  /** If a size has two outcomes, this accepts the one that was measured, or else the second. */
  private static boolean isBesideMeasurement(Forecast.Size size, Forecast.Test test) {
    return test.sizes().stream()
        .filter(one -> one.members() == size.members())
        .reduce((first, second) -> first.sameCluster().isEmpty() ? second : first)
        .equals(Optional.of(size));
  }

  private static Function<ClientFigure, String> cells(Forecast.Size size) {
    Optional<MeasuredClients> clients = MeasuredAnswer.clients(size);
    return figure -> clients.map(all -> text(all.ms(figure))).orElse(NONE);
  }

  /** The predictions of one test beside its outcome; empty unless all clients can be checked. */
  static Optional<Table> of(List<PredictionCheck> checks) {
    return checks.stream()
        .filter(check -> !check.clientChecks().isEmpty())
        .findFirst()
        .map(
            first -> {
              MeasuredClients clients = first.clients().orElseThrow();
              List<Column> columns = new ArrayList<>();
              checks.forEach(check -> columns.add(predicted(check.predicted())));
              columns.add(measured(first.measured(), "measured", one -> text(clients.ms(one))));
              boolean slow =
                  checks.stream()
                      .flatMap(check -> check.clientChecks().stream())
                      .anyMatch(one -> one.figure().isOfSlowest());
              return table(
                  first.predicted().clients().orElseThrow(), first.measured(), slow, columns);
            });
  }

  private static Table table(
      Forecast.Clients clients, ScenarioResult row, boolean slow, List<Column> columns) {
    List<Table.Line> lines = new ArrayList<>();
    for (ClientFigure figure : ClientFigure.shown(slow)) {
      lines.add(line(figure.label(), columns, column -> column.cell().apply(figure)));
    }
    if (includesLeader(row)) {
      lines.add(line("Writes to the leader", columns, Column::mean));
      lines.add(line("Writes to the leader, p99", columns, Column::p99));
    }
    lines.removeIf(
        line -> line.cells().stream().skip(1).allMatch(cell -> cell.text().equals(NONE)));
    Head first = Head.text("Mean ms at " + ForecastHeadline.load(clients));
    return Table.plain(
        "",
        "",
        Stream.concat(Stream.of(first), columns.stream().map(Column::head)).toList(),
        lines);
  }

  private static Table.Line line(
      String label, List<Column> columns, Function<Column, String> cell) {
    return Table.Line.of(Stream.concat(Stream.of(label), columns.stream().map(cell)).toList());
  }

  private static Column measured(
      ScenarioResult row, String source, Function<ClientFigure, String> cell) {
    boolean usable = Results.hasUsableLatency(row);
    return new Column(
        Head.figures(row.voters() + ", " + source),
        cell,
        !usable || row.verdict().withholds(Slo.Figure.MEAN)
            ? NONE
            : Units.ms(row.ok().meanNs() / Units.NS_PER_MS),
        usable ? ForecastTables.p99(row) : NONE);
  }

  private static Column predicted(Forecast.Size size) {
    return new Column(
        Head.figures(ForecastTables.predictedLabel(size)),
        figure ->
            text(
                size.clients()
                    .map(clients -> PredictedClients.figure(clients, figure).predictedMs())),
        text(size.latencyMs()),
        text(size.p99Ms()));
  }

  private static String current(Forecast.Figure figure) {
    return Units.ms(figure.currentMs()) + (figure.measured() ? "" : " (model)");
  }

  private static String text(OptionalDouble ms) {
    return ms.isPresent() ? Units.ms(ms.getAsDouble()) : NONE;
  }

  static String text(Optional<Range> ms) {
    return ms.map(
            one ->
                number(one.value()) + " (" + number(one.low()) + " to " + number(one.high()) + ")")
        .orElse(NONE);
  }
}
