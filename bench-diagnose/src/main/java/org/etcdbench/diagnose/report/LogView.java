package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.util.PlainTable;
import org.etcdbench.report.write.Wrap;

/** The diagnosis, timeline and tables of a log analysis. */
public final class LogView {
  private static final int SUMMARY_ROWS = 3;
  private static final int SUMMARY_CAUSES = 3;
  private static final int SUMMARY_WIDTH = 78;

  private final LogAnalysis logs;
  private final LogAnswer answer;
  private final List<Problem> problems;

  private LogView(LogAnalysis logs) {
    this.logs = logs;
    this.answer = LogAnswer.of(logs);
    this.problems = LogProblems.of(logs);
  }

  /** The document for a terminal, whose user needs the prefixes to act on them. */
  public static Document of(LogAnalysis logs) {
    LogView view = new LogView(logs);
    Block full = new Block.Graphic(view::firstScreen, view.diagnosis(false));
    return Document.of("", List.of(new Block.Fitted(List.of(full), 1, variant -> view.brief())))
        .plus(() -> view.sections(view.problems));
  }

  /** The document for an HTML page, without the parts of keys that can name a person. */
  public static Document page(LogAnalysis logs) {
    return of(logs.withHiddenKeys()).titled("etcd log analysis");
  }

  /** Whether the headline names the first problem. */
  private boolean hasFinding() {
    return !problems.isEmpty() && problems.get(0).severity() != Severity.NOTE;
  }

  /** Whether the headline quotes the first warning. */
  private boolean isUnexplained() {
    return !hasFinding() && LogProblems.unexplained(logs.otherWarnings()).isPresent();
  }

  private List<Block> firstScreen() {
    boolean found = hasFinding();
    Tone lesser = found || !logs.unusualWarnings().isEmpty() ? Tone.WARN : Tone.NEUTRAL;
    Tone tone = found && problems.get(0).severity() == Severity.CRITICAL ? Tone.BAD : lesser;
    String status = found ? "PROBLEMS FOUND" : isUnexplained() ? "INCOMPLETE" : "NO CAUSE FOUND";
    return List.of(
        Block.Answer.of(tone, status, List.of(answer.headline()), ""),
        new Block.Facts(facts(false)));
  }

  private List<Block> diagnosis(boolean brief) {
    List<Block.Note> notes =
        facts(brief).stream()
            .map(fact -> new Block.Note(Tone.NEUTRAL, fact.name(), "", fact.value(), ""))
            .toList();
    return List.of(new Block.Prose(answer.headline()), new Block.Notes(notes));
  }

  /** The full report only names the lesser causes here, because they have their own section. */
  private List<Block.Fact> facts(boolean brief) {
    List<Block.Fact> facts = new ArrayList<>();
    if (hasFinding()) {
      facts.add(new Block.Fact("Evidence", evidence(problems.get(0))));
      facts.add(new Block.Fact("Advice", problems.get(0).advice()));
    } else if (isUnexplained()) {
      facts.add(new Block.Fact("Advice", LogProblems.UNEXPLAINED_ADVICE));
    }
    for (int i = hasFinding() ? 1 : 0; i < problems.size(); i++) {
      Problem problem = problems.get(i);
      boolean detailed = brief && i < SUMMARY_CAUSES;
      String title = RowWords.capitalized(problem.title()) + ".";
      String name = problem.severity() == Severity.NOTE ? "Note" : "Also";
      facts.add(new Block.Fact(name, detailed ? title + " " + evidence(problem) : title));
    }
    otherWarnings(logs.unusualWarnings(), isUnexplained())
        .forEach(text -> facts.add(new Block.Fact("Also logged", text)));
    logs.notChecked().stream()
        .map(Conclusions.Gap::of)
        .forEach(
            gap ->
                facts.add(
                    new Block.Fact(
                        "Not checked", RowWords.sentence(gap.what()) + " " + gap.how())));
    facts.add(new Block.Fact("Events", answer.counts()));
    facts.add(new Block.Fact("Read", String.join(" ", answer.coverage())));
    return facts;
  }

  private static String evidence(Problem problem) {
    return String.join(" ", problem.sentences());
  }

  /**
   * The first unrecognized errors and warnings, and the number of the others.
   *
   * @param firstQuoted whether the headline already has the first
   */
  public static List<String> otherWarnings(
      List<LogAnalysis.Warning> warnings, boolean firstQuoted) {
    List<LogAnalysis.Warning> all = warnings.subList(firstQuoted ? 1 : 0, warnings.size());
    List<String> lines = new ArrayList<>();
    for (LogAnalysis.Warning one : all.subList(0, Math.min(SUMMARY_ROWS, all.size()))) {
      lines.add(
          one.example() + " (" + Units.count(one.count(), one.error() ? "error" : "warning") + ")");
    }
    if (all.size() > SUMMARY_ROWS) {
      lines.add(Block.Fitted.omitted(all.size() - SUMMARY_ROWS, "message"));
    }
    return lines;
  }

  /** The timeline and the tables. */
  public static List<Section> details(LogAnalysis logs) {
    return new LogView(logs).sections(List.of());
  }

  private List<Block> brief() {
    List<Block> blocks = new ArrayList<>(diagnosis(true));
    LogTables.rankings(logs, SUMMARY_ROWS).forEach(table -> blocks.add(compact(table)));
    return blocks;
  }

  /** Saves lines by using the title as the first heading and truncating the first column. */
  private static Table compact(PlainTable table) {
    int others = table.headings().stream().skip(1).mapToInt(text -> text.length() + 2).sum();
    List<List<String>> rows =
        table.rows().stream()
            .map(row -> withFirst(Wrap.shorten(row.get(0), SUMMARY_WIDTH - others), row))
            .toList();
    return Table.of("", "", withFirst(table.title(), table.headings()), table.textColumns(), rows);
  }

  private static List<String> withFirst(String first, List<String> cells) {
    return Stream.concat(Stream.of(first), cells.stream().skip(1)).toList();
  }

  private List<Section> sections(List<Problem> causes) {
    List<Section> sections = new ArrayList<>();
    LogTimeline timeline = logs.timeline();
    if (timeline != null && !timeline.intervals().isEmpty()) {
      sections.add(LogTimelineSection.of(timeline).opened());
    }
    sections.add(
        new Section(
            "requests",
            "Slow requests",
            "Only requests over 300 ms name their client.",
            true,
            Table.all(LogTables.rankings(logs, Integer.MAX_VALUE))));
    sections.add(
        new Section(
            "causes",
            "Other causes",
            "Faults first, then by how long they affected a member.",
            causes.stream().skip(hasFinding() ? 1 : 0).map(LogView::cause).toList()));
    List<Block> details = new ArrayList<>(Table.all(LogTables.details(logs)));
    details.addAll(Table.all(LogTables.warnings(logs, Integer.MAX_VALUE)));
    sections.add(
        new Section(
            "details",
            "Details",
            "The slowest requests, the members and other warnings.",
            details));
    sections.removeIf(section -> section.blocks().isEmpty());
    return sections;
  }

  private static Block cause(Problem cause) {
    return new Block.Group(
        RowWords.capitalized(cause.title()),
        List.of(new Block.Prose(evidence(cause)), new Block.Prose(cause.advice())));
  }
}
