package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.ImportMatching;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.SweptSetting;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.Results;

/** Assembles a {@link Summary} from its parts. */
final class Summarizer {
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
  private final KeyFigures keyFigures;
  private final List<KeyFigure> figures;
  private final TestRows tests;
  private final Headlines headlines;

  /** The answer, without the status and the figures of the tests. */
  private record Answer(
      String text, String certainty, Headline headline, List<String> explanation) {}

  /** Creates a summarizer for a comparison of one or more results. */
  Summarizer(List<BenchResult> stored, Comparison ofStored, List<Slo> slos) {
    this.stored = List.copyOf(stored);
    this.ofStored = ofStored;
    this.results = stored.stream().map(CompletedRuns::of).toList();
    this.comparison = CompletedRuns.of(ofStored, stored);
    this.slos = List.copyOf(slos);
    this.differences = Differences.of(comparison);
    this.words = RowWords.without(comparison.key(), ImportMatching.naming(comparison));
    this.effects = new MachineEffects(results, comparison);
    this.keyFigures = new KeyFigures(results, comparison);
    this.figures = keyFigures.all();
    this.latency = keyFigures.latency();
    this.tests = new TestRows(differences, words, effects, latency);
    this.headlines = new Headlines(comparison, effects, differences, shownFigures(), tests::of);
  }

  private Stream<ScenarioResult> rows() {
    return ComparedRows.of(comparison).map(Comparison.Row::result);
  }

  private List<KeyFigure> shownFigures() {
    return figures.stream().map(keyFigures::orEstimate).toList();
  }

  Summary summary() {
    List<TestRow> all = comparison.groups().stream().map(tests::of).toList();
    List<TestRow> wholes = all.stream().filter(one -> !one.part()).toList();
    Standing standing = standing(all, wholes);
    Answer answer = answer(standing);
    List<String> warnings = new Warnings(results, answerRows(answer.headline())).all();
    return new Summary(
        Title.of(results, comparison),
        standing,
        answer.text(),
        answer.certainty(),
        comparison.key(),
        comparison.values(),
        latency,
        all,
        slos.stream().map(slo -> Objectives.of(slo, stored, ofStored, words)).toList(),
        FaultTolerance.of(rows().toList()),
        effects.limitedByOwnQuota()
            ? ""
            : new BottleneckText(comparison, results.size() > 1).of(wholes),
        Caveats.of(results, comparison, SeparateMachines.withheld(keyFigures, figures)),
        notes(),
        answer.headline(),
        answer.explanation(),
        warnings);
  }

  private Answer answer(Standing standing) {
    OtherClients otherClients = new OtherClients(comparison, words);
    AnswerSentences chooser = new AnswerSentences(results, comparison, otherClients);
    LargestChanges largest = new LargestChanges(comparison, effects, words, latency, tests::of);
    Headline key = headlines.headline();
    Headline ofTests = results.size() > 1 ? largest.addTo(key) : key;
    WorstOutcome worst =
        new WorstOutcome(
            comparison, effects, differences, largest, ofTests, headlines.leading(key));
    Headline lines = results.size() > 1 ? otherClients.addTo(worst.completed()) : worst.completed();
    if (lines.isEmpty()) {
      RunSentences handled = new RunSentences(comparison, latency, figures, tests);
      Sentences sentences = chooser.withoutHeadline(handled.text());
      return new Answer(
          sentences.opening(),
          handled.certainty(),
          Headline.NONE,
          Stream.concat(sentences.conditions().stream(), sentences.explanation().stream())
              .toList());
    }
    List<String> remarks = new ArrayList<>(key.remarks());
    remarks.add(SeparateMachines.onlyMeasured(keyFigures, figures));
    remarks.add(uncompared());
    Sentences sentences =
        chooser.withHeadline(headlines, worst, undecided(ofTests, largest, standing), remarks);
    Headline headline = lines.with(sentences);
    return new Answer(
        headline.text(), headlines.certainty(headline), headline, sentences.explanation());
  }

  /** Describes timed tests that the baseline lacks, such as events if it has no watchers. */
  private String uncompared() {
    return DurationSentence.sentence(
        KeyFigures.headlineGroups(comparison)
            .map(tests::of)
            .filter(
                test -> !test.times().isEmpty() && test.of(comparison.values().get(0)).isEmpty())
            .toList());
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
    return onlyHeadline ? AnswerRows.ofHeadline(shownFigures()) : AnswerRows.ALL;
  }

  private Standing standing(List<TestRow> all, List<TestRow> wholes) {
    // parts repeat the problems of their test, but can also have their own
    boolean onlyPartsInvalid = usable(wholes) && !rows().allMatch(row -> row.verdict().valid());
    boolean separateRuns =
        !figures.isEmpty()
            && figures.stream().allMatch(one -> one.source().method() == CpuTimeMethod.ONE_CPU);
    Standing standing =
        Standings.of(
            stored,
            onlyPartsInvalid ? all : wholes,
            new Standings.HeadlineRuns(headlineRuns(), separateRuns));
    if (results.size() == 1 && headlines.needsMoreRuns()) {
      return Standings.withMoreRuns(standing, results.get(0), headlineRuns().orElseThrow());
    }
    return standing;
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
