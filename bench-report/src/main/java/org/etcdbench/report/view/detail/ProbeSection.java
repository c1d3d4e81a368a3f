package org.etcdbench.report.view.detail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ProbeReads;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.util.Texts;

/** Shows how long the probe's reads took during each test. */
public final class ProbeSection {
  private ProbeSection() {}

  /** Empty if no probe ran. */
  public static Optional<Section> of(ReportContext context) {
    List<List<ProbeReads>> tests = ProbeReads.of(context.comparison());
    List<Table.Body> bodies =
        tests.stream()
            .map(
                reads ->
                    new Table.Body(
                        context.groups().get(reads.get(0).group()).name(),
                        reads.stream().map(ProbeSection::line).toList()))
            .toList();
    if (bodies.isEmpty()) {
      return Optional.empty();
    }
    List<Table.Head> heads =
        Stream.concat(
                Stream.of(Table.Head.text(context.keyName())),
                Stream.of("reads", "mean ms", "p50 ms", "max ms", "change in mean")
                    .map(Table.Head::figures))
            .toList();
    String note =
        Texts.join(
            " ",
            "The probe sends about 5 linearizable reads a second, to the voters in turn. That is too few for a p99.",
            ChangeCells.legend(tests.stream().flatMap(List::stream).map(ProbeSection::change))
                .orElse(""));
    return Optional.of(
        new Section(
            "probe",
            "Probe reads",
            "How long another client's reads took during each test.",
            List.of(new Table("", note, heads, bodies))));
  }

  private static Change change(ProbeReads reads) {
    return reads.difference().map(Change::of).orElse(Change.NONE);
  }

  private static Table.Line line(ProbeReads reads) {
    Stream<Table.Cell> figures =
        Stream.of(
                reads.row().value(),
                Long.toString(reads.latency().count()),
                Units.ms(reads.meanMs()),
                reads.medianMs().map(Units::ms).orElse(""),
                Units.ms(reads.maxMs()))
            .map(Table.Cell::of);
    return new Table.Line(
        false, Stream.concat(figures, Stream.of(ChangeCells.withInterval(change(reads)))).toList());
  }
}
