package org.etcdbench.report.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritersTest {
  private static final TerminalWriter TERMINAL = new TerminalWriter(80, false);

  private final StringBuilder out = new StringBuilder();

  private static Document document(Block... blocks) {
    return Document.of("", List.of(blocks));
  }

  private static Document withTextEverywhere(String text) {
    List<Block> blocks =
        List.of(
            new Block.Answer(
                Tone.BAD,
                text,
                text,
                List.of(text),
                List.of(new Block.KeyLine(text, text, Tone.GOOD)),
                List.of(),
                List.of(text),
                text,
                ""),
            new Block.Items(List.of(text)),
            new Block.Notes(List.of(new Block.Note(Tone.WARN, text, text, text, text))),
            new Block.Facts(List.of(new Block.Fact(text, text))),
            new Block.Folded(text, List.of(new Block.Group(text, List.of(new Block.Prose(text))))),
            new Table(
                text,
                text,
                List.of(Table.Head.figures(text, text).under(text)),
                List.of(new Table.Body(text, List.of(Table.Line.of(text))))));
    return new Document(
        text, List.of(text), blocks, () -> List.of(new Section("id", text, text, blocks)));
  }

  @Test
  void textNeverBecomesMarkup() throws IOException {
    Document document = withTextEverywhere("<img>marker");
    MarkdownWriter.write(document, out);
    HtmlWriter.write(document, "\"<img>\"", "tool", out);

    assertThat(out).contains("marker").doesNotContain("<img>");
  }

  @Test
  void textNeverControlsTheTerminal() throws IOException {
    TERMINAL.writeFull(withTextEverywhere("\u001b[2Jmarker"), out);

    assertThat(out).contains("marker").doesNotContain("\u001b");
  }

  @ParameterizedTest
  @CsvSource({"'# a', \\# a", "- a, \\- a", "12. a, 12\\. a", "1.5 ms, 1.5 ms"})
  void aMarkdownParagraphNeverBecomesAHeadingOrList(String text, String markdown)
      throws IOException {
    MarkdownWriter.write(document(new Block.Prose(text)), out);

    assertThat(out).hasToString(markdown + "\n");
  }

  @Test
  void anyTableFitsTheTerminalWithoutLosingAFigure() throws IOException {
    Random random = new Random(1);
    for (int trial = 0; trial < 100; trial++) {
      List<String> headings = new ArrayList<>(List.of("test"));
      List<String> cells = new ArrayList<>(List.of("word ".repeat(1 + random.nextInt(30))));
      for (int column = random.nextInt(30); column >= 0; column--) {
        headings.add("name ".repeat(random.nextInt(4)) + "(ms)");
        cells.add(column + "." + random.nextInt(1_000_000));
      }
      out.setLength(0);

      TERMINAL.writeSummary(document(Table.of("", "", headings, 1, List.of(cells))), out);

      assertThat(out.toString().lines()).allMatch(line -> line.length() <= 80);
      assertThat(out).contains(cells.subList(1, cells.size()));
    }
  }

  @Test
  void aSummaryShowsTheLongestVariantThatFitsAndBuildsNoSection() throws IOException {
    Block fitted =
        new Block.Fitted(
            List.of(),
            40,
            omitted -> List.of(new Block.Items(Collections.nCopies(40 - omitted, "item"))));

    TERMINAL.writeSummary(
        document(fitted)
            .plus(
                () -> {
                  throw new AssertionError("sections were built");
                }),
        out);

    assertThat(out).hasLineCount(TerminalWriter.MAX_LINES);
  }
}
