package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.Headline;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;

/** The opening of a summary: its status, and its headline or answer. */
public final class AnswerView {
  private AnswerView() {}

  /** The opening of a full comparison; empty unless it has a conclusion or an estimate. */
  public static List<Block> ofComparison(Summary summary) {
    return EstimateTable.of(summary).isEmpty() && summary.headline().conclusion().isEmpty()
        ? List.of()
        : List.of(of(summary).withoutCommand(), contrast(summary));
  }

  /** Measured changes are lines of text. Estimates are a table, because they need their figures. */
  static Block.Answer of(Summary summary) {
    Headline headline = summary.headline();
    List<Block.KeyLine> lines =
        headline.lines().stream()
            .filter(line -> line.basis() != Basis.ESTIMATED)
            .map(line -> new Block.KeyLine(line.label(), line.text(), Tone.of(line.change())))
            .toList();
    Optional<EstimateTable> estimates = EstimateTable.of(summary);
    Optional<EstimateTable> alone = estimates.filter(any -> lines.isEmpty());

    List<Block> evidence = new ArrayList<>();
    if (!headline.isEmpty()) {
      evidence.add(new Block.Graphic(() -> HeadlineChart.of(summary), List.of()));
    }
    String opening =
        headline.conclusion().isEmpty()
            ? alone
                .map(EstimateTable::title)
                .orElse(headline.isEmpty() ? summary.answer() : headline.heading())
            : headline.conclusion();
    boolean opensWithTitle = headline.conclusion().isEmpty() && alone.isPresent();
    estimates.ifPresent(table -> evidence.add(table.table(opensWithTitle ? "" : table.title())));

    return new Block.Answer(
        tone(summary.standing().badge()),
        summary.standing().badge().name(),
        opening,
        headline.conditions(),
        lines,
        evidence,
        Stream.of(
                estimates.map(EstimateTable::calculations).orElse(List.of()),
                headline.remarks(),
                summary.explanation())
            .flatMap(List::stream)
            .toList(),
        reason(summary, alone.isPresent()),
        summary.standing().command());
  }

  private static String reason(Summary summary, boolean titlesCountRuns) {
    Standing standing = summary.standing();
    boolean reliable = standing.badge() == Standing.Badge.RESULT;
    String reason = reliable && titlesCountRuns ? "" : standing.reason();
    return (reason + (summary.headline().isEmpty() || reliable ? " " : "\n") + summary.certainty())
        .strip();
  }

  /** Says why the measured changes differ from the estimates; empty if there are none. */
  static Block contrast(Summary summary) {
    boolean quota = summary.tests().stream().anyMatch(test -> !test.quota().isEmpty());
    boolean sharedCpus =
        summary.tests().stream().anyMatch(test -> test.marks().contains(Mark.SHARED_CPUS));
    String withoutQuota =
        sharedCpus
            ? "here more members must share the same CPUs."
            : "they come from other runs, in which the members share a machine and its disk.";
    String cause = quota ? "they come from other runs, under a CPU quota." : withoutQuota;
    // a table of more than two sizes may have no room for changes
    String subject = summary.values().size() > 2 ? "The figures" : "The changes";
    return new Block.Prose(
        EstimateTable.of(summary).isEmpty() ? "" : subject + " below differ because " + cause);
  }

  static Tone tone(Standing.Badge badge) {
    return switch (badge) {
      case RESULT -> Tone.GOOD;
      case PRELIMINARY, PARTIAL -> Tone.WARN;
      case INVALID -> Tone.BAD;
    };
  }
}
