package org.etcdbench.jmh.paired;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;

/** Formats the results of the paired benchmark. */
final class PairedTable {
  private static final List<String> BASES = List.of("h2load", "go");

  private final Samples samples;
  private final List<String> clients;
  private final List<String> bases;

  /** Creates a table with rows in the order of {@code clients}. */
  PairedTable(Samples samples, List<String> clients) {
    this.samples = samples;
    this.clients = List.copyOf(clients);
    this.bases = BASES.stream().filter(clients::contains).toList();
  }

  Grid grid(List<Cell> cells) {
    List<List<String>> rows = new ArrayList<>();
    for (Cell cell : cells) {
      for (String client : clients) {
        rows.add(row(cell, client));
      }
    }
    return new Grid(2, head(), rows);
  }

  /** The first client's ratios to h2load, with confidence intervals. */
  Grid intervals(List<Cell> cells) {
    return new Grid(
        1,
        List.of(clients.get(0) + " / h2load (95%)", "rounds", "qps", "client CPU", "members CPU"),
        cells.stream()
            .map(
                cell ->
                    List.of(
                        cell.label(),
                        Integer.toString(samples.of(cell, clients.get(0)).size()),
                        interval(cell, Sample::okPerSec),
                        interval(cell, Sample::clientCpuNs),
                        interval(cell, Sample::serverCpuNs)))
            .toList());
  }

  private String interval(Cell cell, ToDoubleFunction<Sample> value) {
    if (samples.of(cell, clients.get(0)).size() < LogEstimate.MIN_RUNS) {
      return "-";
    }
    RatioEstimate ratio = samples.toH2load(cell, clients.get(0), value);
    Interval sure = ratio.interval95().orElseThrow();
    return String.format(
        Locale.ROOT, "%.2f (%.2f to %.2f)", ratio.ratio(), sure.low(), sure.high());
  }

  private List<String> head() {
    List<String> head = new ArrayList<>(List.of("cell", "client"));
    for (String value : List.of("qps", "client CPU us", "mean ms")) {
      head.add(value);
      bases.forEach(base -> head.add("/" + base));
    }
    head.add("members CPU us");
    head.add("failed");
    return head;
  }

  private List<String> row(Cell cell, String client) {
    List<String> row = new ArrayList<>(List.of(cell.label(), client));
    add(row, cell, client, "%.0f", 1, Sample::okPerSec);
    add(row, cell, client, "%.1f", 1e-3, Sample::clientCpuNs);
    add(row, cell, client, "%.3f", 1e-6, Sample::meanNs);
    row.add(format("%.1f", 1e-3 * samples.median(cell, client, Sample::serverCpuNs)));
    row.add(Long.toString(samples.failed(cell, client)));
    return row;
  }

  private void add(
      List<String> row,
      Cell cell,
      String client,
      String form,
      double unit,
      ToDoubleFunction<Sample> value) {
    row.add(format(form, unit * samples.median(cell, client, value)));
    for (String base : bases) {
      row.add(format("%.2f", samples.medianRatio(cell, client, base, value)));
    }
  }

  private static String format(String form, double value) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, form, value);
  }
}
