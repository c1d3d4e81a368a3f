package org.etcdbench.cli.results;

import com.google.common.collect.Streams;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.options.ResultFolder;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.report.summary.ChangePair;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.SizeRow;
import org.etcdbench.report.summary.TestChanges;
import org.etcdbench.report.util.Groups;

/**
 * Suggests the next run that shows what caused an imported loss: first equal members, and then slow
 * ones. Each run is for the largest loss that a built-in profile can measure.
 */
public final class SizeAdvice {
  /** Checking a command parses a profile, which is too slow for every row of a long table. */
  private static final int MAX_TRIED_ROWS = 20;

  private static final String EQUAL =
      "To see what the member count costs, measure %s equal members here:";
  private static final String EQUAL_AGAIN =
      "To decide the largest loss, measure it with %s equal members here:";
  private static final String SLOW =
      "To see what slow disks on the added members cost, simulate %s members:";

  private SizeAdvice() {}

  /** A row, and the arguments of the run that measures it. */
  private record Step(SizeRow row, String arguments) {
    /** The purpose has a placeholder for the two sizes. */
    List<String> lines(String purpose, List<Path> earlier, String program) {
      String indented = "  " + ShellWords.quoted(program);
      HeadlineChange change = row.subject().change();
      List<String> lines = new ArrayList<>();
      lines.add(purpose.formatted(change.base().value() + " and " + change.other().value()));
      lines.add(indented + " run " + arguments);
      lines.add(
          Stream.concat(earlier.stream(), Stream.of(Path.of(ResultFolder.DEFAULT, LatestLink.NAME)))
              .map(path -> ShellWords.quoted(path.toString()))
              .collect(Collectors.joining(" ", indented + " compare ", "")));
      if (CounterpartRun.lacksClients(row.subject().row())) {
        lines.add(
            "Replace "
                + CounterpartRun.UNKNOWN_CLIENTS
                + " with the number of clients, which was not imported (-p clients).");
      }
      return lines;
    }
  }

  /**
   * Returns the advice after an empty line; empty unless a built-in profile can measure a change
   * between sizes.
   *
   * @param directory where the imported result is
   */
  public static List<String> afterImport(BenchResult imported, Path directory, String program) {
    if (!Groups.differ(imported.scenarios(), row -> row.key(ScenarioKey.MEMBERS))) {
      return List.of();
    }
    Stream<SizeRow> rows =
        TestChanges.of(imported).stream().map(change -> new SizeRow(change, List.of()));
    return step(rows, SizeAdvice::withEqualMembers).stream()
        .map(step -> step.lines(EQUAL, List.of(directory), program))
        .flatMap(lines -> Stream.concat(Stream.of(""), lines.stream()))
        .toList();
  }

  /**
   * Returns the advice; empty if no run would add to the comparison.
   *
   * @param paths of the results as typed, by their IDs
   */
  static List<String> afterComparison(
      SizeChanges changes, Map<String, Path> paths, String program) {
    boolean hasEqual = changes.references().stream().anyMatch(side -> !side.hasSlowMembers());
    Optional<List<String>> equal =
        step(changes.changes().stream(), SizeAdvice::withEqualMembers)
            .filter(step -> !step.row().isMeasuredWithEqualMembers())
            .map(
                step ->
                    step.lines(
                        hasEqual ? EQUAL_AGAIN : EQUAL, kept(changes, true, paths), program));
    return equal
        .or(
            () ->
                step(
                        changes.changes().stream().filter(SizeRow::isUnexplained),
                        row -> CounterpartRun.withSlowMembers(row.subject()))
                    .filter(step -> step.row().pairs().stream().noneMatch(SizeAdvice::isSimulated))
                    .map(step -> step.lines(SLOW, kept(changes, false, paths), program)))
        .orElse(List.of());
  }

  /** The advice if nothing can be compared, and no built-in profile can help. */
  static String withoutCommand(SizeChanges changes) {
    return changes.changes().isEmpty()
        ? "Import a table in which one valid test has two sizes."
        : "Run a profile that has one of these tests, with the same sizes in --members.";
  }

  private static boolean isSimulated(ChangePair pair) {
    return pair.source().hasSlowMembers();
  }

  private static Optional<String> withEqualMembers(SizeRow row) {
    return CounterpartRun.withEqualMembers(
        row.subject(), !row.pairs().stream().allMatch(SizeAdvice::isSimulated));
  }

  private static Optional<Step> step(
      Stream<SizeRow> rows, Function<SizeRow, Optional<String>> run) {
    return rows.sorted(Comparator.comparingDouble(row -> -row.subject().slowdown()))
        .limit(MAX_TRIED_ROWS)
        .flatMap(row -> run.apply(row).map(arguments -> new Step(row, arguments)).stream())
        .findFirst();
  }

  /** The subject, and the results with slow members or else those with equal ones. */
  private static List<Path> kept(SizeChanges changes, boolean slow, Map<String, Path> paths) {
    return Stream.concat(
            Stream.of(changes.subject()),
            changes.references().stream().filter(side -> side.hasSlowMembers() == slow))
        .map(side -> lasting(Objects.requireNonNull(paths.get(side.result().id()))))
        .toList();
  }

  /** The next run moves the link {@code latest}. */
  private static Path lasting(Path typed) {
    if (Streams.stream(typed).noneMatch(part -> part.toString().equals(LatestLink.NAME))) {
      return typed;
    }
    Path directory = ResultLocation.of(typed).directory();
    Path here = Path.of("").toAbsolutePath();
    return directory.startsWith(here) ? here.relativize(directory) : directory;
  }
}
