package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.chart.IntervalChart;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.ChangePair;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Sentences;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.SizeChangesAnswer;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Texts;

/** The first screen of a comparison of changes: the answer, and both changes for each test. */
public final class SizeChangesView {
  private final SizeChanges changes;
  private final SizeChangesAnswer answer;
  private final String subject;
  private final String reference;

  private SizeChangesView(SizeChanges changes) {
    this.changes = changes;
    this.answer = new SizeChangesAnswer(changes);
    this.subject = answer.name(changes.subject());
    this.reference = answer.name(changes.reference());
  }

  public static Document of(SizeChanges changes) {
    return new SizeChangesView(changes).document();
  }

  private Document document() {
    Sentences sentences = answer.sentences();
    Block chart = new Block.Graphic(this::chart, List.of());
    List<String> sizes = summary().values();
    return Document.of(
        "etcd: change from "
            + sizes.get(0)
            + " to "
            + Words.list(sizes.subList(1, sizes.size()))
            + " members in two results",
        List.of(
            new Block.Answer(
                AnswerView.tone(answer.badge()),
                answer.badge().name(),
                sentences.opening(),
                sentences.conditions(),
                List.of(),
                List.of(chart),
                sentences.explanation(),
                answer.reason(),
                ""),
            new Block.Graphic(List::of, List.of(table())),
            new Block.Prose(note()),
            new Block.Facts(SummaryView.warnings(changes.reference().summary()))));
  }

  private Summary summary() {
    return changes.subject().summary();
  }

  private String metric() {
    return Texts.common(changes.pairs().stream().map(pair -> pair.subject().metric().title()));
  }

  private String load() {
    return Texts.common(changes.pairs().stream().map(pair -> pair.subject().load()));
  }

  private String label(ChangePair pair) {
    HeadlineChange change = pair.subject();
    return Texts.join(
        ", ",
        RowWords.capitalized(answer.test(change)),
        load().isEmpty() ? change.load() : "",
        summary().values().size() > 2 ? SummaryLabels.value(summary(), change.other().value()) : "",
        metric().isEmpty() ? change.metric().title() : "");
  }

  /** The chart's figures, for formats that have no charts. */
  private Table table() {
    List<Head> heads = new ArrayList<>(List.of(Head.text("")));
    List<Function<ChangePair, Cell>> columns = new ArrayList<>();
    columns.add(pair -> Cell.of(label(pair)));
    addColumns(subject, pair -> pair.subject().change(), heads, columns);
    addColumns(reference, pair -> pair.reference().change(), heads, columns);
    List<Table.Line> lines =
        changes.pairs().stream()
            .map(
                pair ->
                    new Table.Line(false, columns.stream().map(cell -> cell.apply(pair)).toList()))
            .toList();
    String legend =
        ChangeCells.legend(
                changes.pairs().stream()
                    .flatMap(pair -> Stream.of(pair.subject().change(), pair.reference().change())))
            .orElse("");
    return new Table(title(), legend, heads, List.of(new Table.Body("", lines)));
  }

  private void addColumns(
      String name,
      Function<ChangePair, Change> side,
      List<Head> heads,
      List<Function<ChangePair, Cell>> columns) {
    heads.add(Head.figures("change").under(name));
    columns.add(side.andThen(ChangeCells::of));
    if (changes.pairs().stream().map(side).anyMatch(change -> !change.interval().isEmpty())) {
      heads.add(Head.figures("95% interval").under(name).asOptional());
      columns.add(side.andThen(change -> Cell.of(change.interval())));
    }
  }

  private String title() {
    return Texts.join(", ", Texts.join(" in ", "Change", metric()), load());
  }

  private String note() {
    boolean estimated =
        changes.pairs().stream()
            .anyMatch(pair -> pair.reference().basis() == HeadlineChange.Basis.ESTIMATED);
    String source = changes.reference().result().id();
    return Texts.join(
        " ",
        "The results are from different machines, so only their changes are compared.",
        source.equals(reference)
            ? ""
            : "\"" + reference + "\" is " + (estimated ? "estimated from " : "") + source + ".");
  }

  private List<Block> chart() {
    List<IntervalChart.Row> rows = new ArrayList<>();
    for (ChangePair pair : changes.pairs()) {
      rows.add(HeadlineChart.row(label(pair) + ": " + subject, pair.subject().change()));
      rows.add(HeadlineChart.row(label(pair) + ": " + reference, pair.reference().change()));
    }
    String title = title() + " (95% confidence interval)";
    return List.of(
        new Block.Plots(List.of(Figure.of(new IntervalChart(title, 0, rows), "headline"))));
  }
}
