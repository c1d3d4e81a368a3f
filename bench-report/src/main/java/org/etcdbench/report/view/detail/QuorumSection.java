package org.etcdbench.report.view.detail;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.chart.SplitBar;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.quorum.Explanation;
import org.etcdbench.report.summary.IdenticalMembers;

/** Shows which members a write waits for. */
public final class QuorumSection {
  private QuorumSection() {}

  /** Empty without the metrics of all members. */
  public static Optional<Section> of(ReportContext context, List<BenchResult> results) {
    Explanation explanation = IdenticalMembers.explanation(results, context.comparison());
    List<Explanation.Size> sizes =
        explanation.sizes().stream().filter(size -> size.members() > 1).toList();
    if (sizes.isEmpty()) {
      return Optional.empty();
    }
    Section section =
        new Section(
            "quorum",
            "Quorum",
            "When each member acknowledges a write, and which members the leader waits for.",
            List.of(new Block.Graphic(() -> charts(sizes), Table.all(explanation.tables()))));
    boolean unremarkable = explanation.answer().isEmpty() && explanation.risk().isEmpty();
    return Optional.of(unremarkable ? section : section.opened());
  }

  private static List<Block> charts(List<Explanation.Size> sizes) {
    return List.of(
        new Block.Items(
            sizes.stream()
                .map(
                    size ->
                        size.members()
                            + " members: "
                            + String.join(" ", Explanation.sentences(size)))
                .toList()),
        new Block.Plots(
            sizes.stream()
                .map(size -> Figure.of(chart(size), "quorum-" + size.members()))
                .toList()));
  }

  private static SplitBar chart(Explanation.Size size) {
    QuorumRun run = size.test().typicalRun();
    Quorum quorum = run.quorum();
    return new SplitBar(
        size.members() + " members, time to acknowledge a write in run " + run.run().run(),
        Unit.MS,
        quorum.inOrder().stream()
            .map(
                member ->
                    new SplitBar.Row(
                        member.name() + (member.equals(quorum.leader()) ? " (leader)" : ""),
                        List.of(
                            new SplitBar.Part("WAL sync", member.syncMs()),
                            new SplitBar.Part("round trip", member.roundTripMs()))))
            .toList(),
        new SplitBar.Divider(quorum.size(), "quorum of " + quorum.size()));
  }
}
