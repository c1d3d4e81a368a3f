package org.etcdbench.cli.help;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.help.HelpSection.Row;
import org.etcdbench.report.write.Tint;
import org.etcdbench.report.write.Wrap;

/**
 * Writes help as text of 80 columns. picocli's own layout is not used, because it breaks lines
 * inside values such as {@code 3.5.16}.
 */
public record TerminalHelp(boolean coloured) {
  private static final int WIDTH = 80;
  private static final String INDENT = "  ";
  private static final int GAP_COLUMNS = 2;

  /** A longer term gets a line of its own. */
  private static final int MAX_TERM_COLUMNS = 26;

  private static final char NO_BREAK_SPACE = '\u00a0';

  /** Quoted text, a number with its unit, {@code -o json}, and a default with its label. */
  private static final Pattern SPACED_VALUE =
      Pattern.compile(
          "(?<!\\w)'[^']+'(?!\\w)|\\d ([KMG]i?B|m?s|requests/s)\\b|(?<!\\S)-[a-z] |Default: ");

  private static final Pattern BETWEEN_SENTENCES = Pattern.compile("(?<=\\.) ");

  /** Returns the output of {@code --help}. */
  public String complete(CommandHelp help) {
    return introduction(help)
        + tables(help.operands())
        + tables(help.topics())
        + tables(help.optionSections())
        + tables(help.exitCodes());
  }

  /** Returns the output of {@code -h}, which fits one screen. */
  public String brief(CommandHelp help) {
    String topics =
        help.topics().stream()
            .map(topic -> topic.title().toLowerCase(Locale.ROOT) + " and ")
            .collect(Collectors.joining());
    return introduction(help)
        + tables(help.operands())
        + tables(help.commonOptionSections().stream().map(TerminalHelp::shortened).toList())
        + "\n"
        + wrapped("", 0, "For all " + topics + "options, run '" + help.name() + " --help'.");
  }

  private static HelpSection shortened(HelpSection section) {
    return HelpSection.of(
        section.title(),
        section.rows().stream().map(row -> new Row(row.term(), shortened(row.text()))).toList());
  }

  /** Keeps the first sentence of an option's description, and the one that gives its default. */
  private static String shortened(String description) {
    List<String> sentences = BETWEEN_SENTENCES.splitAsStream(description).toList();
    return Stream.concat(
            sentences.stream().limit(1),
            sentences.stream().skip(1).filter(sentence -> sentence.startsWith("Default:")))
        .collect(Collectors.joining(" "));
  }

  private String introduction(CommandHelp help) {
    return strong("Usage:")
        + " "
        + help.synopsis()
        + "\n"
        + wrapped("", 0, help.description())
        + heading("Examples")
        + help.examples().stream().map(line -> INDENT + line + "\n").collect(Collectors.joining());
  }

  /** Writes sections whose explanations all start in the same column. */
  String tables(List<HelpSection> sections) {
    int termColumns =
        sections.stream()
            .flatMap(section -> section.rows().stream())
            .mapToInt(row -> row.term().length())
            .filter(length -> length <= MAX_TERM_COLUMNS)
            .max()
            .orElse(0);
    StringBuilder text = new StringBuilder();
    for (HelpSection section : sections) {
      text.append(heading(section.title()));
      section.rows().forEach(row -> text.append(row(row, termColumns)));
      section.notes().forEach(note -> text.append('\n').append(wrapped("", INDENT.length(), note)));
    }
    return text.toString();
  }

  private String row(Row row, int termColumns) {
    String term = INDENT + strong(row.term());
    int indent = INDENT.length() + termColumns + GAP_COLUMNS;
    return row.term().length() <= termColumns
        ? wrapped(term, indent, row.text())
        : term + "\n" + wrapped("", indent, row.text());
  }

  private String heading(String title) {
    return "\n" + strong(title + ":") + "\n";
  }

  private String strong(String text) {
    return Tint.STRONG.of(text, coloured);
  }

  private static String wrapped(String label, int indent, String text) {
    String joined =
        SPACED_VALUE
            .matcher(text)
            .replaceAll(
                value -> Matcher.quoteReplacement(value.group().replace(' ', NO_BREAK_SPACE)));
    return String.join("\n", Wrap.lines(label, indent, joined, WIDTH)).replace(NO_BREAK_SPACE, ' ')
        + "\n";
  }
}
