package org.etcdbench.report.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.DoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NeighborsTest {
  private static final Pattern BAR =
      Pattern.compile("<rect [^>]*width=\"([\\d.]+)\" height=\"24\"");
  private static final Pattern TICKS =
      Pattern.compile("(?s)<g [^>]*font-size=\"11\"[^>]*>(.*?)</g>");

  private static SplitBar sync(String member, Unit unit, double value) {
    return new SplitBar(
        "t",
        unit,
        List.of(new SplitBar.Row(member, List.of(new SplitBar.Part("sync", value)))),
        null);
  }

  private static double length(String svg) {
    return Double.parseDouble(BAR.matcher(svg).results().findFirst().orElseThrow().group(1));
  }

  /** The labels of all axes, with their positions. */
  private static List<String> ticks(String svg) {
    return TICKS.matcher(svg).results().map(found -> found.group(1)).toList();
  }

  @Test
  void barsOfOneUnitAreProportionalWhateverTheirLabels() {
    Chart fast = sync("m1", Unit.MS, 2.45);
    Chart slow = sync("a member with a long name", Unit.MS, 28.8);
    List<Chart> both = List.of(fast, slow);

    assertThat(length(fast.svg("a", both)) / length(slow.svg("b", both)))
        .isCloseTo(2.45 / 28.8, within(0.001));
  }

  @Test
  void otherUnitsAndKindsDoNotChangeTheScale() {
    Chart chart = sync("m1", Unit.MS, 2.45);
    List<Chart> others = List.of(sync("db", Unit.DECIMAL_BYTES, 1e9), percentiles(500));

    assertThat(chart.svg("a", others)).isEqualTo(chart.svg("a"));
  }

  @Test
  void aBarTooShortForItsFiguresListsThem() {
    List<SplitBar.Part> parts =
        List.of(
            new SplitBar.Part("sync", 1.25), new SplitBar.Part("waiting: queues", "waiting", 2.5));
    Chart chart = new SplitBar("t", Unit.MS, List.of(new SplitBar.Row("m1", parts)), null);

    assertThat(chart.svg("a", List.of(sync("m2", Unit.MS, 200))))
        .contains(">sync 1.25, waiting 2.50<");
    assertThat(chart.svg("a")).doesNotContain(">sync 1.25, ");
  }

  static Stream<DoubleFunction<Chart>> kinds() {
    return Stream.of(
        NeighborsTest::percentiles,
        NeighborsTest::rates,
        NeighborsTest::curve,
        NeighborsTest::intervals);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void neighborsHaveTheSameAxes(DoubleFunction<Chart> kind) {
    Chart small = kind.apply(1.5);
    Chart large = kind.apply(12);
    List<Chart> both = List.of(small, large);

    assertThat(ticks(small.svg("a", both)))
        .isEqualTo(ticks(large.svg("b", both)))
        .isNotEqualTo(ticks(small.svg("a")));
    assertThat(small.narrowSvg("a", both).map(NeighborsTest::ticks))
        .isEqualTo(large.narrowSvg("b", both).map(NeighborsTest::ticks));
  }

  private static Chart percentiles(double ms) {
    List<PercentileChart.At> points =
        List.of(new PercentileChart.At(0, 1), new PercentileChart.At(100 - 1 / ms, ms));
    return new PercentileChart("t", List.of(new PercentileChart.Curve("c", points)), List.of());
  }

  private static Chart rates(double ms) {
    RateChart.Trial trial = new RateChart.Trial(100 * ms, ms, RateChart.Outcome.HOLDS);
    return new RateChart("t", "p99", List.of(trial), List.of(), null, List.of());
  }

  private static Chart curve(double ms) {
    CurveChart.Line line =
        new CurveChart.Line("c", List.of(new CurveChart.Value(1, ms, ms, ms, false)));
    return new CurveChart("t", "clients", "mean", Unit.MS, List.of(line), List.of());
  }

  private static Chart intervals(double ratio) {
    Interval interval = new Interval(ratio * 0.9, ratio * 1.1);
    return new IntervalChart(
        "t",
        0,
        List.of(
            new IntervalChart.Row("row " + ratio, ratio, interval, Call.WORSE, Call.WORSE.word())));
  }
}
