package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.text.Markdown;
import org.etcdbench.report.text.MarkdownTable;

/** A prediction for people: in a terminal, and as Markdown. */
public record ForecastText(Forecast forecast) {
  private static final int BADGE_WIDTH = 14;
  private static final String BADGE = "PREDICTED";
  private static final List<String> HEADINGS =
      List.of(
          "writes to the leader",
          "members",
          "source",
          "mean ms",
          "interval",
          "writes/s",
          "interval");

  /**
   * Writes it for a terminal.
   *
   * @throws IOException if {@code out} does
   */
  public void write(int width, Appendable out) throws IOException {
    SummaryPage page = new SummaryPage(width, false);
    page.title(title());
    page.blank();
    List<String> answer = answer();
    page.paragraph(forecast.predictsAnything() ? BADGE : "WITHHELD", BADGE_WIDTH, answer.get(0));
    answer.stream().skip(1).forEach(line -> page.paragraph("", BADGE_WIDTH, line));
    page.blank();
    TextGrid grid = new TextGrid(HEADINGS.size(), Set.of(0, 2));
    grid.addCells(Stream.concat(Stream.of("load"), HEADINGS.stream().skip(1)).toList());
    rows().forEach(row -> grid.addCells(row.stream().map(Tint::plain).toList()));
    page.add(grid.lines());
    page.blank();
    remarks().forEach(page::paragraph);
    page.write(out);
  }

  /**
   * Writes it as Markdown.
   *
   * @throws IOException if {@code out} does
   */
  public void writeMarkdown(Appendable out) throws IOException {
    out.append(
        "## "
            + Markdown.escape(title())
            + "\n\n**"
            + (forecast.predictsAnything() ? BADGE : "WITHHELD")
            + ".** "
            + Markdown.escape(String.join(" ", answer()))
            + "\n\n");
    MarkdownTable table =
        new MarkdownTable(
            IntStream.range(0, HEADINGS.size())
                .mapToObj(
                    i ->
                        i == 0 || i == 2
                            ? MarkdownTable.Column.text(HEADINGS.get(i))
                            : MarkdownTable.Column.figures(HEADINGS.get(i)))
                .toList());
    rows().forEach(table::add);
    table.write(out);
    out.append('\n');
    for (String remark : remarks()) {
      out.append("- " + Markdown.escape(remark) + "\n");
    }
  }

  private String title() {
    return "etcd "
        + forecast.etcdVersion()
        + ": prediction for "
        + SlowMembers.list(
            forecast.tests().get(0).sizes().stream()
                .map(size -> Integer.toString(size.members()))
                .toList())
        + " members, from "
        + forecast.members()
        + " measured";
  }

  /** One line for each test that has a prediction. */
  private List<String> answer() {
    List<String> lines = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      boolean concurrent = test.row().clients().orElse(1) > 1;
      List<String> changes =
          test.sizes().stream()
              .flatMap(
                  size ->
                      size.latencyMs().stream()
                          .map(
                              latency ->
                                  Units.change(
                                          concurrent
                                              ? test.measuredMs() / latency.value()
                                              : latency.value() / test.measuredMs())
                                      + " with "
                                      + size.members()))
              .toList();
      if (!changes.isEmpty()) {
        lines.add(
            "Write "
                + (concurrent ? "throughput" : "latency")
                + " ("
                + test.load()
                + "): "
                + String.join(", ", changes)
                + ".");
      }
    }
    return lines.isEmpty() ? List.of("This result does not support a prediction.") : lines;
  }

  private List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      rows.add(
          List.of(
              test.load(),
              Integer.toString(forecast.members()),
              "measured",
              Units.ms(test.measuredMs()),
              "",
              Units.number(test.measuredPerSec()),
              ""));
      for (Forecast.Size size : test.sizes()) {
        rows.add(
            List.of(
                "",
                Integer.toString(size.members()),
                size.latencyMs().isPresent() ? "predicted" : "withheld",
                value(size.latencyMs(), Units::ms),
                interval(size.latencyMs(), Units::ms),
                value(size.perSec(), Units::number),
                interval(size.perSec(), Units::number)));
      }
    }
    return rows;
  }

  private static String value(Optional<Forecast.Range> range, DoubleFunction<String> digits) {
    return range.map(known -> digits.apply(known.value())).orElse("-");
  }

  private static String interval(Optional<Forecast.Range> range, DoubleFunction<String> digits) {
    return range
        .map(known -> digits.apply(known.low()) + " to " + digits.apply(known.high()))
        .orElse("");
  }

  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      test.sizes().stream()
          .flatMap(
              size ->
                  size.withheld().stream()
                      .map(
                          reason ->
                              (size.latencyMs().isPresent() ? "Throughput is not" : "Not")
                                  + " predicted ("
                                  + test.load()
                                  + "): "
                                  + reason))
          .distinct()
          .forEach(remarks::add);
      test.sizes().stream()
          .flatMap(size -> size.limit().stream())
          .filter(limit -> !limit.equals(Forecast.NO_LIMIT))
          .distinct()
          .forEach(
              limit -> remarks.add("Predicted bottleneck (" + test.load() + "): " + limit + "."));
    }
    remarks.addAll(forecast.remarks());
    if (forecast.predictsAnything()) {
      remarks.add(
          "All figures are for writes to the leader. The intervals combine the model's error with the variation between runs.");
    }
    return remarks;
  }
}
