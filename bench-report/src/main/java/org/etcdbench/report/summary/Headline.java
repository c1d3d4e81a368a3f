package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.report.util.Texts;

/**
 * The answer of a comparison: one line for each {@link KeyFigure}.
 *
 * @param heading such as {@code 7 members compared with 3 (100 clients, equal CPU per member)}
 * @param lines empty if nothing is compared
 * @param remarks sentences that follow the lines
 * @param changes the values behind the lines, including those for which the lines had no room
 * @param conclusion the answer in plain words, which reports show instead of the heading; empty if
 *     the lines are the whole answer
 * @param conditions sentences on what limits the answer, such as when it holds for other machines
 */
public record Headline(
    String heading,
    List<Line> lines,
    List<String> remarks,
    List<HeadlineChange> changes,
    String conclusion,
    List<String> conditions) {
  static final Headline NONE = new Headline("", List.of(), List.of(), List.of(), "", List.of());

  public Headline {
    Objects.requireNonNull(heading, "heading is null");
    Objects.requireNonNull(conclusion, "conclusion is null");
    lines = List.copyOf(lines);
    remarks = List.copyOf(remarks);
    changes = List.copyOf(changes);
    conditions = List.copyOf(conditions);
  }

  /**
   * One key figure of the headline.
   *
   * @param operation such as {@code Writes}
   * @param value the value of the compared key; empty if only one is compared with the baseline
   * @param text such as {@code 15% lower throughput (11% to 19%)}
   */
  public record Line(
      String operation, String value, String text, Change change, HeadlineChange.Basis basis) {
    /** The operation, and the value if there is one: {@code Writes (5)}. */
    public String label() {
      return value.isEmpty() ? operation : operation + " (" + value + ")";
    }
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Returns a copy with these sentences around the lines. */
  Headline with(Sentences sentences) {
    return new Headline(
        heading, lines, sentences.remarks(), changes, sentences.opening(), sentences.conditions());
  }

  Headline with(List<Line> otherLines, List<HeadlineChange> otherChanges) {
    return new Headline(heading, otherLines, remarks, otherChanges, conclusion, conditions);
  }

  /** The whole headline as one paragraph. */
  String text() {
    return Stream.of(
            Stream.of(Texts.join(" ", conclusion, heading + ".")),
            lines.stream().map(line -> line.label() + ": " + line.text() + "."),
            remarks.stream(),
            conditions.stream())
        .flatMap(Function.identity())
        .collect(Collectors.joining(" "));
  }
}
