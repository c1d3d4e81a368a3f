package org.etcdbench.cli.results;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.DocumentPrinter;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.DocumentFormatOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.report.capacity.CapacityChange;
import org.etcdbench.report.compare.Comparability;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.DefaultComparison;
import org.etcdbench.report.compare.ImportLimits;
import org.etcdbench.report.compare.ImportMatching;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.compare.ParameterKeys;
import org.etcdbench.report.compare.QuotaBoundary;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.ComparisonJson;
import org.etcdbench.report.format.ComparisonView;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.scaleout.PredictionCheck;
import org.etcdbench.report.scaleout.PredictionCheckView;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.view.SizeChangesView;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.view.detail.OmissionView;
import org.etcdbench.report.view.detail.SetupDifferenceView;
import org.etcdbench.runner.PredictionStore;
import org.etcdbench.runner.ResultFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares the scenarios of saved results. */
@Command(
    name = "compare",
    description =
        "Compare tests that differ in one key, within one result or across several results.")
@Usage(
    examples = {
      "etcd-bench compare results/latest --by clients",
      "etcd-bench compare results/BEFORE results/AFTER",
      "etcd-bench compare results/BEFORE results/AFTER -o html > change.html"
    },
    commonOptions = {"--by", "--base", "--rows", "--ignore-fingerprint", "--full", "-o"})
public final class CompareCommand implements Callable<Integer> {
  private static final String DETAILS =
      "Details: run the same command with --full, or with -o html for a page";

  private final Surroundings surroundings;
  private final List<String> warnings = new ArrayList<>();

  @Spec private CommandSpec spec;

  @Mixin private DocumentFormatOption format;
  @Mixin private RowFilterOption rows;
  @Mixin private Detail detail;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description =
          "Result directory or its run.json. With several results, the first is the baseline.")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = "--by",
      paramLabel = "KEY",
      completionCandidates = KeyNames.class,
      description =
          "Key to compare by: ${COMPLETION-CANDIDATES}. The last one compares whole results. Results of the Java library can also be compared by a parameter of your code. Default for one result: db_size for a storage run, and otherwise the first of members, driver, the db_ keys, watchers, rate and the keys after variant that varies. Default for several results: result, or members if each is imported or from an existing cluster, and has another size.")
  private @Nullable String by;

  @Option(
      names = "--base",
      paramLabel = "VALUE",
      description = "Value of the --by key to use as the baseline. Default: the first value.")
  private @Nullable String base;

  @Option(
      names = "--ignore-fingerprint",
      description =
          "Compare the results, with a warning, even if they differ in more than the --by key.")
  private boolean ignoreFingerprint;

  @Option(
      names = StartSpreadOptions.SPREAD,
      paramLabel = "SHARE",
      description =
          "Expected variation between separate invocations of etcd-bench, as a standard deviation in percent. Use the form latency.p99=15%% for a single metric. May be repeated. Default: 10%%.")
  private List<String> spreads = new ArrayList<>();

  /** The keys that {@code --by} accepts, for help and shell completion. */
  static final class KeyNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(
              Stream.of(ScenarioKey.values()).map(ScenarioKey::label),
              Settings.variantLabels().stream(),
              Stream.of(EnvironmentKey.values()).map(EnvironmentKey::label),
              Stream.of(ComparedKey.RESULT))
          .flatMap(labels -> labels)
          .iterator();
    }
  }

  public CompareCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() {
    warnings.clear();
    StartSpreads given = Options.read(StartSpreadOptions.SPREAD, () -> StartSpreads.parse(spreads));
    List<BenchResult> results = paths.stream().map(ResultFiles::load).toList();
    Optional<ComparedKey> asked = Optional.ofNullable(by).map(label -> key(label, results));
    Comparison comparison =
        InvocationSpread.given(
            comparison(asked.orElseGet(() -> defaultKey(results)), results),
            given.usual(),
            given.byMetric());
    Optional<SizeChanges> changes = SizeChanges.ofImport(comparison, results);
    if (changes.isPresent()) {
      return compareChanges(changes.get(), comparison, results);
    }
    Comparability comparability = new Comparability(results, ImportLimits.measured(comparison));
    boolean capacities =
        by == null
            && results.size() > 1
            && results.stream().allMatch(result -> result.kind() == ResultKind.CAPACITY);
    // capacity searches try different rates each time, so they need not share a test
    if ((!capacities && !hasTests(comparison, results))
        || !check(comparability, comparison.key())) {
      return ExitCode.NOT_COMPARABLE;
    }
    comparability.notes().forEach(this::warn);
    ImportLimits.warnings(comparison, results).forEach(this::warn);
    if (!spreads.isEmpty() && (capacities || !InvocationSpread.appliesTo(comparison))) {
      warnAboutIgnoredSpreads();
    }
    if (capacities) {
      return compareCapacities(results);
    }
    return compareFigures(comparison, results);
  }

  private int compareFigures(Comparison comparison, List<BenchResult> results) {
    List<PredictionCheck> checks =
        results.size() == 2
            ? PredictionStore.check(
                    ResultLocation.of(paths.get(0)).directory(),
                    results.get(0),
                    results.get(1),
                    this::warn)
                .stream()
                .map(check -> check.in(comparison))
                .toList()
            : List.of();
    Comparison named = SideNames.in(comparison, results);
    if (!format.isText()) {
      return export(
          () -> ComparisonView.page(named, results, checks, warnings),
          out -> ComparisonJson.write(comparison, results, checks, format.maxRows(), out));
    }
    if (detail.full()) {
      DocumentPrinter.FULL.print(ComparisonView.of(named, results), spec.commandLine().getOut());
      printChecks(checks);
    } else {
      summarize(named, results, checks);
    }
    new ResultPlaces(surroundings.screen(), spec.commandLine().getOut())
        .printProfileChanges(
            paths.stream().map(path -> ResultLocation.of(path).directory()).toList());
    return ExitCode.OK;
  }

  private void warnAboutIgnoredSpreads() {
    warn(
        StartSpreadOptions.SPREAD
            + " is ignored, because it applies only to tests with several runs from separate invocations");
  }

  /** No figure of one result meets one of another, so their fingerprints may differ. */
  private int compareChanges(
      SizeChanges changes, Comparison comparison, List<BenchResult> results) {
    Map<String, Path> directories = new HashMap<>();
    for (int i = 0; i < results.size(); i++) {
      directories.put(results.get(i).id(), paths.get(i));
    }
    List<String> advice =
        SizeAdvice.afterComparison(changes, directories, surroundings.screen().program());
    if (changes.rows().isEmpty()) {
      refused(
          "not comparable: the machines differ, so only changes between cluster sizes can be compared, and the results have none in common",
          SizeChangesView.gaps(changes),
          advice.isEmpty() ? List.of(SizeAdvice.withoutCommand(changes)) : advice);
      return ExitCode.NOT_COMPARABLE;
    }
    ImportLimits.warnings(comparison, results).forEach(this::warn);
    if (!spreads.isEmpty()) {
      warnAboutIgnoredSpreads();
    }
    if (!format.isText()) {
      return export(
          () -> ComparisonView.page(changes, warnings),
          out -> ComparisonJson.write(changes, results, format.maxRows(), out));
    }
    PrintWriter out = spec.commandLine().getOut();
    output()
        .print(
            detail.full() ? ComparisonView.page(changes, List.of()) : SizeChangesView.of(changes),
            detail.full());
    if (!detail.full()) {
      out.println();
      advice.forEach(out::println);
      out.println(DETAILS);
    }
    return ExitCode.OK;
  }

  private int compareCapacities(List<BenchResult> results) {
    List<CapacityChange> changes = CapacityChange.byResult(results);
    if (changes.isEmpty()) {
      spec.commandLine()
          .getErr()
          .println(
              "not comparable: the results have no capacity search with the same test, cluster size and target");
      return ExitCode.NOT_COMPARABLE;
    }
    if (!format.isText()) {
      return export(
          () -> ComparisonView.page(changes, results, warnings),
          out -> ComparisonJson.writeCapacities(changes, results, out));
    }
    changes.forEach(change -> spec.commandLine().getOut().println(change.sentence()));
    output().print(Document.of("", List.of(SetupDifferenceView.of(results))));
    return ExitCode.OK;
  }

  private int export(Supplier<Document> page, SideFiles.Content json) {
    CommandOutput.print(spec, format.content(page, json));
    return ExitCode.OK;
  }

  /** With several results, the summary omits tests that appear in only one. */
  private void summarize(
      Comparison comparison, List<BenchResult> results, List<PredictionCheck> checks) {
    boolean several = results.size() > 1;
    PrintWriter out = spec.commandLine().getOut();
    Comparison shown = several ? comparison.shared() : comparison;
    Optional<SizeChanges> changes = SizeChanges.ofMeasured(comparison, results);
    Document answer =
        changes
            .map(SizeChangesView::of)
            .orElseGet(
                () -> {
                  Summary summary = Summary.of(shown, results);
                  return PredictionCheckView.lead(
                      SummaryView.of(output().runnable(summary, results, paths)), summary, checks);
                });
    output().print(answer.afterAnswer(SetupDifferenceView.of(results)));
    printChecks(checks);
    OmissionView omissions = new OmissionView(comparison, results);
    Document omitted = omissions.summary();
    if (changes.isEmpty() && !omitted.summary().isEmpty()) {
      out.println();
      output().print(omitted);
    }
    out.println();
    out.println(DETAILS);
  }

  private void printChecks(List<PredictionCheck> checks) {
    if (!checks.isEmpty()) {
      spec.commandLine().getOut().println();
      output().print(PredictionCheckView.of(checks));
    }
  }

  private SummaryOutput output() {
    return new SummaryOutput(surroundings.screen(), spec.commandLine().getOut());
  }

  private static ComparedKey defaultKey(List<BenchResult> results) {
    if (results.size() == 1) {
      return DefaultComparison.of(results.get(0)).key();
    }
    List<List<Optional<String>>> sizes =
        results.stream()
            .map(
                result ->
                    result.scenarios().stream()
                        .map(row -> row.key(ScenarioKey.MEMBERS))
                        .distinct()
                        .toList())
            .toList();
    // one cluster before and after it was resized
    boolean resized =
        sizes.stream().allMatch(own -> own.size() == 1 && own.get(0).isPresent())
            && Set.copyOf(sizes).size() == results.size()
            && results.stream()
                .allMatch(
                    result ->
                        (result.environment().existingCluster() || result.imported())
                            && !result.kind().hasTrials());
    return resized ? new ComparedKey.OfScenario(ScenarioKey.MEMBERS) : new ComparedKey.OfResult();
  }

  private Comparison comparison(ComparedKey key, List<BenchResult> results) {
    List<RowPattern> patterns = rows.patterns();
    Comparison matched = Options.read("--by", () -> ImportMatching.by(key, results));
    Comparison all = ignoreFingerprint ? QuotaBoundary.ignore(matched) : matched;
    Comparison chosen = Options.read(RowFilterOption.ROWS, () -> all.withRows(patterns));
    // the first result is the baseline, also after a cluster has shrunk
    boolean resized = by == null && results.size() > 1 && key.ofScenario().isPresent();
    String value =
        base == null && resized
            ? results
                .get(0)
                .scenarios()
                .get(0)
                .key(ScenarioKey.MEMBERS)
                .filter(chosen.values()::contains)
                .orElse(null)
            : base;
    return value == null ? chosen : Options.read("--base", () -> chosen.withBase(value));
  }

  /** Whether there is anything to show. Prints the reason if not. */
  private boolean hasTests(Comparison comparison, List<BenchResult> results) {
    boolean empty = comparison.groups().isEmpty();
    if (!empty && (results.size() == 1 || !comparison.shared().groups().isEmpty())) {
      return true;
    }
    OmissionView omissions = new OmissionView(comparison, results);
    List<String> nearest =
        omissions.ambiguous() ? List.of() : new Comparability(results, comparison).nothingShared();
    return !refused(
        empty
            ? "not comparable: no test has a value for " + comparison.key().label()
            : "not comparable: the results have no test in common",
        nearest.isEmpty() ? omissions.paragraphs() : nearest,
        nearest.isEmpty() ? List.of() : List.of("Use --by with the key that differs."));
  }

  private boolean check(Comparability comparability, ComparedKey compared) {
    List<String> mismatches = comparability.mismatches();
    if (ignoreFingerprint || mismatches.isEmpty()) {
      mismatches.forEach(this::warn);
      return true;
    }
    return !refused(
        "not comparable: the results differ in more than the compared key",
        mismatches,
        List.of(
            remedy(comparability, compared) + ", or add --ignore-fingerprint to compare anyway."));
  }

  /** {@code --by} takes one key, and no setting such as the length of the measurement. */
  private static String remedy(Comparability comparability, ComparedKey compared) {
    Optional<EnvironmentKey> key = comparability.onlyDifferingKey();
    return key.isPresent() && compared instanceof ComparedKey.OfResult
        ? "Use --by " + key.get().label()
        : "Measure again under the same conditions";
  }

  /** Prints the reasons for refusing the comparison, and returns whether there are any. */
  private boolean refused(String what, List<String> reasons, List<String> advice) {
    if (reasons.isEmpty()) {
      return false;
    }
    PrintWriter err = spec.commandLine().getErr();
    err.println(what);
    reasons.forEach(reason -> err.println("  " + reason));
    advice.forEach(err::println);
    return true;
  }

  private void warn(String text) {
    warnings.add(text);
    spec.commandLine().getErr().println("WARNING " + text);
  }

  private static ComparedKey key(String label, List<BenchResult> results) {
    return Options.read("--by", () -> ParameterKeys.parse(label, results));
  }
}
