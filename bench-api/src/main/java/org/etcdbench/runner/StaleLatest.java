package org.etcdbench.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.gate.GateRefusal;

/**
 * Detects that {@code latest} does not name the newest run. A killed run cannot move the link, and
 * neither can any run after a copy has turned it into a directory. A nightly job would then check
 * an earlier night again.
 */
public final class StaleLatest {
  private StaleLatest() {}

  private enum Runs {
    OF_PROFILE,
    ALL
  }

  /** A later run, by the name of its directory. */
  private record Newer(String name, boolean complete) {}

  /**
   * Refuses a result that was loaded through a stale {@code latest}.
   *
   * @param source the directory or file, as the user named it
   */
  public static Optional<GateRefusal> refusal(Path source, BenchResult result) {
    Path latest = directoryOf(source);
    if (!latest.endsWith(LatestLink.NAME)) {
      return Optional.empty();
    }
    try {
      return missed(latest, result, Runs.OF_PROFILE)
          .map(newer -> refuse(latest, result, describe(latest, result, newer)));
    } catch (IOException | UncheckedIOException e) {
      return Optional.of(refuse(latest, result, "cannot look for newer runs: " + e.getMessage()));
    }
  }

  /**
   * Why a result that was loaded through {@code latest} may not be the one to resume, as part of a
   * sentence. A newer run of any profile counts, because the command names none.
   *
   * @param source the directory or file, as the user named it
   */
  public static Optional<String> obstacleToResuming(Path source, BenchResult result)
      throws IOException {
    Path latest = directoryOf(source);
    if (!latest.endsWith(LatestLink.NAME)) {
      return Optional.empty();
    }
    Path typed = Files.isDirectory(source) ? source.normalize() : source.resolveSibling("");
    try {
      return missed(latest, result, Runs.ALL)
          .map(newer -> typed.resolveSibling(newer.name()))
          .map(
              newest ->
                  "latest does not name the newest run; "
                      + (Files.exists(newest.resolve(ResultStore.RUN_JSON))
                          ? "to continue that run, resume " + newest
                          : newest + " has saved nothing")
                      + "; to continue the earlier one, resume "
                      + typed.resolveSibling(result.id()));
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  private static Path directoryOf(Path source) {
    Path absolute = source.toAbsolutePath().normalize();
    return Files.isDirectory(absolute) ? absolute : absolute.resolveSibling("");
  }

  /** If runs overlap, the link points to the one that ended last. */
  private static Optional<Newer> missed(Path latest, BenchResult result, Runs runs)
      throws IOException {
    return newer(latest, result, runs).stream()
        .filter(newer -> !newer.complete() || !LatestLink.is(latest))
        .findFirst();
  }

  /** A warning if the result is the folder's {@code latest}, but its profile ran again later. */
  public static Optional<String> warning(Path folder, BenchResult result) {
    Path latest = folder.resolve(LatestLink.NAME);
    if (summary(latest).filter(named -> named.id().equals(result.id())).isEmpty()) {
      return Optional.empty();
    }
    try {
      return newer(latest, result, Runs.OF_PROFILE).stream()
          .findFirst()
          .map(newer -> describe(latest, result, newer));
    } catch (IOException | UncheckedIOException e) {
      // the decision does not depend on this folder
      return Optional.empty();
    }
  }

  private static GateRefusal refuse(Path latest, BenchResult result, String reason) {
    return new GateRefusal(
        result.id(),
        result.profile().name(),
        GateRefusal.Kind.INVALID,
        "latest is not the newest run",
        List.of(
            reason,
            "to judge the earlier result instead, specify " + latest.resolveSibling(result.id())));
  }

  private static String describe(Path latest, BenchResult result, Newer newer) {
    return latest
        + " is "
        + result.id()
        + ", but "
        + newer.name()
        + " is newer"
        + (newer.complete() ? "" : " and did not complete; wait for that run or repeat it")
        + (LatestLink.is(latest) ? "" : "; remove latest, so that runs can create the link");
  }

  /** Lists later runs, newest first. */
  private static List<Newer> newer(Path latest, BenchResult result, Runs runs) throws IOException {
    try (Stream<Path> all = Files.list(latest.resolveSibling(""))) {
      // ids begin with the time, so older results need not be read
      return all.filter(path -> String.valueOf(path.getFileName()).compareTo(result.id()) > 0)
          .filter(path -> Files.isDirectory(path) && !path.endsWith(LatestLink.NAME))
          .sorted(Comparator.reverseOrder())
          .flatMap(path -> laterRun(path, result, runs).stream())
          .toList();
    }
  }

  private static Optional<Newer> laterRun(Path directory, BenchResult result, Runs runs) {
    String name = String.valueOf(directory.getFileName());
    Optional<ResultSummary> summary = summary(directory);
    if (summary.isEmpty()) {
      // before the first checkpoint, only the name identifies the profile
      String id = ResultStore.id(result.startedAt(), result.profile().name());
      String profile = runs == Runs.ALL ? "-.+" : Pattern.quote(id.substring(id.indexOf('-')));
      return name.matches("\\d{8}T\\d{6}Z" + profile + "(-\\d+)?")
          ? Optional.of(new Newer(name, false))
          : Optional.empty();
    }
    ResultSummary other = summary.get();
    boolean complete = other.status() == BenchResult.Status.COMPLETE;
    boolean later =
        complete
            ? other.kind() == result.kind() && !other.startedAt().isBefore(result.endedAt())
            : other.id().compareTo(result.id()) >= 0;
    return later && (runs == Runs.ALL || other.profile().name().equals(result.profile().name()))
        ? Optional.of(new Newer(name, complete))
        : Optional.empty();
  }

  private static Optional<ResultSummary> summary(Path directory) {
    try {
      return Optional.of(ResultStore.loadSummary(directory));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
