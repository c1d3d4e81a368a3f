package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.ValueBar;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.BarTable;
import org.etcdbench.report.doc.BarTable.Line;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.TextBars;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Subsets;
import org.etcdbench.report.util.Texts;

/** The bar charts on the first screen of the HTML page. Those of one unit share a scale. */
record SummaryBars(Summary summary) {
  /** More bars do not fit on one printed page. */
  private static final int MAX_BARS = 28;

  /** The share of a cell that the longest bar fills. The rest holds its figure. */
  static final double LONGEST_BAR = 0.85;

  /**
   * A chart of latencies that is drawn once the common scale is known.
   *
   * @param chart takes the latency of the longest bar on the page, in milliseconds
   */
  record Latencies(double greatestMs, DoubleFunction<BarTable> chart) {}

  /** The tests' charts, followed by that of the probe. */
  List<Block> blocks(Optional<Latencies> probe) {
    int maxTests = Math.max(1, MAX_BARS / Math.max(1, summary.values().size()));
    int omitted = summary.tests().size() - maxTests;
    List<String> notes = new ArrayList<>();
    if (numbersValues()) {
      notes.add(SummaryLabels.legend(summary));
    }
    if (omitted > 0) {
      notes.add(Units.count(omitted, "more test") + " in the Comparison section.");
    }
    List<TestRow> whole = Subsets.first(summary.tests(), maxTests);
    List<TestRow> shown =
        whole.stream().map(test -> test.withFirstFigures(SummaryRows.MAX_VALUES)).toList();
    if (whole.stream().anyMatch(test -> test.figures().size() > SummaryRows.MAX_VALUES)) {
      notes.add("Only the first " + SummaryRows.MAX_VALUES + " values have a bar.");
    }
    notes.add(
        SummaryLabels.uncertainLegend(
            summary, shown.stream().flatMap(test -> test.figures().stream().map(test::telling))));
    summary.marks().forEach(mark -> notes.add(SummaryLabels.footnote(summary, mark)));
    List<Group> groups = groups(shown);
    if (figures(groups, true).anyMatch(this::lacksPercentile)) {
      notes.add(percentileNote());
    }
    double greatestMs =
        Math.max(greatest(groups, true), probe.map(Latencies::greatestMs).orElse(0.0));
    double greatestPerSec = greatest(groups, false);
    List<BarTable> charts = new ArrayList<>();
    groups.forEach(group -> charts.add(chart(group, group.timed() ? greatestMs : greatestPerSec)));
    probe.ifPresent(reads -> charts.add(reads.chart().apply(greatestMs)));
    return List.of(
        new Block.Bars(SummaryLabels.measuredTitle(summary), charts),
        new Block.Prose(Texts.join(" ", notes.toArray(String[]::new))));
  }

  /** Each mix has a separate chart, together with its request kinds. */
  private List<Group> groups(List<TestRow> tests) {
    List<Group> groups = new ArrayList<>();
    List<TestRow> others = new ArrayList<>();
    for (int from = 0; from < tests.size(); ) {
      int end = from + 1;
      while (end < tests.size() && tests.get(end).part()) {
        end++;
      }
      if (end > from + 1) {
        groups.add(ofMix(tests.subList(from, end)));
      } else {
        others.add(tests.get(from));
      }
      from = end;
    }
    groups.addAll(ofOthers(others));
    return groups;
  }

  private Group ofMix(List<TestRow> tests) {
    TestRow whole = tests.get(0);
    String title =
        Texts.join(", ", whole.name(), SummaryLabels.load(summary, whole), whole.details());
    return new Group(
        withQuota(title, whole), tests, test -> test.part() ? test.operation() : "All requests");
  }

  /** Groups tests by load or by name, whichever gives fewer charts. */
  private List<Group> ofOthers(List<TestRow> tests) {
    boolean byLoad = distinct(tests, TestRow::load) <= distinct(tests, TestRow::name);
    Function<TestRow, String> title = test -> withQuota(byLoad ? test.load() : test.name(), test);
    Function<TestRow, String> name = byLoad ? TestRow::name : TestRow::load;
    return Groups.map(tests, title, (heading, own) -> new Group(heading, own, name)).stream()
        .sorted(
            Comparator.comparing((Group group) -> group.tests().get(0).quota().isEmpty())
                .thenComparingDouble(Group::order))
        .toList();
  }

  private String withQuota(String title, TestRow test) {
    boolean onlyOthersHaveOne =
        test.quota().isEmpty()
            && !test.partlyThrottled()
            && distinct(summary.tests(), TestRow::quota) > 1;
    return Texts.join(", ", title, onlyOthersHaveOne ? "no CPU quota" : test.quota());
  }

  private static long distinct(List<TestRow> tests, Function<TestRow, String> of) {
    return tests.stream().map(of).distinct().count();
  }

  /** The tests of one chart. */
  private record Group(String title, List<TestRow> tests, Function<TestRow, String> name) {
    private boolean mixed() {
      return tests.stream().anyMatch(TestRow::part);
    }

    private double greatestPerSec() {
      return tests.stream()
          .flatMap(test -> test.figures().stream())
          .mapToDouble(Figures::perSec)
          .filter(Double::isFinite)
          .max()
          .orElse(Double.NaN);
    }

    /** Whether the bars show latency, because the throughput is fixed or unknown. */
    private boolean timed() {
      return tests.stream().allMatch(TestRow::open) || Double.isNaN(greatestPerSec());
    }

    /** Sorts by descending throughput. Fixed rates keep their order. */
    private double order() {
      return timed() ? 0 : -greatestPerSec();
    }
  }

  /** The phases that have bars of their own. */
  private Stream<Figures> phases(Group group, TestRow test) {
    return group.mixed() && !test.part() && !summary.compares()
        ? test.figures().stream().flatMap(one -> one.phases().stream())
        : Stream.empty();
  }

  /** The figures of every line in the charts of latency, or in those of throughput. */
  private Stream<Figures> figures(List<Group> groups, boolean timed) {
    return groups.stream()
        .filter(group -> group.timed() == timed)
        .flatMap(
            group ->
                group.tests().stream()
                    .flatMap(test -> Stream.concat(phases(group, test), test.figures().stream())));
  }

  private double greatest(List<Group> groups, boolean timed) {
    return figures(groups, timed)
        .filter(one -> hasBar(one, timed))
        .mapToDouble(one -> value(one, timed))
        .max()
        .orElse(0);
  }

  private static double value(Figures figures, boolean timed) {
    return timed ? figures.latencyMs() : figures.perSec();
  }

  private static boolean valid(Figures figures, boolean timed) {
    return timed ? SummaryLabels.hasLatency(figures) : figures.usable();
  }

  private static boolean hasBar(Figures figures, boolean timed) {
    return valid(figures, timed) && Double.isFinite(value(figures, timed));
  }

  /** Why figures have no bar. */
  private String missing(Figures figures, boolean timed) {
    if (figures.runs() == 0) {
      return "no data";
    }
    if (!valid(figures, timed)) {
      return "invalid: " + figures.problem();
    }
    if (figures.perSec() == 0) {
      return "no request completed";
    }
    // the maximum is never withheld, so only an imported test lacks it
    if (!timed || Double.isNaN(figures.longestMs())) {
      return "not reported";
    }
    return lacksPercentile(figures)
        ? "no " + SummaryLabels.latency(summary) + "; slowest " + Units.time(figures.longestMs())
        : "withheld: load generator delays";
  }

  private boolean lacksPercentile(Figures figures) {
    return summary.latency().leastOk() > 1
        && valid(figures, true)
        && Double.isNaN(figures.latencyMs())
        && Double.isFinite(figures.longestMs());
  }

  private String percentileNote() {
    return "A test has no "
        + SummaryLabels.latency(summary)
        + " if it made fewer than "
        + Units.number(summary.latency().leastOk())
        + " requests, or if delays of the load generator distorted it.";
  }

  private BarTable chart(Group group, double greatest) {
    boolean timed = group.timed();
    List<BarTable.Entry> tests = new ArrayList<>();
    for (TestRow test : group.tests()) {
      String label =
          Texts.join(", ", group.name().apply(test), group.mixed() ? "" : test.details());
      phases(group, test).map(phase -> phase(test, phase, timed, greatest)).forEach(tests::add);
      List<Line> lines =
          test.figures().stream().map(one -> line(test, one, timed, greatest)).toList();
      String mark = test.marks().contains(Mark.SHARED_CPUS) ? " " + Mark.SHARED_CPUS.symbol() : "";
      tests.add(new BarTable.Entry(label + mark, lines));
    }
    return new BarTable(
        group.title(),
        summary.values().size() > 1 ? SummaryLabels.key(summary) : "",
        timed ? summary.latencyName() : "requests/s",
        timed ? "requests/s" : summary.latencyName(),
        summary.compares(),
        tests);
  }

  private BarTable.Entry phase(TestRow test, Figures phase, boolean timed, double greatest) {
    return new BarTable.Entry(
        RowWords.capitalized(phase.value()), List.of(line(test, phase, timed, greatest)));
  }

  private Line line(TestRow test, Figures figures, boolean timed, double greatest) {
    String ms =
        timed ? SummaryLabels.latencyText(summary, test, figures) : test.latencyText(figures);
    boolean throttled = !ms.isEmpty() && figures.throttled();
    String latency =
        (ms.equals(Units.ms(figures.latencyMs())) ? Units.time(figures.latencyMs()) : ms + " ms")
            + (throttled ? " " + Mark.THROTTLED.symbol() : "");
    boolean drawn = hasBar(figures, timed);
    return new Line(
        label(figures.value()),
        drawn
            ? ValueBar.svg(
                Math.max(0, summary.values().indexOf(figures.value())),
                greatest > 0 ? LONGEST_BAR * value(figures, timed) / greatest : 0)
            : "",
        timed ? latency : SummaryLabels.marked(test, figures, test.rateText(figures)),
        drawn ? "" : missing(figures, timed),
        change(test, figures, timed ? figures.latency() : figures.throughput()),
        timed ? rate(figures) : latency);
  }

  /** The names of results and environments can be too long for their column. */
  private boolean numbersValues() {
    return summary.values().size() > 1 && summary.key().ofScenario().isEmpty();
  }

  String label(String value) {
    return numbersValues() && summary.values().contains(value)
        ? SummaryLabels.heading(summary, value)
        : value;
  }

  private static String rate(Figures figures) {
    String done = Units.number(figures.perSec());
    String offered = Units.number(figures.offeredPerSec());
    if (figures.keptUp() || Double.isNaN(figures.offeredPerSec())) {
      return done;
    }
    // a backlog can be too small to show in the rate
    return done.equals(offered) && figures.fellBehind() && !figures.usable()
        ? SummaryLabels.problem(figures).text()
        : done + " of " + offered;
  }

  /** Of two tests that have latencies, one that fell behind still has a change in them. */
  private Table.Cell change(TestRow test, Figures figures, Change change) {
    if (change.kind() != Change.Kind.UNKNOWN) {
      return SummaryLabels.changeCell(test, change);
    }
    return figures.usable() ? Table.Cell.EMPTY : SummaryLabels.problem(figures);
  }

  /** The headline's measured throughputs and latencies, for formats without pictures. */
  Stream<Block> text() {
    return summary.headline().changes().stream()
        .filter(
            change ->
                change.basis() == HeadlineChange.Basis.MEASURED && change.metric().cost().isEmpty())
        .map(
            change ->
                TextBars.of(
                    change.test() + ": " + change.metric().title(),
                    List.of(text(change, change.base()), text(change, change.other()))));
  }

  private TextBars.Bar text(HeadlineChange change, HeadlineChange.Side side) {
    return new TextBars.Bar(
        SummaryLabels.value(summary, side.value()),
        side.figure(),
        change.metric().equals(Metrics.QPS)
            ? Units.number(side.figure()) + "/s"
            : Units.time(side.figure()));
  }
}
