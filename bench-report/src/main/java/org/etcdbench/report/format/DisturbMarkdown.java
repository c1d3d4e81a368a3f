package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.StorageTables;
import org.etcdbench.report.table.DisturbCells;
import org.etcdbench.report.table.DisturbRows;
import org.etcdbench.report.table.PlainTable;
import org.etcdbench.report.text.Markdown;
import org.etcdbench.report.text.MarkdownTable;

/** What a disturbance of a cluster came to, as GitHub's Markdown. */
final class DisturbMarkdown {
  private DisturbMarkdown() {}

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  static void write(DisturbAnswer answer, Appendable out) throws IOException {
    out.append("## " + Markdown.escape(answer.title()) + "\n\n");
    out.append("**" + answer.standing() + ".** ");
    out.append(Markdown.escape(String.join(" ", answer.sentences())) + "\n\n");
    DisturbRows rows = new DisturbRows(answer.runs());
    table(
            rows.headers(),
            rows.eventColumn() + 1,
            answer.events().stream().flatMap(event -> rows.lines(event).stream()).toList())
        .write(out);
    out.append(
        rows.legend(answer.events())
            .map(legend -> "\n" + Markdown.escape(legend) + "\n")
            .orElse(""));
    out.append("\n### All measurements\n\n");
    table(DisturbCells.HEADERS, DisturbCells.FIRST_FIGURE, DisturbCells.lines(answer)).write(out);
    out.append('\n').append(Markdown.escape(DisturbCells.LEGEND)).append(".\n");
    List<String> seen = DisturbCells.seen(answer);
    if (!seen.isEmpty()) {
      out.append('\n')
          .append(
              Markdown.details(
                  "Observed member changes",
                  Markdown.preformatted(String.join("\n", seen) + "\n")));
    }
    out.append('\n');
  }

  /**
   * Writes the figures by database size.
   *
   * @throws IOException if {@code out} does
   */
  static void write(StorageAnswer answer, Appendable out) throws IOException {
    out.append("## " + Markdown.escape(answer.title()) + "\n\n**" + answer.standing() + ".** ");
    out.append(Markdown.escape(String.join(" ", answer.sentences())) + "\n\n");
    for (PlainTable one : StorageTables.all(answer)) {
      out.append("### " + one.title() + "\n\n");
      table(one.headings(), one.textColumns(), one.rows()).write(out);
      out.append("\n" + Markdown.escape(one.note()) + "\n\n");
    }
    out.append(Markdown.escape(String.join(" ", answer.caveats())) + "\n\n");
  }

  private static MarkdownTable table(
      List<String> headers, int firstFigure, List<List<String>> lines) {
    MarkdownTable table =
        new MarkdownTable(
            IntStream.range(0, headers.size())
                .mapToObj(
                    i ->
                        i < firstFigure
                            ? MarkdownTable.Column.text(headers.get(i))
                            : MarkdownTable.Column.figures(headers.get(i)))
                .toList());
    lines.forEach(table::add);
    return table;
  }
}
