package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.table.DisturbCells;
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
    MarkdownTable table =
        new MarkdownTable(
            IntStream.range(0, DisturbCells.HEADERS.size())
                .mapToObj(DisturbMarkdown::column)
                .toList());
    for (List<String> line : DisturbCells.lines(answer)) {
      table.add(MarkdownTable.Style.PLAIN, line);
    }
    table.write(out);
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

  private static MarkdownTable.Column column(int index) {
    String header = DisturbCells.HEADERS.get(index);
    return index < DisturbCells.FIRST_FIGURE
        ? MarkdownTable.Column.text(header)
        : MarkdownTable.Column.figures(header);
  }
}
