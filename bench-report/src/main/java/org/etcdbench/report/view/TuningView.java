package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.util.Texts;

/**
 * Throughput, latency, CPU time and memory for each value of the members' flags and variables.
 *
 * @param subject what all results share, such as the etcd version
 * @param comparison compares the results, the first of which is the baseline
 * @param settings for each result, the value of each flag or variable that varies
 */
public record TuningView(
    String subject, Summary summary, Comparison comparison, List<Map<String, String>> settings) {
  /** The widest label with which the table fits 80 columns. */
  private static final int MAX_LABEL_WIDTH = 14;

  private static final List<Column> COLUMNS =
      List.of(
          new Column("requests/s", Metrics.QPS, Units::number),
          new Column("p99 (ms)", Metrics.LATENCY_P99, Units::ms),
          new Column("CPU (us/req)", Metrics.CPU, Units::number),
          new Column("RSS (MiB)", Metrics.MEMORY_RESIDENT, Units::number));

  private record Column(String heading, Metric metric, DoubleFunction<String> format) {}

  /** A row of one test, with its difference from the baseline in each column, if it has one. */
  private record Entry(Comparison.Row row, List<Difference> differences) {}

  public Document document() {
    List<Entry> entries = entries();
    List<Block> blocks = new ArrayList<>(List.of(answer(entries), table(entries)));
    if (numbered()) {
      blocks.add(
          new Block.Facts(
              IntStream.range(0, settings.size())
                  .mapToObj(i -> new Block.Fact(label(i), assignments(i, " ")))
                  .toList()));
    }
    blocks.add(new Block.Prose(String.join(" ", summary.conditions())));
    blocks.add(new Block.Facts(SummaryView.warnings(summary)));
    return Document.of(
        subject + ": values of " + String.join(", ", settings.get(0).keySet()), blocks);
  }

  /** The document, followed by one for the targets of each result that has any. */
  public List<Document> withTargets(List<BenchResult> results) {
    List<Document> documents = new ArrayList<>(List.of(document()));
    for (int i = 0; i < results.size(); i++) {
      Targets targets = Targets.of(results.get(i));
      if (!targets.objectives().isEmpty()) {
        String title = Secrets.hiddenInLabel("Targets with " + assignments(i, ", "));
        documents.add(Document.of(title, List.of(TargetNotes.of(targets))));
      }
    }
    return documents;
  }

  /** Omits the parts of a mix, because members' costs are known only for the whole. */
  private List<Entry> entries() {
    List<Comparison.Row> rows = new ArrayList<>();
    List<List<Difference>> differences = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      Comparison.Row base = group.rows().get(0);
      if (!base.result().scenario().partOfAnother()) {
        rows.addAll(group.rows());
        group.rows().forEach(row -> differences.add(differences(base, row)));
      }
    }
    List<List<Difference>> adjusted = Differences.together(differences);
    return IntStream.range(0, rows.size())
        .mapToObj(i -> new Entry(rows.get(i), adjusted.get(i)))
        .toList();
  }

  private static List<Difference> differences(Comparison.Row base, Comparison.Row row) {
    return base.source() == 0 && row.source() > 0 && isValid(base) && isValid(row)
        ? COLUMNS.stream().map(column -> row.differenceTo(base, column.metric())).toList()
        : List.of();
  }

  private static boolean isValid(Comparison.Row row) {
    return row.result().verdict().valid();
  }

  private static Stream<Change> changes(List<Entry> entries) {
    return entries.stream().flatMap(entry -> entry.differences().stream()).map(Change::of);
  }

  private Block answer(List<Entry> entries) {
    List<Change.Kind> kinds =
        changes(entries)
            .map(Change::kind)
            .filter(kind -> kind != Change.Kind.UNKNOWN && kind != Change.Kind.PRELIMINARY)
            .toList();
    Standing standing = summary.standing();
    return new Block.Answer(
        AnswerView.tone(standing.badge()),
        standing.badge().name(),
        "Compared with " + (numbered() ? label(0) : assignments(0, " ")) + ", " + outcome(kinds),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        standing.reason(),
        standing.command());
  }

  private static String outcome(List<Change.Kind> kinds) {
    if (kinds.isEmpty()) {
      return "there are too few valid runs to tell which figures differ.";
    }
    int better = Collections.frequency(kinds, Change.Kind.BETTER);
    int worse = Collections.frequency(kinds, Change.Kind.WORSE);
    return better + worse == 0
        ? "no figure differs significantly."
        : better
            + " of "
            + Units.count(kinds.size(), "figure")
            + " improved and "
            + worse
            + " got worse.";
  }

  private Table table(List<Entry> entries) {
    List<Head> heads = new ArrayList<>(List.of(Head.text("")));
    for (Column column : COLUMNS) {
      heads.add(Head.figures("").under(column.heading()));
      heads.add(Head.figures("").under(column.heading()));
    }
    List<ScenarioResult> tests = entries.stream().map(entry -> entry.row().result()).toList();
    RowWords words = RowWords.of(tests, Set.of());
    return new Table(
        "",
        Texts.join(
            " ",
            "Changes are relative to the first row.",
            ChangeCells.legend(changes(entries)).orElse(""),
            "CPU time is summed over the members. RSS is the peak of the largest member, and its change is estimated for equal amounts of data."),
        heads,
        Table.bodies(
            entries, entry -> RowWords.capitalized(words.of(entry.row().result())), this::line));
  }

  private Table.Line line(Entry entry) {
    List<Cell> cells = new ArrayList<>(List.of(Cell.of("  " + label(entry.row().source()))));
    for (int i = 0; i < COLUMNS.size(); i++) {
      cells.add(figure(entry.row(), COLUMNS.get(i)));
      cells.add(
          entry.differences().isEmpty()
              ? Cell.EMPTY
              : ChangeCells.of(Change.of(entry.differences().get(i))));
    }
    return new Table.Line(false, cells);
  }

  private static Cell figure(Comparison.Row row, Column column) {
    if (!isValid(row)) {
      return new Cell("invalid", "", Tone.BAD);
    }
    Metric metric = column.metric();
    double value = metric.unit().scaled(metric.ifSupported(Measured.of(row.result())));
    return SummaryLabels.figure(Double.isNaN(value) ? "" : column.format().apply(value));
  }

  private String label(int result) {
    return numbered() ? "#" + (result + 1) : values(settings.get(result));
  }

  private boolean numbered() {
    return settings.stream().anyMatch(setting -> values(setting).length() > MAX_LABEL_WIDTH);
  }

  private static String values(Map<String, String> setting) {
    return String.join(", ", setting.values());
  }

  private String assignments(int result, String separator) {
    return settings.get(result).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(separator));
  }
}
