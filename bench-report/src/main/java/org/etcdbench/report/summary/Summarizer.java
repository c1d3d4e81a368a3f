package org.etcdbench.report.summary;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.common.internal.Results;
import org.etcdbench.report.common.internal.StatedKeys;
import org.etcdbench.report.common.internal.Texts;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.internal.ComparedRows;
import org.etcdbench.report.compare.internal.CompletedRuns;
import org.etcdbench.report.compare.internal.ImportMatching;
import org.etcdbench.report.compare.internal.InvocationSpread;
import org.etcdbench.report.compare.internal.QuotaBoundary;
import org.etcdbench.report.compare.internal.SweptSetting;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.internal.run.CpuTimeMethod;
import org.etcdbench.report.summary.internal.run.FaultTolerance;
import org.etcdbench.report.summary.internal.run.IdenticalMembers;
import org.etcdbench.report.summary.internal.run.Title;
import org.etcdbench.report.summary.internal.sizing.KubernetesAnswer;
import org.etcdbench.report.summary.internal.status.FailedCalls;
import org.etcdbench.report.summary.internal.status.ProblemWords;
import org.etcdbench.report.summary.internal.status.SlowWatchers;
import org.etcdbench.report.table.PhaseLine;

/** Assembles a {@link Summary} from its parts. */
final class Summarizer {
  /** The share of requests that a brief stall may delay beyond the window of a valid test. */
  private static final double STALL_SHARE = 0.1;

  /** With any run that was stopped to protect other clients, which the other fields leave out. */
  private final List<BenchResult> stored;

  private final Comparison ofStored;

  private final List<BenchResult> results;
  private final Comparison comparison;
  private final List<Slo> slos;
  private final Differences differences;
  private final RowWords words;
  private final Metric latency;
  private final MachineEffects effects;
  private final OtherClients otherClients;
  private final OtherTraffic traffic;
  private final MemberRemarks members;
  private final KeyFigures keyFigures;
  private final List<KeyFigure> figures;

  /** Creates a summarizer for a comparison of one or more results. */
  Summarizer(List<BenchResult> stored, Comparison ofStored, List<Slo> slos) {
    this.stored = List.copyOf(stored);
    this.ofStored = ofStored;
    this.results = stored.stream().map(CompletedRuns::of).toList();
    this.comparison = CompletedRuns.of(ofStored, stored);
    this.slos = List.copyOf(slos);
    this.differences = Differences.of(comparison);
    List<ScenarioResult> rows = ImportMatching.naming(comparison);
    this.words = RowWords.without(comparison.key(), rows);
    this.effects = new MachineEffects(results, comparison);
    this.otherClients = new OtherClients(comparison, words);
    this.traffic = new OtherTraffic(results, comparison);
    this.members =
        new MemberRemarks(results, comparison, IdenticalMembers.explanation(results, comparison));
    this.keyFigures = new KeyFigures(results, comparison);
    this.figures = keyFigures.all();
    this.latency = keyFigures.latency();
  }

  private Stream<ScenarioResult> rows() {
    return ComparedRows.of(comparison).map(Comparison.Row::result);
  }

  Summary summary() {
    Function<Comparison.Group, TestRow> test = testsByGroup();
    List<TestRow> tests = comparison.groups().stream().map(test).toList();
    List<TestRow> wholes = tests.stream().filter(one -> !one.part()).toList();
    List<TestRow> headlineTests = headlineGroups().map(test).toList();
    Function<KeyFigure, TestRow> testOf = figure -> test.apply(figure.source().group());
    Headlines headlines =
        new Headlines(
            comparison,
            effects,
            differences,
            figures.stream().map(keyFigures::orEstimate).toList(),
            testOf);
    String sufficient = sufficient();
    String onlyMeasured = SeparateMachines.onlyMeasured(keyFigures, figures);
    Headline key =
        headlines.headline(
            List.of(onlyMeasured, sufficient, uncompared(headlineTests)), findings());
    Standing standing = standing(tests, wholes, headlines);
    LargestChanges largest = new LargestChanges(comparison, effects, words, latency, test);
    Headline ofTests =
        key.isEmpty() ? headlines.withoutFigures(sufficient) : withLargest(key, largest);
    Optional<String> undecided = undecided(ofTests, largest, standing);
    WorstOutcome worst =
        new WorstOutcome(
            comparison, effects, differences, largest, ofTests, headlines.leading(key));
    Headline headline =
        new FinalHeadline(headlines, otherClients, traffic, results.size() > 1)
            .of(worst, undecided);
    RunSentences answer = sentences(test, testOf);
    String text = headline.isEmpty() ? text(answer, sufficient) : headline.text();
    List<String> remarks = new ArrayList<>(ImportedChecks.sentences(comparison));
    if (headline.isEmpty() && !remarks.isEmpty()) {
      text = Texts.join(" ", remarks.remove(0), text);
    }
    remarks.addAll(explanation(headline, undecided.isEmpty() && !traffic.differs()));

    List<String> warnings = new Warnings(results, answerRows(headline)).all();
    return new Summary(
        Title.of(results, comparison),
        standing,
        text,
        headline.isEmpty() ? answer.certainty() : headlines.certainty(headline),
        comparison.key(),
        comparison.values(),
        latency,
        tests,
        slos.stream().map(slo -> Objectives.of(slo, stored, ofStored, words)).toList(),
        FaultTolerance.of(rows().toList()),
        effects.limitedByOwnQuota() ? "" : bottleneck(wholes),
        caveats(warnings),
        notes(),
        headline,
        remarks,
        warnings);
  }

  private Function<Comparison.Group, TestRow> testsByGroup() {
    // keyed by identity, because equals() on groups would compare all their runs
    IdentityHashMap<Comparison.Group, TestRow> byGroup = new IdentityHashMap<>();
    comparison.groups().forEach(group -> byGroup.put(group, test(group)));
    return group -> Objects.requireNonNull(byGroup.get(group));
  }

  /** Whether the members suffice for a Kubernetes cluster; empty for other results. */
  private String sufficient() {
    return results.size() == 1
        ? KubernetesAnswer.of(ComparedRows.of(comparison).toList(), results.get(0).environment())
        : "";
  }

  private Headline withLargest(Headline key, LargestChanges largest) {
    return results.size() > 1 ? largest.addTo(key) : key;
  }

  private RunSentences sentences(
      Function<Comparison.Group, TestRow> test, Function<KeyFigure, TestRow> testOf) {
    return new RunSentences(
        comparison.key(),
        Title.members(comparison),
        latency,
        headlineGroups().filter(group -> !ImportedChecks.judge(group)).map(test).toList(),
        throughputs(figures, testOf),
        singleClient(test),
        ramps());
  }

  /**
   * The sentences that follow the headline.
   *
   * @param dueToMembers whether a change can be attributed to the members
   */
  private List<String> explanation(Headline headline, boolean dueToMembers) {
    List<String> sentences = new ArrayList<>();
    QuotaBoundary.explanation(comparison).ifPresent(sentences::add);
    SlowWatchers.sentence(results).ifPresent(sentences::add);
    sentences.addAll(FailedCalls.sentences(results));
    otherClients
        .sentence()
        .filter(any -> headline.conclusion().isEmpty() || !otherClients.comparesTwo())
        .ifPresent(sentences::add);
    members.sentences(dueToMembers).stream()
        .filter(text -> !headline.conclusion().contains(text))
        .forEach(sentences::add);
    traffic
        .sentence()
        .filter(text -> !headline.conditions().contains(text))
        .ifPresent(sentences::add);
    return sentences;
  }

  private List<String> caveats(List<String> warnings) {
    List<String> conditions =
        Caveats.of(results, comparison, SeparateMachines.withheld(keyFigures, figures));
    return Stream.concat(conditions.stream(), warnings.stream()).toList();
  }

  /**
   * Targets, curves, invalid tests and comparisons of results make every row part of the answer.
   */
  private AnswerRows answerRows(Headline headline) {
    boolean onlyHeadline =
        results.size() == 1
            && results.get(0).valid()
            && !headline.conclusion().isEmpty()
            && slos.isEmpty()
            && SweptSetting.of(comparison).isEmpty();
    return onlyHeadline
        ? AnswerRows.ofHeadline(figures.stream().map(keyFigures::orEstimate).toList())
        : AnswerRows.ofAll(results);
  }

  private Standing standing(List<TestRow> tests, List<TestRow> wholes, Headlines headlines) {
    // parts repeat the problems of their test, but can also have their own
    boolean onlyPartsInvalid = usable(wholes) && !rows().allMatch(row -> row.verdict().valid());
    boolean separateRuns =
        !figures.isEmpty()
            && figures.stream().allMatch(one -> one.source().method() == CpuTimeMethod.ONE_CPU);
    Standing standing =
        Standings.of(
            stored,
            onlyPartsInvalid ? tests : wholes,
            new Standings.HeadlineRuns(headlineRuns(), separateRuns));
    if (results.size() == 1 && headlines.needsMoreRuns()) {
      return Standings.withMoreRuns(standing, results.get(0), headlineRuns().orElseThrow());
    }
    return standing;
  }

  /** The cause and the effect on reads, for the conclusion of a scale-out. */
  private String findings() {
    return results.size() == 1
        ? ""
        : Texts.join(
            " ",
            members.mainCause().filter(any -> !traffic.differs()).orElse(""),
            otherClients.loss().orElse(""));
  }

  private static boolean usable(List<TestRow> tests) {
    return tests.stream().flatMap(test -> test.figures().stream()).allMatch(Figures::usable);
  }

  /** The answer if separate invocations have no significant change in any test. */
  private Optional<String> undecided(Headline headline, LargestChanges largest, Standing standing) {
    boolean complete =
        standing.badge() == Standing.Badge.RESULT || standing.badge() == Standing.Badge.PRELIMINARY;
    return complete && InvocationSpread.appliesTo(comparison)
        ? new UndecidedConclusion(comparison, differences, largest.ofAllTests()).sentence(headline)
        : Optional.empty();
  }

  /** The fewest runs behind the headline of a comparison of sizes; empty for other summaries. */
  private OptionalInt headlineRuns() {
    return figures.stream().filter(one -> effects.comparesSizes()).mapToInt(KeyFigure::runs).min();
  }

  private Stream<Comparison.Group> headlineGroups() {
    return comparison.groups().stream()
        .filter(group -> KeyFigures.inHeadline(group.rows().get(0).result().scenario()));
  }

  private Set<Figures> singleClient(Function<Comparison.Group, TestRow> test) {
    return comparison.groups().stream()
        .flatMap(
            group ->
                group.rows().stream()
                    .filter(row -> row.result().clients().equals(OptionalInt.of(1)))
                    .flatMap(row -> test.apply(group).of(row.value()).stream()))
        .collect(Collectors.toSet());
  }

  /**
   * Empty if a sentence about one of several results would be ambiguous, or hide that another
   * stopped.
   */
  private String text(RunSentences answer, String sufficient) {
    boolean stopped =
        results.stream().anyMatch(result -> result.status() != BenchResult.Status.COMPLETE);
    if (results.size() > 1 && (stopped || comparison.key() instanceof ComparedKey.OfResult)) {
      return "";
    }
    return sufficient.isEmpty() ? answer.text() : sufficient;
  }

  /** Describes timed tests that the baseline lacks, such as events if it has no watchers. */
  private String uncompared(List<TestRow> tests) {
    return DurationSentence.sentence(
        tests.stream()
            .filter(
                test -> !test.times().isEmpty() && test.of(comparison.values().get(0)).isEmpty())
            .toList());
  }

  private static Map<KeyFigure, Figures> throughputs(
      List<KeyFigure> figures, Function<KeyFigure, TestRow> test) {
    return figures.stream()
        .filter(one -> one.source().base() == null && one.source().metric().equals(Metrics.QPS))
        .collect(
            Collectors.toMap(
                one -> one, one -> test.apply(one).of(one.source().row().value()).orElseThrow()));
  }

  private TestRow test(Comparison.Group group) {
    ScenarioResult first = group.rows().get(0).result();
    return new TestRow(
        RowWords.capitalized(words.subject(first)),
        RowWords.capitalized(words.request(first)),
        StatedKeys.of(first, ScenarioKey.TARGET).orElse(""),
        words.loadAlone(first),
        words.details(first),
        KeyFigures.timed(first.scenario()),
        words.isPart(first),
        RowWords.times(first.scenario()),
        group.rows().stream().map(row -> figures(row, group)).toList(),
        effects.marks(group),
        effects.quota(group));
  }

  private Figures figures(Comparison.Row row, Comparison.Group group) {
    ScenarioResult result = row.result();
    ScenarioResult base = group.rows().get(0).result();
    boolean valid = result.verdict().valid() && base.verdict().valid();
    boolean latencies = Results.hasUsableLatency(result) && Results.hasUsableLatency(base);
    Measured measured = Measured.of(result);
    List<Finding.Code> codes = invalidatedBy(result);
    return new Figures(
        row.value(),
        result.runCount(),
        Metrics.QPS.of(measured),
        Metrics.QPS.errorPct95(result),
        KeyFigures.offeredPerSec(result, measured),
        ms(Metrics.LATENCY_P50, measured),
        ms(Metrics.LATENCY_MAX, measured),
        ms(latency, measured),
        valid ? change(row, Metrics.QPS) : Change.NONE,
        latencies ? change(row, latency) : Change.NONE,
        codes.isEmpty() && !result.measuredAnything() ? "no data" : ProblemWords.of(codes),
        effects.bottlenecks(row),
        phases(result),
        ms(Metrics.LATENCY_MEAN, measured),
        servedPerSec(result, measured),
        codes,
        MachineEffects.throttled(row));
  }

  /**
   * Older results omit all late successes from the throughput, although a valid test served them.
   */
  private static double servedPerSec(ScenarioResult row, Measured measured) {
    return measured
        .schedule()
        .filter(schedule -> schedule.okBehind() == null)
        .filter(
            schedule -> row.verdict().valid() && schedule.okLate() < STALL_SHARE * schedule.due())
        .map(schedule -> measured.offeredPerSec() * measured.okCount() / schedule.due())
        .orElseGet(measured::servedPerSec);
  }

  private static double ms(Metric metric, Measured measured) {
    return metric.ifSupported(measured) / Units.NS_PER_MS;
  }

  private Change change(Comparison.Row row, Metric metric) {
    return differences.of(row, metric).map(Change::of).orElse(Change.NONE);
  }

  private static List<Finding.Code> invalidatedBy(ScenarioResult row) {
    return row.verdict().findings().stream()
        .filter(Finding::invalidates)
        .map(Finding::code)
        .distinct()
        .toList();
  }

  /** The phases whose rate changes, by label. */
  private Map<String, Phase> ramps() {
    Map<String, Phase> phases = new LinkedHashMap<>();
    rows()
        .forEach(
            row ->
                Streams.forEachPair(
                    PhaseLine.of(row).stream().map(PhaseLine::label),
                    row.scenario().phases().stream(),
                    phases::put));
    phases.values().removeIf(phase -> phase.fromPerSec() == phase.toPerSec());
    return phases;
  }

  private List<Figures> phases(ScenarioResult row) {
    List<Figures> phases = new ArrayList<>();
    for (PhaseLine phase : row.measuredAnything() ? PhaseLine.of(row) : List.<PhaseLine>of()) {
      Measured measured = phase.measured();
      // an overloaded generator says nothing about a phase, and the row reports it
      boolean overloaded =
          measured.schedule().map(ScheduleResult::fellBehind).orElse(false)
              && invalidatedBy(row).contains(Finding.Code.OVERLOADED);
      List<Finding.Code> codes = overloaded ? List.of(Finding.Code.OVERLOADED) : List.of();
      phases.add(
          new Figures(
              phase.label(),
              row.runCount(),
              Metrics.QPS.of(measured),
              Double.NaN,
              Metrics.OFFERED.of(measured),
              ms(Metrics.LATENCY_P50, measured),
              ms(Metrics.LATENCY_MAX, measured),
              ms(latency, measured),
              Change.NONE,
              Change.NONE,
              ProblemWords.of(codes),
              List.of(),
              List.of(),
              ms(Metrics.LATENCY_MEAN, measured),
              servedPerSec(row, measured),
              codes,
              row.throttled()));
    }
    return phases;
  }

  /** Names the bottleneck, separately for each side if compared results differ. */
  private String bottleneck(List<TestRow> tests) {
    List<Figures> all = tests.stream().flatMap(test -> test.figures().stream()).toList();
    Map<String, String> byValue = new LinkedHashMap<>();
    for (String value : comparison.values()) {
      byValue.put(
          value, mostFrequent(all.stream().filter(one -> one.value().equals(value)).toList()));
    }
    if (results.size() == 1 || Set.copyOf(byValue.values()).size() == 1) {
      return mostFrequent(all);
    }
    String before = comparison.key() instanceof ComparedKey.OfResult ? " in " : " with ";
    return byValue.entrySet().stream()
        .filter(side -> !side.getValue().isEmpty())
        .map(side -> side.getValue() + before + Title.named(comparison.key(), side.getKey()))
        .collect(Collectors.joining("; "));
  }

  /** Lists primary bottlenecks by frequency, with counts unless all measurements agree. */
  private String mostFrequent(List<Figures> measured) {
    List<Cause.Kind> kinds =
        measured.stream()
            .flatMap(
                figures ->
                    figures.bottlenecks().stream()
                        .limit(1)
                        .filter(kind -> figures.usable() || kind == Cause.Kind.GENERATOR))
            .toList();
    List<Cause.Kind> found = kinds.stream().filter(kind -> kind != Cause.Kind.NONE).toList();
    if (found.isEmpty()) {
      return kinds.isEmpty() || !measured.stream().allMatch(Figures::usable) ? "" : "none found";
    }
    return found.stream()
        .collect(
            Collectors.groupingBy(
                kind -> kind, () -> new EnumMap<>(Cause.Kind.class), Collectors.counting()))
        .entrySet()
        .stream()
        .sorted((a, b) -> Long.compare(b.getValue(), a.getValue()))
        .map(
            kind ->
                label(kind.getKey())
                    + (kind.getValue() == kinds.size()
                        ? ""
                        : " (" + kind.getValue() + " of " + kinds.size() + ")"))
        .collect(Collectors.joining(", "));
  }

  /** Slow disks are named if all tests name the same ones. */
  private String label(Cause.Kind kind) {
    List<String> labels =
        rows()
            .flatMap(row -> row.foundCause().stream())
            .filter(cause -> cause.kind() == kind)
            .map(cause -> cause.label(kind))
            .distinct()
            .toList();
    return labels.size() == 1 ? labels.get(0) : kind.label();
  }

  private int notes() {
    return (int)
        ComparedRows.of(ofStored)
            .map(Comparison.Row::result)
            .flatMap(Results::findings)
            .filter(finding -> !finding.invalidates())
            .map(Finding::code)
            .distinct()
            .count();
  }
}
