package org.etcdbench.report.write;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.util.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Writes a document for a terminal.
 *
 * @param width of the terminal, in columns
 */
public record TerminalWriter(int width, boolean colors) {
  /** The width in columns to use if the terminal's width is unknown. */
  public static final int USUAL_WIDTH = 80;

  /** For a summary that does not go to a known terminal. */
  public static final TerminalWriter USUAL = new TerminalWriter(USUAL_WIDTH, false);

  /** For a full report that may go to a file. */
  public static final TerminalWriter PLAIN = new TerminalWriter(120, false);

  /** The length of a summary. The command line adds up to three lines with file locations. */
  public static final int MAX_LINES = 27;

  private static final int PROSE_WIDTH = 80;
  private static final int STATUS_WIDTH = 14;

  /** A line must not break between a number and its unit. */
  private static final Pattern BEFORE_UNIT =
      Pattern.compile("(?<=\\d) (?=(m?s|[KMG]iB|[kMG]?B)\\b)");

  private static final String NO_BREAK = "\u00a0";

  /** Writes the first screen, with the longest variant of its fitted block that fits. */
  public void writeSummary(Document document, Appendable out) throws IOException {
    int variants =
        document.summary().stream()
            .mapToInt(block -> block instanceof Block.Fitted fitted ? fitted.variants() : 1)
            .max()
            .orElse(1);
    List<String> lines = summary(document, 0);
    for (int variant = 1; variant < variants && lines.size() > MAX_LINES; variant++) {
      lines = summary(document, variant);
    }
    print(lines, out);
  }

  /** Writes the summary and all sections. */
  public void writeFull(Document document, Appendable out) throws IOException {
    List<String> lines = heading(document.title());
    append(lines, blocks(document.summary(), false));
    for (Section section : document.sections().get()) {
      List<String> heading = heading(section.title());
      heading.add("=".repeat(Math.min(width, section.title().length())));
      append(lines, headed(heading, section.blocks()));
    }
    print(lines, out);
  }

  private List<String> summary(Document document, int variant) {
    List<Block> blocks = new ArrayList<>();
    for (Block block : document.summary()) {
      blocks.addAll(
          block instanceof Block.Fitted fitted ? fitted.variant().apply(variant) : List.of(block));
    }
    return append(heading(document.title()), blocks(blocks, true));
  }

  /**
   * Separates blocks with blank lines, except notes on an answer and the paragraphs of a summary.
   */
  private List<String> blocks(List<Block> blocks, boolean brief) {
    List<String> lines = new ArrayList<>();
    Block previous = null;
    for (Block block : blocks.stream().flatMap(TerminalWriter::asText).toList()) {
      List<String> next = block(block, brief);
      if ((previous instanceof Block.Answer && block instanceof Block.Notes)
          || (brief && (isProse(previous) || isCompact(previous)) && isProse(block))) {
        lines.addAll(next);
      } else {
        append(lines, next);
      }
      previous = next.isEmpty() ? previous : block;
    }
    return lines;
  }

  /** In a summary, a table with two lines of headings has no room for blank lines around it. */
  private static boolean isCompact(@Nullable Block block) {
    return block instanceof Table table
        && table.heads().stream().anyMatch(head -> !head.group().isEmpty());
  }

  private static boolean isProse(@Nullable Block block) {
    return block instanceof Block.Prose || block instanceof Block.Facts;
  }

  private static Stream<Block> asText(Block block) {
    if (block instanceof Block.Graphic graphic) {
      return graphic.text().stream().flatMap(TerminalWriter::asText);
    }
    return block instanceof Block.Fitted fitted
        ? fitted.full().stream().flatMap(TerminalWriter::asText)
        : Stream.of(block);
  }

  private List<String> block(Block block, boolean brief) {
    List<String> lines = new ArrayList<>();
    if (block instanceof Block.Answer answer) {
      lines.addAll(answer(answer, brief));
    } else if (block instanceof Table table) {
      lines.addAll(table(table, brief));
    } else if (block instanceof Block.Prose prose) {
      lines.addAll(paragraph("", 0, prose.text()));
    } else if (block instanceof Block.Items list) {
      list.items().forEach(item -> lines.addAll(paragraph("-", 2, item)));
    } else if (block instanceof Block.Notes list) {
      list.notes().forEach(note -> lines.addAll(status(note.tone(), note.word(), note.sentence())));
    } else if (block instanceof Block.Facts list) {
      for (Block.Fact fact : list.facts()) {
        lines.addAll(paragraph("", 0, fact.name() + ": " + fact.value()));
        lines.addAll(verbatim(2, fact.command()));
      }
    } else if (block instanceof Block.Verbatim verbatim) {
      lines.addAll(paragraph("", 0, verbatim.label()));
      lines.addAll(verbatim(0, verbatim.text()));
    } else if (block instanceof Block.Group group) {
      lines.addAll(headed(heading(group.title()), group.blocks()));
    } else if (block instanceof Block.Folded group) {
      lines.addAll(headed(heading(group.title()), group.blocks()));
    }
    return lines;
  }

  private List<String> table(Table table, boolean brief) {
    List<String> grid = new ArrayList<>();
    new TerminalTable(table, width, colors).parts(brief).forEach(part -> append(grid, part));
    List<String> lines = heading(table.caption());
    if (brief && isCompact(table)) {
      lines.addAll(grid);
    } else {
      append(lines, grid);
    }
    return append(lines, paragraph("", 0, table.legend()));
  }

  private List<String> answer(Block.Answer answer, boolean brief) {
    boolean answered = !answer.text().isEmpty();
    List<String> lines =
        new ArrayList<>(
            status(answer.tone(), answer.word(), answered ? answer.text() : answer.reason()));
    answer.conditions().forEach(text -> lines.addAll(paragraph("", STATUS_WIDTH, text)));
    int labelWidth =
        answer.figures().stream().mapToInt(line -> line.label().length()).max().orElse(0);
    int indent = STATUS_WIDTH + labelWidth + 2;
    long wrapped =
        answer.figures().stream()
            .filter(line -> indent + line.text().length() > proseWidth())
            .count();
    boolean aligned = 2 * wrapped <= answer.figures().size();
    for (Block.KeyLine line : answer.figures()) {
      lines.addAll(
          aligned
              ? paragraph(" ".repeat(STATUS_WIDTH) + Tint.plain(line.label()), indent, line.text())
              : paragraph("", STATUS_WIDTH, line.label() + ": " + line.text()));
    }
    List<String> evidence = blocks(answer.evidence(), brief);
    if (answer.figures().isEmpty()) {
      lines.addAll(evidence);
    } else {
      append(lines, evidence);
    }
    // a table needs the whole width, and the text below it is aligned with it
    int margin = evidence.isEmpty() ? STATUS_WIDTH : 0;
    answer.remarks().forEach(remark -> lines.addAll(paragraph("", margin, remark)));
    if (answered) {
      answer.reason().lines().forEach(line -> lines.addAll(paragraph("", margin, line)));
    }
    lines.addAll(verbatim(margin, Tint.plain(answer.command())));
    return lines;
  }

  private List<String> status(Tone tone, String word, String text) {
    return paragraph(
        tint(tone).of(Tint.plain(word), colors), Math.max(STATUS_WIDTH, word.length() + 2), text);
  }

  static Tint tint(Tone tone) {
    return switch (tone) {
      case GOOD -> Tint.GOOD;
      case WARN -> Tint.DOUBT;
      case BAD -> Tint.BAD;
      case NEUTRAL -> Tint.NONE;
    };
  }

  private List<String> headed(List<String> heading, List<Block> blocks) {
    List<String> content = blocks(blocks, false);
    return content.isEmpty() ? content : append(heading, content);
  }

  private List<String> heading(String text) {
    List<String> lines = new ArrayList<>(paragraph("", 0, text));
    lines.replaceAll(line -> Tint.STRONG.of(line, colors));
    return lines;
  }

  /** Wraps a paragraph, with a label in the indent of its first line. */
  private List<String> paragraph(String label, int indent, String text) {
    String joined = BEFORE_UNIT.matcher(Tint.plain(text)).replaceAll(NO_BREAK);
    return Wrap.lines(label, indent, joined, proseWidth()).stream()
        .filter(line -> !line.isEmpty())
        .map(line -> line.replace(NO_BREAK, " "))
        .toList();
  }

  private int proseWidth() {
    return Math.min(width, PROSE_WIDTH);
  }

  /** Does not wrap, so that a command can be copied. */
  private static List<String> verbatim(int indent, String text) {
    return text.lines().map(line -> " ".repeat(indent) + Printable.of(line)).toList();
  }

  /** Adds lines after a blank one, and returns the first list. */
  private static List<String> append(List<String> lines, List<String> more) {
    if (!lines.isEmpty() && !more.isEmpty()) {
      lines.add("");
    }
    lines.addAll(more);
    return lines;
  }

  private static void print(List<String> lines, Appendable out) throws IOException {
    for (String line : lines) {
      out.append(line).append('\n');
    }
  }
}
