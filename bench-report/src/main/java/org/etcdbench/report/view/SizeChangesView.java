package org.etcdbench.report.view;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Sentences;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.SizeChangesAnswer;
import org.etcdbench.report.summary.SizeGap;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/**
 * The first screen of a comparison of changes: the answer, each test's changes, and what is left
 * out.
 */
public final class SizeChangesView {
  /** A terminal summary names this many rows for each reason. */
  private static final int MAX_NAMED = 3;

  /** How much a terminal summary shows, from the longest to the shortest. */
  private enum Length {
    ALL,
    WITHOUT_INTERVALS,
    WITHOUT_CHECK,
    WITHOUT_SOURCES
  }

  private final SizeChanges changes;
  private final SizeChangesAnswer answer;
  private final SizeChangesTable table;

  private SizeChangesView(SizeChanges changes) {
    this.changes = changes;
    this.answer = new SizeChangesAnswer(changes);
    this.table = new SizeChangesTable(changes);
  }

  /** The changes must have a row. */
  public static Document of(SizeChanges changes) {
    return new SizeChangesView(changes).document();
  }

  private Document document() {
    Sentences sentences = answer.sentences();
    List<Block> full =
        List.of(
            new Block.Graphic(() -> table.chart(answer.focus()), List.of()),
            table.table(true, table.hasShares()),
            new Block.Prose(Texts.join(" ", shareNote(), table.legend(false), sources())),
            new Block.Prose(answer.check().orElse("")),
            new Block.Prose(String.join(" ", gaps(changes, Integer.MAX_VALUE))));
    return Document.of(
        title(),
        List.of(
            new Block.Answer(
                AnswerView.tone(answer.badge()),
                answer.badge().name(),
                sentences.opening(),
                sentences.conditions(),
                List.of(),
                List.of(),
                List.of(),
                answer.reason(),
                ""),
            new Block.Fitted(full, Length.values().length, i -> brief(Length.values()[i])),
            new Block.Facts(warnings())));
  }

  private String title() {
    List<HeadlineChange> all = changes.rows().stream().map(row -> row.subject().change()).toList();
    return "etcd: change from "
        + all.get(0).base().value()
        + " to "
        + Words.list(
            all.stream()
                .map(one -> one.scenario().members())
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList())
        + " members in "
        + Units.count(changes.sides().size(), "result");
  }

  private List<Block> brief(Length length) {
    // a terminal has no room for them beside a third result
    boolean shares = table.hasShares() && changes.references().size() == 1;
    return List.of(
        table.table(length == Length.ALL, shares),
        new Block.Prose(
            Texts.join(
                " ",
                table.legend(shares),
                length == Length.WITHOUT_SOURCES ? "" : sources(),
                String.join(" ", gaps(changes)))),
        new Block.Prose(
            answer.check().filter(any -> length.compareTo(Length.WITHOUT_CHECK) < 0).orElse("")));
  }

  private String shareNote() {
    return table.hasShares()
        ? SizeChangesTable.SHARE
            + " For example, half the throughput adds 100% to the latency, and a quarter adds 300%."
        : "";
  }

  private String sources() {
    return Stream.concat(
            Stream.of("The machines differ, so only changes are compared."),
            changes.sides().stream()
                .filter(side -> !changes.isOnlyImport(side))
                .map(side -> "\"" + side.name() + "\" is " + side.result().id() + "."))
        .collect(Collectors.joining(" "));
  }

  private List<Block.Fact> warnings() {
    boolean several = changes.references().size() > 1;
    return changes.references().stream()
        .flatMap(
            side ->
                side.summary().warnings().stream()
                    .map(
                        text ->
                            new Block.Fact(
                                "Warning" + (several ? " (" + side.name() + ")" : ""), text)))
        .toList();
  }

  /** A sentence for each reason why rows are not compared, which names the first of them. */
  public static List<String> gaps(SizeChanges changes) {
    return gaps(changes, MAX_NAMED);
  }

  private static List<String> gaps(SizeChanges changes, int maxNamed) {
    boolean twoSizes = changes.subject().bySize().values().size() == 2;
    RowWords words =
        RowWords.of(
            changes.subject().result().scenarios(),
            twoSizes ? Set.of(ScenarioKey.MEMBERS) : Set.of());
    return Groups.map(
        changes.gaps(),
        SizeGap::why,
        (why, gaps) ->
            "Not compared ("
                + why
                + "): "
                + Texts.firstOf(gaps.stream().map(gap -> words.of(gap.row())).toList(), maxNamed));
  }
}
