package org.etcdbench.runner;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.result.store.Baselines;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.ResumedResults;
import org.etcdbench.report.gate.GateBaseline;
import org.etcdbench.report.stats.StartSpread;
import org.etcdbench.runner.StoredResult.Measurement;

/**
 * Finds a result's baseline: by pinned name, by directory, or among the usable earlier results in a
 * folder. In a folder that has the reference of a pair, that is the baseline of its build.
 *
 * @param resultsFolder holds the pinned baselines, and other results that show the usual spread
 * @param ignoreFingerprint whether to accept results with a different fingerprint
 * @param last the maximum number of results to take from a folder
 * @param spreadGiven whether the spread between results is known, so no others need be read
 * @param skipped receives each skipped result with the reason
 */
record BaselineSearch(
    Path resultsFolder,
    BenchResult result,
    boolean ignoreFingerprint,
    int last,
    boolean spreadGiven,
    Consumer<String> skipped) {

  /**
   * Returns the baseline, or empty if there is none.
   *
   * @throws RunRefusedException if the named result cannot be read
   */
  Optional<GateBaseline> find(String wanted) {
    List<Path> pinned = pinned(wanted);
    if (!pinned.isEmpty()) {
      return chosen(withoutCopies(pinned.stream().flatMap(of -> load(wanted, of).stream())));
    }
    Path named = Path.of(wanted);
    if (!Files.exists(named)) {
      return Optional.empty();
    }
    if (!Files.isDirectory(named) || Files.exists(named.resolve(ResultStore.RUN_JSON))) {
      return chosen(List.of(ResultFiles.load(named)));
    }
    return isBuildOfPair() ? ofBuild(named) : ofEarlier(named, StoredResult.in(named, skipped));
  }

  private List<Path> pinned(String name) {
    try {
      return Baselines.isName(name) ? new Baselines(resultsFolder).findAll(name) : List.of();
    } catch (IOException e) {
      throw new RunRefusedException(String.valueOf(e.getMessage()));
    }
  }

  private Optional<BenchResult> load(String name, Path pinned) {
    if (Files.notExists(pinned.resolve(ResultStore.RUN_JSON))) {
      skipped.accept(
          pinned
              + ", pinned as "
              + name
              + ", no longer exists; use --pin to choose another result");
      return Optional.empty();
    }
    return Optional.of(ResultFiles.load(pinned));
  }

  /** Copies would shrink the spread. Of results that share runs, the latest has them all. */
  private static List<BenchResult> withoutCopies(Stream<BenchResult> results) {
    Set<Measurement> measurements = new HashSet<>();
    Set<String> origins = new HashSet<>();
    return results
        .sorted(Comparator.comparing(BenchResult::endedAt).reversed())
        .filter(one -> measurements.add(Measurement.of(one)) && origins.add(one.originId()))
        .toList();
  }

  /** Adds earlier results if the chosen ones are too few to estimate the spread. */
  private Optional<GateBaseline> chosen(List<BenchResult> results) {
    if (results.isEmpty()) {
      return Optional.empty();
    }
    boolean enough =
        spreadGiven || results.size() >= StartSpread.LEAST_RESULTS || isPartner(results);
    // only the other results show whether an existing cluster is created for each run
    List<StoredResult> earlier =
        enough && !result.environment().existingCluster()
            ? List.of()
            : earlier(StoredResult.in(resultsFolder, why -> {}));
    ComparableResults comparable = comparableAmong(earlier);
    List<BenchResult> others =
        (enough ? List.<StoredResult>of() : ofOneSide(earlier, comparable))
            .stream()
                .flatMap(one -> comparable.load(one, why -> {}).stream())
                .limit(last)
                .filter(
                    other ->
                        results.stream()
                            .noneMatch(
                                one ->
                                    one.originId().equals(other.originId())
                                        || Measurement.of(one).equals(Measurement.of(other))))
                .toList();
    return Optional.of(
        new GateBaseline(
            results.stream().map(one -> EarlierImports.withTargetsOf(result, one)).toList(),
            new GateBaseline.Fixed(others),
            comparable.setups()));
  }

  private ComparableResults comparableAmong(List<StoredResult> earlier) {
    return new ComparableResults(
        result,
        SetupDifferences.among(earlier.stream().map(StoredResult::summary).toList()),
        ignoreFingerprint);
  }

  /** The sides of a pair are compared by their runs, so a long history need not be read. */
  private boolean isPartner(List<BenchResult> baseline) {
    List<String> ids = baseline.stream().map(BenchResult::id).toList();
    return result
            .profile()
            .pairSide()
            .filter(side -> ids.equals(List.of(side.partner())))
            .isPresent()
        && result.scenarios().stream().allMatch(row -> row.runCount() > 1);
  }

  private boolean isBuildOfPair() {
    return PairSides.index(result).filter(side -> side != PairSides.REFERENCE).isPresent();
  }

  private Optional<GateBaseline> ofBuild(Path folder) {
    List<Path> all = StoredResult.directories(folder);
    Optional<Path> recorded =
        result.profile().pairSide().flatMap(side -> withName(all, side.partner()));
    if (recorded.isPresent()) {
      return chosen(List.of(ResultFiles.load(recorded.get())));
    }
    List<StoredResult> stored = StoredResult.in(folder, skipped);
    // a reference that was renamed, or that no side records, shows by its time
    Optional<BenchResult> newest =
        earlier(stored).stream()
            .filter(one -> one.isSide(PairSides.REFERENCE))
            .filter(one -> one.summary().profile().name().equals(result.profile().name()))
            .findFirst()
            .map(one -> ResultFiles.load(one.path()));
    if (newest.filter(reference -> reference.endedAt().isAfter(result.startedAt())).isPresent()) {
      return chosen(List.of(newest.get()));
    }
    // earlier nights are a much weaker check, which must not replace a lost reference unnoticed
    if (newest.isPresent() && withName(all, result.id()).isPresent()) {
      skipped.accept("the reference that was measured with " + result.id() + " is missing");
      return Optional.empty();
    }
    return ofEarlier(folder, stored);
  }

  private static Optional<Path> withName(List<Path> results, String name) {
    return results.stream().filter(path -> name.equals(path.toFile().getName())).findFirst();
  }

  /**
   * Keeps one side of all pairs, because two builds in one baseline widen its usual range. That is
   * the result's own side or else the build, unless only another side is comparable.
   */
  private List<StoredResult> ofOneSide(List<StoredResult> earlier, ComparableResults comparable) {
    int own = PairSides.index(result).orElse(PairSides.FIRST_BUILD);
    List<Integer> sides =
        earlier.stream()
            .flatMap(one -> PairSides.index(one.summary()).stream())
            .distinct()
            .sorted(Comparator.comparing((Integer side) -> side != own).thenComparing(side -> side))
            .toList();
    if (sides.size() < 2) {
      return earlier;
    }
    int kept =
        sides.stream()
            .filter(
                side ->
                    earlier.stream()
                        .anyMatch(
                            one -> one.isSide(side) && comparable.load(one, why -> {}).isPresent()))
            .findFirst()
            .orElse(sides.get(0));
    return earlier.stream()
        .filter(one -> PairSides.index(one.summary()).orElse(kept) == kept)
        .toList();
  }

  /** Reads the newest usable results. The older ones are read one at a time, when needed. */
  private Optional<GateBaseline> ofEarlier(Path folder, List<StoredResult> stored) {
    Set<String> accepted = accepted(folder, stored);
    List<StoredResult> earlier = earlier(stored);
    ComparableResults comparable = comparableAmong(earlier);
    List<BenchResult> newest = new ArrayList<>();
    List<GateBaseline.Older> older = new ArrayList<>();
    for (StoredResult one : ofOneSide(earlier, comparable)) {
      if (newest.size() < last) {
        comparable.load(one, skipped).ifPresent(newest::add);
      } else if (comparable.mayBeUsable(one.summary())) {
        older.add(
            new GateBaseline.Older(one.summary().id(), () -> comparable.load(one, why -> {})));
      }
    }
    return newest.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new GateBaseline(
                newest,
                new GateBaseline.Folder(Lists.reverse(older), accepted),
                comparable.setups()));
  }

  /** The IDs of the accepted results, with those of their copies and continuations. */
  private Set<String> accepted(Path folder, List<StoredResult> stored) {
    Set<String> origins = Acceptance.stored(folder);
    Set<Measurement> accepted =
        stored.stream()
            .filter(one -> origins.contains(one.summary().originId()))
            .map(StoredResult::measurement)
            .collect(Collectors.toSet());
    return Stream.concat(
            stored.stream()
                .filter(one -> accepted.contains(one.measurement()))
                .map(one -> one.summary().id()),
            Stream.of(result.id()).filter(any -> accepted.contains(Measurement.of(result))))
        .collect(Collectors.toSet());
  }

  /** The earlier results, newest first. Uses start times, as directories can be renamed. */
  private List<StoredResult> earlier(List<StoredResult> stored) {
    List<StoredResult> earlier =
        stored.stream()
            .filter(one -> !one.summary().originId().equals(result.originId()))
            .filter(one -> one.summary().startedAt().isBefore(result.startedAt()))
            .toList();
    Set<String> superseded =
        ResumedResults.supersededIds(earlier.stream().map(StoredResult::summary).toList());
    Set<Measurement> seen = new HashSet<>();
    return earlier.stream()
        .filter(one -> !superseded.contains(one.summary().id()) && seen.add(one.measurement()))
        .sorted(Comparator.comparing((StoredResult of) -> of.summary().startedAt()).reversed())
        .toList();
  }
}
