package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.html.Sheet.Badge;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.table.DisturbCells;

/** What was done to a cluster under load, and what its clients noticed. */
final class DisturbPart {
  private DisturbPart() {}

  static Sheet sheet(DisturbAnswer answer, BenchResult result, String title) {
    Tone tone =
        switch (answer.standing()) {
          case RESULT -> Tone.GOOD;
          case PARTIAL -> Tone.WARN;
          case LOST, INVALID -> Tone.BAD;
        };
    List<String> sentences = answer.sentences();
    return new Sheet(
        title.isBlank() ? answer.title() : title,
        SheetPart.circumstances(result),
        new Badge(tone, answer.standing().name(), sentences.get(0), ""),
        String.join(" ", sentences.subList(1, sentences.size())),
        List.of(),
        List.of(),
        "",
        List.of());
  }

  static Section of(DisturbAnswer answer) {
    List<Table.Head> heads = new ArrayList<>();
    for (int i = 0; i < DisturbCells.HEADERS.size(); i++) {
      String header = DisturbCells.HEADERS.get(i);
      boolean text = i < DisturbCells.FIRST_FIGURE;
      heads.add(text ? Table.Head.text(header) : Table.Head.figures(header));
    }
    List<Table.Line> lines =
        DisturbCells.lines(answer).stream()
            .map(
                cells -> Table.Line.of(cells.get(0), cells.stream().skip(1).toArray(String[]::new)))
            .toList();
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        new Block.Grid(Table.plain("Client impact", DisturbCells.LEGEND + ".", heads, lines)));
    List<String> seen = DisturbCells.seen(answer);
    if (!seen.isEmpty()) {
      blocks.add(new Block.Group("Member events", List.of(new Block.Items(seen))));
    }
    return new Section("steps", "Impact of each event", "", true, blocks);
  }
}
