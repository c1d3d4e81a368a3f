package org.etcdbench.cli.imports;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.Invocations;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.Steps;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.ResultFolder;
import org.etcdbench.cli.results.SizeAdvice;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.core.result.store.StagedResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.imports.GivenKeys;
import org.etcdbench.imports.ImportException;
import org.etcdbench.imports.ImportFormat;
import org.etcdbench.imports.ImportedFile;
import org.etcdbench.imports.ImportedResult;
import org.etcdbench.imports.Importer;
import org.etcdbench.imports.UnknownWord;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.ImportedVariant;
import org.etcdbench.report.view.detail.OmissionView;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.ToolBuild;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Converts another tool's output into a result. */
@Command(name = "import", description = "Import results from another tool or from a table.")
@Usage(
    examples = {
      "etcd-bench import table.md -p key_size=8,value_size=256",
      "etcd-bench import table.csv --as Streams=clients --as Primary=leader"
    },
    commonOptions = {"--from", "-p", "--as", "--name", "--out", "-o"})
public final class ImportCommand implements Callable<Integer> {
  /** Bounds the input, which is held in memory. Real inputs are far smaller. */
  private static final int MAX_BYTES = 16 << 20;

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Mixin private JsonOption json;
  @Mixin private Detail detail;
  @Mixin private ResultFolder folder;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "Files to import: the output of etcd's benchmark tool, its perfdash JSON, a dbtester summary, the output of etcdctl check perf or go-ycsb, the CSV of rw-heatmaps, or a Markdown or CSV table. All files are combined into one result.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "NAME",
      description =
          "Input format: benchmark, perfdash, dbtester, check-perf, go-ycsb, rw-heatmaps, markdown or csv. Default: detected from the content.")
  private @Nullable String from;

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Set values that the files do not contain, such as members, operation, target, consistency, conns, clients, key_size, value_size or etcd_version. May be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = MeaningsAdvice.OPTION,
      paramLabel = "WORD=MEANING",
      description =
          "Give a table's heading or cell its meaning. Roles of a heading: a name that -p takes, requests, errors, run, runs, qps, or a latency such as latency_mean_ms, latency_p99_us or latency_max_s. A figure may start with read_ or write_, or with a variant and a colon, as in old:qps. Values of a cell: an operation, leader, followers, all, linearizable, serializable, a number or unknown. The meaning ignore skips the column, or the cell's rows. May be repeated.")
  private List<String> meanings = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the result. Default: the name of the first file.")
  private @Nullable String name;

  public ImportCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws InterruptedException {
    GivenKeys given = Options.read("-p", () -> GivenKeys.parse(settings));
    Importer plain = new Importer(given, format());
    Importer importer = Options.read(MeaningsAdvice.OPTION, () -> plain.withMeanings(meanings));
    Steps steps =
        new Steps(spec, CommandOutput.display(spec, surroundings.screen()), surroundings.time());
    try (ImportProgress progress = new ImportProgress(steps)) {
      List<ImportedFile> imported = read(importer, progress);
      surroundings
          .leftovers()
          .mayBe("a hidden directory *.partial may be left in " + folder.path());
      try (StagedResult staged =
          StagedResult.create(folder.path(), surroundings.time().now(), name())) {
        return Abandonable.call(
            () -> keep(result(staged, imported, given), imported, staged, progress));
      }
    } catch (IOException e) {
      throw new FailedException(ResultFiles.notSaved(e), e);
    }
  }

  private BenchResult result(StagedResult staged, List<ImportedFile> imported, GivenKeys given) {
    return ImportedResult.of(
            staged.store().id(),
            surroundings.time().now(),
            ToolBuild.versionWithCommit(),
            imported,
            settings,
            given)
        .withInvocation(Invocations.of(spec));
  }

  private @Nullable ImportFormat format() {
    String label = from;
    return label == null ? null : Options.read("--from", () -> ImportFormat.parse(label));
  }

  private List<ImportedFile> read(Importer importer, ImportProgress progress) {
    List<Map.Entry<String, String>> texts =
        files.stream().map(file -> Map.entry(file.toString(), text(file))).toList();
    progress.reading(
        texts.size(), texts.stream().mapToLong(file -> file.getValue().length()).sum());
    try {
      List<ImportedFile> imported = importer.read(texts);
      ImportedResult.requireDistinctRows(imported);
      return imported;
    } catch (ImportException e) {
      List<String> lines = new ArrayList<>(List.of(String.valueOf(e.getMessage())));
      lines.addAll(advice(e.unknownWords()));
      throw new UsageException(String.join(System.lineSeparator(), lines));
    }
  }

  /** Follows the answer, also where both streams go to one terminal. */
  private void printReading(List<ImportedFile> imported) {
    spec.commandLine().getOut().flush();
    Messages messages = Messages.of(spec);
    ReadingLines.of(
            imported.stream().flatMap(file -> file.readings().stream()).toList(), detail.full())
        .forEach(messages::progress);
    ReadingLines.sizes(imported.stream().flatMap(file -> file.sizes().stream()).toList())
        .forEach(messages::progress);
    imported.stream().flatMap(file -> file.warnings().stream()).forEach(messages::warning);
    advice(imported.stream().flatMap(file -> file.unknownWords().stream()).toList())
        .forEach(messages::progress);
  }

  private List<String> advice(List<UnknownWord> words) {
    // a recorded command omits the options that only select the output
    List<Argument> typed = new ArrayList<>(Invocations.of(spec).arguments());
    if (json.asked()) {
      typed.add(new Argument("--json", null));
    } else if (detail.full()) {
      typed.add(new Argument("--full", null));
    }
    return MeaningsAdvice.lines(words, typed, surroundings.screen().program());
  }

  private static String text(Path file) {
    try {
      return TextFile.read(file, MAX_BYTES);
    } catch (NoTextException e) {
      String advice = Files.isDirectory(file) ? "; name its files, as in " + file.resolve("*") : "";
      throw new UsageException(file + ": " + e.getMessage() + advice);
    } catch (NoSuchFileException e) {
      throw new UsageException(file + ": No such file or directory" + hint(file));
    } catch (IOException e) {
      throw new UsageException(file + ": cannot be read: " + e.getMessage());
    }
  }

  /** Returns a hint if a stray space made a {@code -p} setting look like a file name. */
  private static String hint(Path file) {
    return file.toString().matches("\\w+=.*")
        ? "; if this is a setting, remove the space before it or repeat -p"
        : "";
  }

  private String name() {
    if (name != null && name.isBlank()) {
      throw new UsageException("--name: must not be empty");
    }
    String first = String.valueOf(files.get(0).getFileName());
    int dot = first.lastIndexOf('.');
    return name != null ? name : dot > 0 ? first.substring(0, dot) : first;
  }

  /** The ratios of a heat map differ in throughput by design, so comparing them says nothing. */
  private static boolean hasVariantsToCompare(BenchResult result) {
    return OmissionView.compares(ScenarioKey.VARIANT, result)
        && !result.scenarios().stream().map(ImportedVariant::of).allMatch(ImportedVariant::isRatio);
  }

  private void printVariantsCommand(Path directory) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        "Compare: "
            + ShellWords.quoted(surroundings.screen().program())
            + " compare --by variant "
            + ShellWords.quoted(directory.toString()));
    out.flush();
  }

  private void printNextSteps(BenchResult result, Path directory, SummaryOutput output) {
    if (hasVariantsToCompare(result)) {
      printVariantsCommand(directory);
    }
    PrintWriter out = spec.commandLine().getOut();
    ClusterAdvice.of(result, surroundings.screen().program())
        .ifPresent(
            advice -> {
              out.println();
              output.print(advice);
            });
    SizeAdvice.afterImport(result, directory, surroundings.screen().program())
        .forEach(out::println);
    out.flush();
  }

  private int keep(
      BenchResult result, List<ImportedFile> imported, StagedResult staged, ImportProgress progress)
      throws IOException {
    Path directory = staged.directory();
    progress.summarizing(result.scenarios().size());
    Summary summary = ReportContext.of(result).summary();
    progress.pause();
    PrintWriter out = spec.commandLine().getOut();
    SummaryOutput output = new SummaryOutput(surroundings.screen(), out);
    if (json.asked()) {
      Presenter.of(result).writeJson(Optional.of(directory), out);
    } else {
      output.print(result, Optional.empty(), detail.full());
    }
    out.flush();
    progress.saving();
    Messages messages = Messages.of(spec);
    List<String> errors = ResultFiles.write(result, staged.store(), messages::warning);
    staged.publish();
    progress.pause();
    errors.forEach(messages.err()::println);
    if (!detail.full() && !json.asked()) {
      new ResultPlaces(surroundings.screen(), out).print(directory, summary.notes());
      printNextSteps(result, directory, output);
    }
    printReading(imported);
    messages.progress("Result: " + directory);
    long usable = ImportedResult.usable(result);
    int all = result.scenarios().size();
    if (usable < all) {
      messages.progress(
          (all - usable) + " of " + all + " imported tests are invalid; use --full for details");
    }
    return errors.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }
}
