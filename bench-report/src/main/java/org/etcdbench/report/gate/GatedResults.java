package org.etcdbench.report.gate;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.metric.SideBySide;
import org.etcdbench.report.trend.ReferenceBuild;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** The results behind a decision, which give its builds and tests names for people. */
public final class GatedResults {
  private final BenchResult baseline;
  private final BenchResult result;
  private final Supplier<Function<ScenarioResult, String>> names;
  private final Supplier<Map<String, List<ScenarioResult>>> rowsByLabel;

  /** Takes the newest result of the baseline, and the judged result. */
  public GatedResults(BenchResult baseline, BenchResult result) {
    this.baseline = baseline;
    this.result = result;
    this.names = Suppliers.memoize(() -> namesIn(result));
    this.rowsByLabel =
        Suppliers.memoize(() -> Groups.by(result.scenarios(), RowLabels.ofAllKeys()::of));
  }

  /** The judged build, and its reference if the two were measured together. */
  List<Block.Fact> builds(GateReport report) {
    return Stream.of(
            new Block.Fact("Build", build(report)),
            new Block.Fact("Reference", isPair(report) ? identity(baseline) : ""))
        .filter(fact -> !fact.value().isEmpty())
        .toList();
  }

  /** The judged build, with the settings that its reference lacks; empty if nothing is known. */
  String build(GateReport report) {
    List<String> settings =
        new ArrayList<>(isPair(report) ? result.profile().overrides() : List.of());
    settings.removeAll(baseline.profile().overrides());
    return Texts.join(", ", identity(result), String.join(" ", settings));
  }

  private boolean isPair(GateReport report) {
    return !report.samplesAreResults() && InterleavingCheck.of(baseline, result);
  }

  /**
   * Such as {@code etcd 3.5.16, commit f20bbad, /opt/mine/etcd}; empty if nothing is known. A path
   * is the same every night, so a checksum stands in for a missing commit.
   */
  static String identity(BenchResult of) {
    String version = of.environment().etcdVersion();
    return Texts.join(
        ", ",
        version.isBlank() ? "" : "etcd " + version,
        ReferenceBuild.revision(
                of.environment().etcdCommit(), of.profile().pairSide().map(PairSide::binarySha256))
            .orElse(""),
        SideNames.binary(of));
  }

  /** Empty unless the two builds were loaded at the same time. */
  Optional<SideBySideView> sideBySide(GateAnswer answer) {
    List<BenchResult> pair = List.of(baseline, result);
    return SideBySide.of(result.environment())
        .filter(any -> isPair(answer.report()))
        .map(any -> new SideBySideView(SideNames.of(pair), pair, answer));
  }

  /** The name of a test, with the settings that tell it from the others. */
  String name(GatedRow gated) {
    return names.get().apply(row(gated));
  }

  private static Function<ScenarioResult, String> namesIn(BenchResult result) {
    if (SideBySide.of(result.environment()).isPresent()) {
      return SideBySideView.namesIn(result.scenarios());
    }
    RowWords words = RowWords.of(result.scenarios(), Set.of());
    return row -> RowWords.capitalized(words.of(row));
  }

  ScenarioResult row(GatedRow gated) {
    return Objects.requireNonNull(rowsByLabel.get().get(gated.lasting())).get(0);
  }
}
