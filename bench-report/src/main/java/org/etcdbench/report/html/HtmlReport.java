package org.etcdbench.report.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.view.summary.SummaryView;
import org.etcdbench.report.internal.write.HtmlWriter;
import org.etcdbench.report.table.HostTables;

/**
 * One page about one result, in one file: no network, nothing that scripts or styles are needed
 * for. Has no state, so is safe for several threads.
 */
public final class HtmlReport {
  private HtmlReport() {}

  /**
   * Writes the page, of whatever there is: complete or partial, with or without scenarios, runs and
   * series.
   *
   * @param series what was observed over time; may be empty
   * @param remarks what is to be said of the result in words
   * @param beside the names of the files that lie beside the page; empty if nobody knows
   * @throws IOException if {@code out} does
   */
  public static void write(
      BenchResult result,
      List<SeriesEntry> series,
      Remarks remarks,
      Set<String> beside,
      Appendable out)
      throws IOException {
    write("", result, series, remarks, beside, out);
  }

  /**
   * Writes the page under another title.
   *
   * @param title instead of what was measured; empty for that
   * @throws IOException if {@code out} does
   */
  public static void write(
      String title,
      BenchResult result,
      List<SeriesEntry> series,
      Remarks remarks,
      Set<String> beside,
      Appendable out)
      throws IOException {
    write(title, result, series, comparison -> remarks, beside, out);
  }

  /**
   * Writes the page with remarks that depend on the comparison it shows.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(
      String title,
      BenchResult result,
      List<SeriesEntry> series,
      Function<Comparison, Remarks> remarks,
      Set<String> beside,
      Appendable out)
      throws IOException {
    Reading reading = Reading.of(result, series, remarks, beside);
    HtmlWriter.write(
        Views.of(result)
            .map(own -> own.titled(title).withContext(SummaryView.context(result)))
            .orElseGet(() -> SummaryView.of(reading.summary(), result).titled(title))
            .plus(() -> sections(reading)),
        DataPart.of(reading),
        "etcd-bench " + result.environment().toolVersion(),
        out);
  }

  private static List<Section> sections(Reading reading) {
    List<Section> sections = new ArrayList<>();
    if (reading.rows().findAny().isPresent()) {
      sections.add(ComparisonPart.of(reading));
      QuorumPart.of(reading).ifPresent(sections::add);
      PercentilePart.of(reading).ifPresent(sections::add);
      Section time = TimePart.of(reading);
      // what happened when is what a disturbance is about
      boolean open = reading.result().disturbed().isPresent();
      sections.add(open ? time.opened() : time);
      PhasePart.of(reading).ifPresent(sections::add);
      HeatPart.of(reading).ifPresent(sections::add);
      CausePart.of(reading).ifPresent(sections::add);
      sections.add(CheckPart.of(reading));
    }
    List<Block> hosts =
        HostTables.of(reading.result()).stream().<Block>map(table -> Table.of(table)).toList();
    if (!hosts.isEmpty()) {
      sections.add(
          new Section(
              "hosts",
              "Hosts",
              "Where the members ran, and how much of each host's CPU, disk and network they used.",
              hosts));
    }
    sections.add(EnvironmentPart.of(reading));
    return sections;
  }
}
