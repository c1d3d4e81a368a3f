package org.etcdbench.report.html;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.chart.ValueBar;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.html.Sheet.Badge;
import org.etcdbench.report.html.Sheet.Goal;
import org.etcdbench.report.internal.doc.BarTable;
import org.etcdbench.report.internal.doc.BarTable.Line;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/** Lays out what the summary says, with a picture of its figures. */
final class SheetPart {
  /** Of all pictures; more do not fit one printed page. */
  private static final int MOST_LINES = 28;

  /** Of the room of a bar: the rest is for its figure. */
  private static final double LONGEST_BAR = 0.85;

  private static final String ALL = "All requests";

  private static final String OWN_MACHINES = "./etcd-bench run open-load --endpoints URL,...";

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private final Summary summary;
  private final BenchResult result;

  private SheetPart(Reading reading) {
    this.summary = reading.summary();
    this.result = reading.result();
  }

  static Sheet of(Reading reading, String title) {
    return new SheetPart(reading).sheet(title);
  }

  private Sheet sheet(String title) {
    int most = Math.max(1, MOST_LINES / Math.max(1, summary.values().size()));
    List<TestRow> shown = summary.tests().stream().limit(most).toList();
    int left = summary.tests().size() - shown.size();
    return new Sheet(
        title.isBlank() ? summary.title() : title,
        circumstances(result),
        badge(summary.standing()),
        summary.headline().isEmpty() ? summary.answer() : summary.headline().heading(),
        summary.objectives().stream().flatMap(this::goals).toList(),
        pictures(shown),
        further(left),
        facts(),
        headline());
  }

  private String further(int omittedTests) {
    return Stream.concat(
            omittedTests > 0
                ? Stream.of(Units.count(omittedTests, "more test") + " in the Comparison section.")
                : Stream.empty(),
            summary.marks().stream().map(Mark::footnote))
        .collect(Collectors.joining(" "));
  }

  private List<Sheet.KeyLine> headline() {
    return Stream.concat(
            summary.headline().lines().stream()
                .map(line -> new Sheet.KeyLine(line.label(), line.text(), Tone.of(line.change()))),
            Stream.concat(summary.headline().remarks().stream(), summary.explanation().stream())
                .map(text -> new Sheet.KeyLine("", text, Tone.NEUTRAL)))
        .toList();
  }

  private Badge badge(Standing standing) {
    String sure = (standing.reason() + " " + summary.certainty()).strip();
    Tone tone =
        switch (standing.badge()) {
          case RESULT -> Tone.GOOD;
          case PRELIMINARY, PARTIAL -> Tone.WARN;
          case INVALID -> Tone.BAD;
        };
    return new Badge(tone, standing.badge().name(), sure, standing.command());
  }

  /** When, where and with what it was measured, briefly. */
  static List<String> circumstances(BenchResult result) {
    Environment environment = result.environment();
    List<String> parts = new ArrayList<>();
    parts.add((result.imported() ? "imported " : "") + DAY.format(result.startedAt()));
    // its addresses are no business of a meeting
    boolean existing = environment.existingCluster();
    parts.add(existing ? "existing cluster" : environment.cluster());
    if (!environment.usableCpus().isEmpty()) {
      String model = environment.cpuModel().isBlank() ? "" : " (" + environment.cpuModel() + ")";
      parts.add(environment.usableCpus() + " CPUs" + model);
    }
    List<Integer> sizes =
        result.scenarios().stream()
            .map(ScenarioResult::scenario)
            .map(scenario -> scenario.data().valueSizeBytes())
            .distinct()
            .toList();
    if (sizes.size() == 1 && !result.imported()) {
      parts.add(sizes.get(0) + "-byte values");
    }
    return parts.stream().filter(part -> !part.isBlank()).toList();
  }

  /** What became of a target, for each value of the compared key. */
  private Stream<Goal> goals(Objective objective) {
    return objective.outcomes().stream()
        .map(
            outcome -> {
              String worst =
                  objective.slo().figure().atMost()
                      ? Units.time(outcome.worst())
                      : Units.number(outcome.worst()) + "/s";
              String value = summary.compares() ? value(outcome.value()) + ": " : "";
              String test = outcome.test().isEmpty() ? "" : " (" + outcome.test() + ")";
              return switch (outcome.verdict()) {
                case MET -> goal(Tone.GOOD, "pass", objective, value + worst);
                case MISSED -> goal(Tone.BAD, "fail", objective, value + worst + test);
                case UNKNOWN ->
                    goal(Tone.WARN, "unknown", objective, value + whyUnknown(objective, outcome));
              };
            });
  }

  private static String whyUnknown(Objective objective, Objective.Outcome outcome) {
    if (objective.loadReduced()) {
      return "not checked without --saturate";
    }
    return outcome.skipped() > 0 ? "not measured without throttling" : "too few requests";
  }

  private static Goal goal(Tone tone, String word, Objective objective, String text) {
    return new Goal(tone, word, objective.slo().text() + ", " + text);
  }

  private String value(String value) {
    return summary.key().ofScenario().map(key -> Words.value(key, value)).orElse(value);
  }

  /** A mix and its kinds have a picture of their own. */
  private List<BarTable> pictures(List<TestRow> tests) {
    List<BarTable> pictures = new ArrayList<>();
    List<TestRow> others = new ArrayList<>();
    for (int from = 0; from < tests.size(); ) {
      int end = from + 1;
      while (end < tests.size() && tests.get(end).part()) {
        end++;
      }
      if (end > from + 1) {
        pictures.add(ofMix(tests.subList(from, end)));
      } else {
        others.add(tests.get(from));
      }
      from = end;
    }
    pictures.addAll(ofOthers(others));
    return pictures;
  }

  private BarTable ofMix(List<TestRow> tests) {
    TestRow whole = tests.get(0);
    String title =
        Stream.of(whole.name(), whole.load(), whole.details())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", "));
    return picture(
        new Group(withQuota(title, whole), tests), test -> test.part() ? test.operation() : ALL);
  }

  /** Tests of one load share a scale, or else those of one name. */
  private List<BarTable> ofOthers(List<TestRow> tests) {
    boolean byLoad = distinct(tests, TestRow::load) <= distinct(tests, TestRow::name);
    Function<TestRow, String> title = test -> withQuota(byLoad ? test.load() : test.name(), test);
    Function<TestRow, String> name = byLoad ? TestRow::name : TestRow::load;
    Map<String, List<TestRow>> groups =
        tests.stream()
            .collect(Collectors.groupingBy(title, LinkedHashMap::new, Collectors.toList()));
    return groups.entrySet().stream()
        .map(group -> new Group(group.getKey(), group.getValue()))
        .sorted(
            Comparator.comparing((Group group) -> group.tests().get(0).quota().isEmpty())
                .thenComparingDouble(Group::order))
        .map(group -> picture(group, name))
        .toList();
  }

  private String withQuota(String title, TestRow test) {
    boolean onlyOthersHaveOne =
        test.quota().isEmpty() && distinct(summary.tests(), TestRow::quota) > 1;
    return Stream.of(title, onlyOthersHaveOne ? "no CPU quota" : test.quota())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static long distinct(List<TestRow> tests, Function<TestRow, String> of) {
    return tests.stream().map(of).distinct().count();
  }

  /** Tests with one scale. */
  private record Group(String title, List<TestRow> tests) {
    private double greatest(ToDoubleFunction<Figures> of) {
      return tests.stream()
          .flatMap(test -> test.figures().stream())
          .mapToDouble(of)
          .filter(Double::isFinite)
          .max()
          .orElse(Double.NaN);
    }

    /** Whether the latency tells more than the throughput, which was given or is not known. */
    private boolean timed() {
      return tests.stream().allMatch(TestRow::open) || Double.isNaN(greatest(Figures::perSec));
    }

    /** The load that a cluster does most under comes first; rates stay as they are. */
    private double order() {
      return timed() ? 0 : -greatest(Figures::perSec);
    }
  }

  private BarTable picture(Group group, Function<TestRow, String> name) {
    boolean timed = group.timed();
    double greatest = group.greatest(timed ? Figures::latencyMs : Figures::perSec);
    List<BarTable.Entry> tests = new ArrayList<>();
    for (TestRow test : group.tests()) {
      boolean mixed = group.tests().stream().anyMatch(TestRow::part);
      String label =
          Stream.of(name.apply(test), mixed ? "" : test.details())
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(", "));
      if (mixed && !test.part() && !summary.compares()) {
        test.figures().stream()
            .flatMap(one -> one.phases().stream())
            .map(phase -> phase(test, phase, timed, greatest))
            .forEach(tests::add);
      }
      List<Line> lines =
          test.figures().stream().map(one -> line(test, one, timed, greatest)).toList();
      String mark = test.marks().contains(Mark.SHARED_CPUS) ? " " + Mark.SHARED_CPUS.symbol() : "";
      tests.add(new BarTable.Entry(label + mark, lines));
    }
    return new BarTable(
        group.title(),
        summary.values().size() > 1 ? summary.key().label().replace('_', ' ') : "",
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
    double value = timed ? figures.latencyMs() : figures.perSec();
    String ms = test.latencyText(figures);
    boolean throttled = !ms.isEmpty() && test.marks().contains(Mark.THROTTLED);
    String latency =
        (ms.equals(Units.ms(figures.latencyMs())) ? Units.time(figures.latencyMs()) : ms + " ms")
            + (throttled ? " " + Mark.THROTTLED.symbol() : "");
    boolean drawn = figures.usable() && value <= greatest && greatest > 0;
    return new Line(
        figures.value(),
        drawn
            ? ValueBar.svg(
                Math.max(0, summary.values().indexOf(figures.value())),
                LONGEST_BAR * value / greatest)
            : "",
        timed ? latency : test.rateText(figures),
        change(test, figures, timed ? figures.latency() : figures.throughput()),
        timed ? rate(figures) : latency);
  }

  private static String rate(Figures figures) {
    String done = Units.number(figures.perSec());
    return figures.keptUp() || Double.isNaN(figures.offeredPerSec())
        ? done
        : done + " of " + Units.number(figures.offeredPerSec());
  }

  /** Why figures are invalid stands in the badge, and of each below. */
  private Table.Cell change(TestRow test, Figures figures, Change change) {
    if (!figures.usable()) {
      return new Table.Cell("invalid", "", Tone.BAD);
    }
    boolean comparable = test.of(summary.values().get(0)).filter(Figures::usable).isPresent();
    return comparable ? new Table.Cell(change.text(), "", Tone.of(change)) : Table.Cell.EMPTY;
  }

  private boolean onTestMembers() {
    return !result.imported()
        && !result.environment().existingCluster()
        && result.environment().hosts() == null;
  }

  private List<Sheet.Fact> facts() {
    List<Sheet.Fact> facts = new ArrayList<>();
    facts.add(new Sheet.Fact("Fault tolerance", summary.separateFaultTolerance(), ""));
    facts.add(new Sheet.Fact("Targets", summary.skippedTests().orElse(""), ""));
    // such as: CPU (10 of 14)
    String bottleneck = summary.bottleneck().replaceAll("\\d+ of \\d+", "$0 measurements");
    facts.add(new Sheet.Fact("Bottleneck", bottleneck, ""));
    // what the machine gave to each member is a sentence of the summary too
    facts.add(new Sheet.Fact("Machine", String.join(" ", summary.caveats()), ""));
    if (summary.standing().badge() == Standing.Badge.RESULT && onTestMembers()) {
      facts.add(
          new Sheet.Fact(
              "Next",
              "Measure the request rates that your own cluster can sustain:",
              OWN_MACHINES));
    }
    return facts.stream().filter(fact -> !fact.text().isBlank()).toList();
  }
}
