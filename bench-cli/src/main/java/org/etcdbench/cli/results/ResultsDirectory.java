package org.etcdbench.cli.results;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.ResumedResults;
import org.etcdbench.core.result.store.Summaries;
import org.etcdbench.report.compare.ResumedStops;

/**
 * The usable results in a directory.
 *
 * @param results the complete results, sorted by directory name
 * @param problems one message for each skipped entry
 * @param unusable the names of the skipped entries that are missing from a history
 * @param directories that of each result, by its ID, because a directory can be renamed
 */
record ResultsDirectory(
    List<ResultSummary> results,
    List<String> problems,
    List<String> unusable,
    Map<String, Path> directories) {
  private static final Pattern RESULT_NAME = Pattern.compile("\\d{8}T\\d{6}Z-.+");
  private static final Pattern ARCHIVE_SUFFIX = Pattern.compile("\\.(tar(\\.\\w+)?|tgz|zip|7z)$");

  /** A subdirectory's result or the reason to skip it; both are empty for unrelated directories. */
  private record Entry(
      Optional<ResultSummary> result, Optional<String> problem, Optional<String> unusable) {
    static final Entry NOTHING = new Entry(Optional.empty(), Optional.empty(), Optional.empty());

    static Entry skipped(Path path, String problem) {
      return new Entry(Optional.empty(), Optional.of(problem), Optional.of(name(path)));
    }
  }

  /**
   * Reads all results in a directory.
   *
   * @throws UsageException if the directory is missing or has no usable result
   */
  static ResultsDirectory read(Path directory, Summaries summaries) {
    if (!Files.isDirectory(directory)) {
      throw new UsageException(
          directory
              + (Files.exists(directory)
                  ? ": this is a file; specify the directory that contains the results"
                  : ": no such directory"));
    }
    if (Files.exists(directory.resolve(ResultStore.RUN_JSON))) {
      throw new UsageException(
          directory + ": this is a single result; specify the directory that contains the results");
    }

    // parsing is CPU-bound, so read in parallel
    List<Path> paths = list(directory);
    List<Entry> entries = paths.parallelStream().map(path -> entry(path, summaries)).toList();
    List<ResultSummary> results = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    Map<String, Path> directories = new HashMap<>();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      Path path = paths.get(i);
      entry.problem().ifPresent(problems::add);
      entry
          .result()
          .ifPresent(
              result -> {
                if (directories.putIfAbsent(result.id(), path) == null) {
                  results.add(result);
                } else {
                  problems.add(result.id() + ": skipped, because another result has the same id");
                }
              });
    }
    Set<String> superseded = ResumedResults.supersededIds(results);
    results.removeIf(result -> superseded.contains(result.id()));
    superseded.stream()
        .sorted()
        .forEach(id -> problems.add(id + ": skipped, because a resumed result contains its runs"));
    if (results.isEmpty()) {
      throw new UsageException(
          String.join("\n", problems)
              + (problems.isEmpty() ? "" : "\n")
              + directory
              + ": contains no complete result");
    }
    return new ResultsDirectory(
        results,
        problems,
        entries.stream().flatMap(entry -> entry.unusable().stream()).toList(),
        directories);
  }

  Path directoryOf(ResultSummary result) {
    return Objects.requireNonNull(directories.get(result.id()));
  }

  /**
   * The skipped entry that is newer than every measured result, if any. An unreadable result has no
   * start time, so its name or the {@code latest} link must tell.
   *
   * @param skipped sorted names
   */
  static Optional<String> newest(Path directory, List<String> skipped, List<ResultSummary> used) {
    String usedUpTo =
        ResultStore.id(
            used.stream()
                .filter(result -> !result.scenarios().isEmpty())
                .map(ResultSummary::startedAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH),
            "");
    return skipped.stream()
        .filter(
            name ->
                RESULT_NAME.matcher(name).matches()
                    ? name.compareTo(usedUpTo) > 0
                    : isLatest(directory.resolve(name)))
        .reduce((earlier, later) -> later);
  }

  private static boolean isLatest(Path path) {
    try {
      return Files.isSameFile(path, path.resolveSibling(LatestLink.NAME));
    } catch (IOException e) {
      return false;
    }
  }

  private static List<Path> list(Path directory) {
    try {
      return entries(directory);
    } catch (IOException e) {
      throw new FailedException("cannot read " + directory + ": " + e.getMessage(), e);
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.filter(path -> !LatestLink.is(path)).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static Entry entry(Path path, Summaries summaries) {
    if (!Files.isDirectory(path)) {
      return noDirectory(path);
    }
    if (holdsNothing(path)) {
      return noResult(path);
    }
    try {
      ResultSummary result = summaries.load(path);
      if (result.status() == Status.COMPLETE) {
        return ResumedStops.objection(result.profile())
            .map(why -> Entry.skipped(path, path + ": skipped, because it " + why))
            .orElseGet(() -> new Entry(Optional.of(result), Optional.empty(), Optional.empty()));
      }
      String status = result.status().name().toLowerCase(Locale.ROOT);
      return Entry.skipped(
          path, path + ": skipped, because the run did not complete (status: " + status + ")");
    } catch (IOException e) {
      return Entry.skipped(path, String.valueOf(e.getMessage()) + " (skipped)");
    }
  }

  private static Entry noResult(Path path) {
    try {
      List<Path> content = entries(path);
      if (content.stream().anyMatch(inner -> Files.exists(inner.resolve(ResultStore.RUN_JSON)))) {
        String problem = path + ": skipped, because it is a directory of results and not a result";
        return new Entry(Optional.empty(), Optional.of(problem), Optional.empty());
      }
      Optional<String> packed =
          content.stream()
              .map(ResultsDirectory::name)
              .filter(
                  name -> name.startsWith(ResultStore.RUN_JSON + ".") && !name.endsWith(".partial"))
              .findFirst();
      boolean result =
          packed.isPresent()
              || RESULT_NAME.matcher(name(path)).matches()
              || Files.exists(path.resolve(Summaries.FILE));
      String remedy = packed.map(name -> "; restore that from " + name).orElse("");
      return result
          ? Entry.skipped(
              path, path + ": skipped, because it has no " + ResultStore.RUN_JSON + remedy)
          : Entry.NOTHING;
    } catch (IOException e) {
      return Entry.skipped(path, path + ": skipped, because it cannot be read");
    }
  }

  /** Other files, such as the log of a night, can be named after a result too. */
  private static Entry noDirectory(Path path) {
    if (!RESULT_NAME.matcher(name(path)).matches()) {
      return Entry.NOTHING;
    }
    if (Files.notExists(path)) {
      return Entry.skipped(path, path + ": skipped, because it is a broken link");
    }
    String unpacked = ARCHIVE_SUFFIX.matcher(name(path)).replaceFirst("");
    return Files.notExists(path.resolveSibling(unpacked))
        ? Entry.skipped(path, path + ": skipped, because it is an archive; unpack it")
        : Entry.NOTHING;
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static boolean holdsNothing(Path path) {
    return Files.notExists(path.resolve(ResultStore.RUN_JSON))
        && Files.notExists(path.resolve(ResultStore.LATENCY_LOG + ".partial"))
        && Files.notExists(path.resolve(ResultStore.LATENCY_LOG));
  }
}
