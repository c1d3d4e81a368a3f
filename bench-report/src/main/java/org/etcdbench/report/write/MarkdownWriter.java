package org.etcdbench.report.write;

import static org.etcdbench.report.write.Markdown.escape;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.util.Texts;

/** Writes a document as GitHub Flavored Markdown. */
public final class MarkdownWriter {
  /** The position of a character that would turn a line into a heading, a list item or a rule. */
  private static final Pattern BLOCK_MARKER = Pattern.compile("^(?=[#+-])|^\\d+(?=[.)]( |$))");

  private MarkdownWriter() {}

  public static void write(Document document, Appendable out) throws IOException {
    List<String> parts = new ArrayList<>();
    parts.add(document.title().isEmpty() ? "" : "## " + line(document.title()));
    parts.add(blocks(document.summary()));
    for (Section section : document.sections().get()) {
      parts.add(
          section.open()
              ? headed("### ", section.title(), section.blocks())
              : folded(section.title(), section.blocks()));
    }
    out.append(join(parts));
  }

  private static String blocks(List<Block> blocks) throws IOException {
    List<String> parts = new ArrayList<>();
    for (Block block : blocks) {
      parts.add(block(block));
    }
    return join(parts);
  }

  private static String block(Block block) throws IOException {
    if (block instanceof Block.Answer answer) {
      return answer(answer);
    } else if (block instanceof Table table) {
      return table(table);
    } else if (block instanceof Block.Prose prose) {
      return line(prose.text());
    } else if (block instanceof Block.Items list) {
      return list(list.items(), MarkdownWriter::line);
    } else if (block instanceof Block.Notes list) {
      return list(list.notes(), note -> labelled(note.word(), note.sentence()));
    } else if (block instanceof Block.Facts list) {
      return list(
          list.facts(), fact -> labelled(fact.name() + ":", fact.value() + " " + fact.command()));
    } else if (block instanceof Block.Verbatim verbatim) {
      return join(List.of(line(verbatim.label()), code(verbatim.text())));
    } else if (block instanceof Block.Group group) {
      return headed("#### ", group.title(), group.blocks());
    } else if (block instanceof Block.Folded group) {
      return folded(group.title(), group.blocks());
    } else if (block instanceof Block.Graphic graphic) {
      return blocks(graphic.text());
    }
    return block instanceof Block.Fitted fitted ? blocks(fitted.full()) : "";
  }

  private static String answer(Block.Answer answer) throws IOException {
    return join(
        List.of(
            labelled(answer.word() + ".", answer.text()),
            line(String.join(" ", answer.conditions())),
            list(answer.figures(), figure -> labelled(figure.label() + ":", figure.text())),
            blocks(answer.evidence()),
            line(String.join(" ", answer.remarks()) + " " + answer.reason()),
            code(answer.command())));
  }

  private static String table(Table table) throws IOException {
    MarkdownTable grid =
        new MarkdownTable(table.heads().stream().map(MarkdownWriter::column).toList());
    for (Table.Body body : table.bodies()) {
      if (!body.label().isEmpty()) {
        List<String> cells = new ArrayList<>(Collections.nCopies(table.heads().size(), ""));
        cells.set(0, body.label());
        grid.add(MarkdownTable.Style.STRONG, cells);
      }
      for (Table.Line row : body.lines()) {
        grid.add(
            row.comparing() ? MarkdownTable.Style.EMPHASIZED : MarkdownTable.Style.PLAIN,
            row.cells().stream().map(cell -> cell.text() + " " + cell.below()).toList());
      }
    }
    StringBuilder text = new StringBuilder();
    grid.write(text);
    return join(List.of(labelled(table.caption(), ""), text.toString(), line(table.legend())));
  }

  private static MarkdownTable.Column column(Table.Head head) {
    return new MarkdownTable.Column(
        head.fullText(), head.numeric() ? MarkdownTable.Align.RIGHT : MarkdownTable.Align.LEFT);
  }

  private static String headed(String marker, String title, List<Block> blocks) throws IOException {
    String content = blocks(blocks);
    return content.isEmpty() ? "" : marker + line(title) + "\n" + content;
  }

  private static String folded(String title, List<Block> blocks) throws IOException {
    String content = blocks(blocks);
    return content.isEmpty() ? "" : Markdown.details(title, content);
  }

  private static <T> String list(List<T> items, Function<T, String> line) {
    return items.stream().map(line).map("- "::concat).collect(Collectors.joining());
  }

  private static String labelled(String label, String text) {
    return label.isBlank()
        ? line(text)
        : ("**" + escape(label) + "** " + escape(text)).strip() + "\n";
  }

  private static String line(String text) {
    return text.isBlank() ? "" : BLOCK_MARKER.matcher(escape(text)).replaceFirst("$0\\\\") + "\n";
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : Markdown.preformatted(text.stripTrailing() + "\n");
  }

  private static String join(List<String> parts) {
    return Texts.join("\n", parts.toArray(String[]::new));
  }
}
