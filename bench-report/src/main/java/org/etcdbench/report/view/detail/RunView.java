package org.etcdbench.report.view.detail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.jmh.JmhTable;

/** The detail sections that follow the first screen of every kind of result. */
public final class RunView {
  /** Markdown has no charts on its first screen, so these sections start expanded. */
  private static final Set<String> OPEN_IN_TEXT = Set.of("comparison", "findings");

  private RunView() {}

  /** The sections for a terminal and Markdown, which include JMH's table. */
  public static List<Section> forText(BenchResult result) {
    return sections(result, ReportContext.of(result), List.of(jmh(result)), List.of()).stream()
        .map(section -> OPEN_IN_TEXT.contains(section.id()) ? section.opened() : section)
        .toList();
  }

  /**
   * The sections for the HTML page, which include latency, time and sweep charts.
   *
   * @param files the names of the files in the page's directory; empty if unknown
   */
  public static List<Section> forPage(BenchResult result, PageSeries series, Set<String> files)
      throws IOException {
    ReportContext context = ReportContext.of(result);
    List<Section> charts = new ArrayList<>();
    PercentileSection.of(context).ifPresent(charts::add);
    charts.add(TimeSection.of(result, context, series));
    SweepSection.of(context).ifPresent(charts::add);
    return sections(
        result, context, charts, EnvironmentSection.reproduction(result, !series.isEmpty(), files));
  }

  private static List<Section> sections(
      BenchResult result,
      ReportContext context,
      List<Section> measurements,
      List<Block> reproduction) {
    RunNotes notes = RunNotes.of(result);
    List<Section> sections = new ArrayList<>();
    if (!context.groups().isEmpty()) {
      sections.add(ComparisonSection.of(context));
    }
    sections.add(CheckSection.findings(notes.findings()));
    QuorumSection.of(context, List.of(result)).ifPresent(sections::add);
    ClientSection.of(context).ifPresent(sections::add);
    ProbeSection.of(context).ifPresent(sections::add);
    if (!result.scenarios().isEmpty()) {
      sections.addAll(measurements);
    }
    CostSection.of(context).ifPresent(sections::add);
    PhaseSection.of(context).ifPresent(sections::add);
    BottleneckSection.of(context).ifPresent(sections::add);
    if (!result.scenarios().isEmpty()) {
      sections.add(CheckSection.of(context, notes));
    }
    List<Block> hosts = Table.all(HostTables.of(result));
    if (!hosts.isEmpty()) {
      sections.add(
          new Section(
              "hosts",
              "Hosts",
              "Where the members ran, and how much of each host's CPU, disk and network they used.",
              hosts));
    }
    sections.add(EnvironmentSection.of(notes.environment(), reproduction));
    return sections;
  }

  private static Section jmh(BenchResult result) {
    StringBuilder table = new StringBuilder();
    try {
      JmhTable.write(result, table);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Section(
        "jmh", "JMH scores", "", List.of(new Block.Verbatim("", table.toString().stripTrailing())));
  }
}
