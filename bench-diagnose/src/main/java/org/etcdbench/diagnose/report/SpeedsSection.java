package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.rules.MemberSpeeds;
import org.etcdbench.diagnose.rules.MemberSpeeds.Member;
import org.etcdbench.diagnose.rules.QuorumWait;
import org.etcdbench.report.chart.BarChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;

/** The voters' syncs and round trips, as charts and a table. */
record SpeedsSection(MemberSpeeds speeds, Optional<QuorumWait> quorumWait) {
  private static final String UNKNOWN = "-";

  /** Round trips are drawn only if a member is far. */
  List<Block> charts() {
    if (speeds.members().isEmpty()) {
      return List.of();
    }
    List<Figure> figures = new ArrayList<>();
    figures.add(
        chart(
            "syncs",
            "Mean time of a WAL sync, " + period(),
            one -> Optional.of(one.syncMs()),
            quorumWait.map(QuorumWait::disks).orElse(Set.of()),
            "slow"));
    quorumWait
        .map(QuorumWait::far)
        .filter(far -> !far.isEmpty())
        .map(
            far ->
                chart("round-trips", "Round trip to the leader", Member::roundTripMs, far, "far"))
        .ifPresent(figures::add);
    return List.of(new Block.Plots(figures));
  }

  /** A bar's label selects its color, so the affected members share one. */
  private Figure chart(
      String id,
      String title,
      Function<Member, Optional<Double>> ms,
      Set<String> affected,
      String label) {
    List<BarChart.Group> groups = new ArrayList<>();
    for (Member member : speeds.members()) {
      String series = affected.contains(member.name()) ? label : "";
      ms.apply(member)
          .map(value -> List.of(new BarChart.Bar(series, value, null)))
          .ifPresent(bars -> groups.add(new BarChart.Group(name(member), bars)));
    }
    return Figure.of(new BarChart(title, Unit.MS, groups), id);
  }

  /** Empty without members. */
  Optional<Section> section() {
    Table table =
        Table.of(
            "",
            "Syncs and commits are those " + period() + ".",
            List.of("voter", "mean sync", "p99 of syncs", "p99 of commits", "round trip"),
            1,
            speeds.members().stream().map(SpeedsSection::row).toList());
    return Optional.of(new Section("members", "Members", "", List.of(table)))
        .filter(any -> !speeds.members().isEmpty());
  }

  private static List<String> row(Member member) {
    return List.of(
        name(member),
        QuorumText.ms(member.syncMs()),
        member.syncP99().map(LatencyMetric.Range::text).orElse(UNKNOWN),
        member.commitP99().map(LatencyMetric.Range::text).orElse(UNKNOWN),
        member.roundTripMs().map(QuorumText::ms).orElse(UNKNOWN));
  }

  private static String name(Member member) {
    return member.name() + (member.leader() ? " (leader)" : "");
  }

  private String period() {
    return speeds.recent() ? "between the two readings" : "since each member's start";
  }
}
