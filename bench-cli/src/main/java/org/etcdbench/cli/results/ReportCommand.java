package org.etcdbench.cli.results;

import com.google.common.collect.Streams;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.SloOption;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.export.UsualTest;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.scaleout.ForecastView;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.runner.PredictionStore;
import org.etcdbench.runner.ResultFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints saved results, or converts them to other formats. */
@Command(name = "report", description = "Print a saved result, or convert it to other formats.")
@Usage(
    examples = {
      "etcd-bench report results/latest",
      "etcd-bench report results/seven results/three -o table",
      "etcd-bench report results/latest -o md,junit --out reports"
    },
    commonOptions = {"-o", "--full", "--out", "--slo"})
public final class ReportCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private Detail detail;

  @Parameters(arity = "1..*", paramLabel = "DIR", description = "Result directory or its run.json.")
  private List<Path> results = new ArrayList<>();

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = {"-o", "--format", "--output"},
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Output formats: summary, text (same as --full), md, html, table (one Markdown table for each cluster size), jmh-table (JMH's table), jmh (JMH's JSON), json, csv, junit, perfdash, otava or benchmark-action. Several formats are printed one after another. Default: summary, or table for results of benchmark table.")
  private List<String> formats = new ArrayList<>();

  @Heading(Heading.Group.OUTPUT)
  @Option(names = "--json", description = "Same as -o json.")
  private boolean json;

  @Option(names = SloOption.NAME, paramLabel = SloOption.LABEL, description = SloOption.DESCRIPTION)
  private List<String> slo = new ArrayList<>();

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Write files to this directory instead of printing. With several results, each gets a subdirectory named after its ID.")
  private @Nullable Path out;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = "--title",
      paramLabel = "TEXT",
      description =
          "Title of the HTML report (--format html). Default: a description of what was measured.")
  private String title = "";

  public ReportCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() {
    if (json) {
      formats.add("json");
    }
    if (detail.full() && !formats.isEmpty()) {
      throw new UsageException(
          "--full and "
              + (json ? "--json" : "--format")
              + " are mutually exclusive; --full is the same as --format text");
    }
    List<Slo> slos = SloOption.parse(slo);
    Path directory = out;
    if (formats.isEmpty() && !detail.full() && directory == null) {
      return summarize(slos);
    }
    List<String> names = detail.full() ? List.of("text") : formats;
    List<ReportFormat> chosen =
        (names.isEmpty() ? List.of("text") : names)
            .stream()
                .flatMap(name -> formats(name, directory != null))
                .distinct()
                .map(format -> title.isBlank() ? format : format.titled(title))
                .toList();
    // load all results first, so that a corrupt one leaves no partial output
    boolean series = chosen.stream().anyMatch(ReportFormat::showsSeries);
    List<LoadedResult> loaded = results.stream().map(path -> load(path, series, slos)).toList();
    if (directory != null) {
      ReportFiles files = ReportFiles.of(directory, loaded, chosen);
      files.write();
      files.paths().forEach(path -> Messages.of(spec).progress("Written: " + path));
    } else {
      loaded.forEach(kept -> chosen.forEach(format -> print(format, kept)));
    }
    return code(slos, loaded.stream().map(LoadedResult::result));
  }

  /** Only targets given with {@code --slo} decide the exit code. */
  private static int code(List<Slo> slos, Stream<BenchResult> results) {
    return slos.isEmpty()
        ? ExitCode.OK
        : SloOption.code(results.map(result -> Targets.of(ReportContext.of(result).summary())));
  }

  private LoadedResult load(Path path, boolean withSeries, List<Slo> slos) {
    LoadedResult kept = LoadedResult.load(path, withSeries);
    return new LoadedResult(
        with(slos, kept.result()), kept.series(), forecast(path, kept.result()));
  }

  /**
   * The first prediction from a result; empty with {@code --slo}, which asks about the measurement.
   */
  private Optional<SavedForecast> forecast(Path path, BenchResult result) {
    return slo.isEmpty()
        ? PredictionStore.first(
            ResultLocation.of(path).directory(), result, Messages.of(spec)::warning)
        : Optional.empty();
  }

  /** Loads all results before printing, so that a corrupt one leaves no partial output. */
  private int summarize(List<Slo> slos) {
    List<BenchResult> loaded =
        results.stream().map(path -> with(slos, ResultFiles.load(path))).toList();
    List<Optional<SavedForecast>> forecasts =
        Streams.zip(results.stream(), loaded.stream(), this::forecast).toList();
    // targets and predictions are answered only by the summary
    if (slos.isEmpty()
        && forecasts.stream().allMatch(Optional::isEmpty)
        && loaded.stream().allMatch(ReportCommand::wasPrintedAsTable)) {
      loaded.forEach(one -> CommandOutput.print(spec, to -> ReportFormats.TABLE.write(one, to)));
      Messages.of(spec).progress("For the verdict and the warnings, add -o summary");
      return ExitCode.OK;
    }
    PrintWriter to = spec.commandLine().getOut();
    SummaryOutput output = new SummaryOutput(surroundings.screen(), to);
    for (int i = 0; i < loaded.size(); i++) {
      if (i > 0) {
        to.println();
      }
      Path path = results.get(i);
      Path directory = Files.isDirectory(path) ? path : path.resolveSibling("");
      Optional<SavedForecast> saved = forecasts.get(i);
      if (saved.isPresent()) {
        output.print(ForecastView.of(saved.get()));
        to.println();
      }
      output.print(loaded.get(i), Optional.of(path), false);
      new ResultPlaces(surroundings.screen(), to)
          .print(directory, Presenter.of(loaded.get(i)).notes());
    }
    return code(slos, loaded.stream());
  }

  /** Sizes that shared one machine need the summary, which says how they can be compared. */
  private static boolean wasPrintedAsTable(BenchResult result) {
    return UsualTest.produced(result)
        && result.scenarios().stream().map(row -> row.scenario().members()).distinct().count() == 1;
  }

  /** Replaces the result's targets, unless {@code slos} is empty. */
  private static BenchResult with(List<Slo> slos, BenchResult result) {
    if (!slos.isEmpty() && result.kind().hasTrials()) {
      throw new UsageException(
          "--slo: "
              + result.id()
              + " is a capacity search, whose trials miss targets on purpose; to check another target, run capacity with it");
    }
    return slos.isEmpty() ? result : result.withObjectives(slos);
  }

  private static Stream<ReportFormat> formats(String name, boolean toFiles) {
    return Options.read(
        "--format",
        () -> toFiles ? ReportFormats.allByName(name) : List.of(ReportFormats.byName(name)))
        .stream();
  }

  private void print(ReportFormat format, LoadedResult kept) {
    CommandOutput.print(spec, out -> kept.write(format, Set.of(), out));
  }
}
