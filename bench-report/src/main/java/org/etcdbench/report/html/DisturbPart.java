package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.html.Sheet.Badge;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.table.DisturbCells;
import org.etcdbench.report.table.DisturbRows;

/** What was done to a cluster under load, and what its clients noticed. */
final class DisturbPart {
  private DisturbPart() {}

  static Sheet sheet(DisturbAnswer answer, BenchResult result, String title) {
    return sheet(
        title.isBlank() ? answer.title() : title, answer.standing(), answer.sentences(), result);
  }

  static Sheet sheet(
      String title, DisturbAnswer.Standing standing, List<String> sentences, BenchResult result) {
    Tone tone =
        switch (standing) {
          case RESULT -> Tone.GOOD;
          case PARTIAL, NOISY -> Tone.WARN;
          case LOST, INVALID -> Tone.BAD;
        };
    return new Sheet(
        title,
        SheetPart.circumstances(result),
        new Badge(tone, standing.name(), sentences.get(0), ""),
        String.join(" ", sentences.subList(1, sentences.size())),
        List.of(),
        List.of(),
        "",
        List.of());
  }

  static Section of(DisturbAnswer answer) {
    DisturbRows rows = new DisturbRows(answer.runs());
    List<List<String>> lines =
        answer.events().stream().flatMap(event -> rows.lines(event).stream()).toList();
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        table(
            "Client impact",
            rows.legend(answer.events()).orElse(""),
            rows.headers(),
            rows.eventColumn() + 1,
            lines));
    blocks.add(
        table(
            "All measurements",
            DisturbCells.LEGEND + ".",
            DisturbCells.HEADERS,
            DisturbCells.FIRST_FIGURE,
            DisturbCells.lines(answer)));
    List<String> seen = DisturbCells.seen(answer);
    if (!seen.isEmpty()) {
      blocks.add(new Block.Group("Member events", List.of(new Block.Items(seen))));
    }
    return new Section("steps", "Impact of each event", "", true, blocks);
  }

  private static Block table(
      String caption,
      String note,
      List<String> headers,
      int firstFigure,
      List<List<String>> lines) {
    List<Table.Head> heads = new ArrayList<>();
    for (int i = 0; i < headers.size(); i++) {
      heads.add(
          i < firstFigure ? Table.Head.text(headers.get(i)) : Table.Head.figures(headers.get(i)));
    }
    return Table.plain(
        caption,
        note,
        heads,
        lines.stream()
            .map(
                cells -> Table.Line.of(cells.get(0), cells.stream().skip(1).toArray(String[]::new)))
            .toList());
  }
}
