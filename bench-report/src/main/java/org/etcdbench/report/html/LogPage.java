package org.etcdbench.report.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.core.result.log.LogTimeline;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.internal.write.HtmlWriter;
import org.etcdbench.report.summary.LogAnswer;
import org.etcdbench.report.summary.LogTables;
import org.etcdbench.report.table.PlainTable;

/** The page of an analysis of logs: the diagnosis, the timeline and the tables. */
public final class LogPage {
  private LogPage() {}

  /**
   * Writes the page.
   *
   * @param json the analysis, for scripts that read the page
   * @throws IOException if {@code out} does
   */
  public static void write(LogAnalysis logs, String json, Appendable out) throws IOException {
    LogAnswer answer = LogAnswer.of(logs);
    List<Section> sections = new ArrayList<>();
    LogTimeline timeline = logs.timeline();
    if (timeline != null && !timeline.intervals().isEmpty()) {
      sections.add(LogTimelinePart.of(timeline).opened());
    }
    List<PlainTable> rankings = LogTables.rankings(logs, Integer.MAX_VALUE);
    if (!rankings.isEmpty()) {
      sections.add(
          new Section(
                  "requests",
                  "Slow requests",
                  "Only requests over 300 ms name their client.",
                  grids(rankings))
              .opened());
    }
    if (answer.diagnoses().size() > 1) {
      sections.add(
          new Section(
              "causes",
              "Other causes",
              "In the order of the time that they affected a member.",
              answer.diagnoses().stream()
                  .skip(1)
                  .<Block>map(
                      one ->
                          new Block.Group(
                              RowWords.capitalized(one.title()),
                              List.of(
                                  new Block.Prose(one.evidence()), new Block.Prose(one.advice()))))
                  .toList()));
    }
    List<PlainTable> details = new ArrayList<>(LogTables.details(logs));
    details.addAll(LogTables.warnings(logs, Integer.MAX_VALUE));
    if (!details.isEmpty()) {
      sections.add(
          new Section(
              "details",
              "Details",
              "The slowest requests, the members and other warnings.",
              grids(details)));
    }
    HtmlWriter.write(sheet(logs, answer).document(sections), json, "etcd-bench", out);
  }

  private static List<Block> grids(List<PlainTable> tables) {
    return tables.stream().<Block>map(table -> Table.of(table)).toList();
  }

  private static Sheet sheet(LogAnalysis logs, LogAnswer answer) {
    Optional<LogAnswer.Diagnosis> first = answer.diagnoses().stream().findFirst();
    List<Sheet.Fact> facts = new ArrayList<>();
    first.ifPresent(one -> facts.add(new Sheet.Fact("Evidence", one.evidence(), "")));
    first.ifPresent(one -> facts.add(new Sheet.Fact("Advice", one.advice(), "")));
    if (answer.diagnoses().size() > 1) {
      facts.add(
          new Sheet.Fact(
              "Also",
              RowWords.capitalized(
                  answer.diagnoses().stream()
                      .skip(1)
                      .map(LogAnswer.Diagnosis::title)
                      .collect(Collectors.joining("; ", "", "."))),
              ""));
    }
    facts.add(new Sheet.Fact("Events", answer.counts(), ""));
    facts.add(new Sheet.Fact("Read", String.join(" ", answer.coverage()), ""));
    Tone tone = first.isPresent() || !logs.otherWarnings().isEmpty() ? Tone.WARN : Tone.NEUTRAL;
    return new Sheet(
        "etcd log analysis",
        List.of(),
        new Sheet.Badge(tone, first.isPresent() ? "PROBLEMS FOUND" : "NO CAUSE FOUND", "", ""),
        answer.headline(),
        List.of(),
        List.of(),
        "",
        facts);
  }
}
