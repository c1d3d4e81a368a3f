package org.etcdbench.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.result.store.Baselines;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.ResumedResults;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.gate.GateBaseline;
import org.etcdbench.report.stats.StartSpread;

/**
 * Finds a result's baseline: by pinned name, by directory, or as the newest usable earlier results
 * in a folder. In a folder that has the reference of a pair, that is the baseline of its build.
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
  private static final String WORKLOAD = "workload";

  /** Older results that replace outliers: two of an unconfirmed change, and an isolated one. */
  private static final int SPARES = 3;

  /**
   * Returns the baseline, or empty if there is none.
   *
   * @throws RunRefusedException if the named result cannot be read
   */
  Optional<GateBaseline> find(String wanted) {
    List<Path> pinned = pinned(wanted);
    if (!pinned.isEmpty()) {
      return chosen(pinned.stream().flatMap(of -> load(wanted, of).stream()).toList());
    }
    Path named = Path.of(wanted);
    if (!Files.exists(named)) {
      return Optional.empty();
    }
    if (!Files.isDirectory(named) || Files.exists(named.resolve(ResultStore.RUN_JSON))) {
      return chosen(List.of(ResultFiles.load(named)));
    }
    return isBuildOfPair() ? ofBuild(named) : ofEarlier(earlier(named, skipped));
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

  /** Adds earlier results if the chosen ones are too few to estimate the spread. */
  private Optional<GateBaseline> chosen(List<BenchResult> results) {
    if (results.isEmpty()) {
      return Optional.empty();
    }
    boolean enough =
        spreadGiven || results.size() >= StartSpread.LEAST_RESULTS || isPartner(results);
    List<BenchResult> others =
        enough
            ? List.of()
            : lastGood(ofOneSide(earlier(resultsFolder, why -> {})), 0, why -> {}, other -> {})
                .stream()
                .filter(
                    of ->
                        results.stream()
                            .noneMatch(chosen -> chosen.originId().equals(of.originId())))
                .toList();
    return Optional.of(
        new GateBaseline(
            results.stream().map(one -> EarlierImports.withTargetsOf(result, one)).toList(),
            others,
            List.of()));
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
    List<Path> all = results(folder);
    Optional<Path> recorded =
        result.profile().pairSide().flatMap(side -> withName(all, side.partner()));
    if (recorded.isPresent()) {
      return chosen(List.of(ResultFiles.load(recorded.get())));
    }
    List<Earlier> earlier = earlier(folder, skipped);
    // a reference that was renamed, or that no side records, shows by its time
    Optional<BenchResult> newest =
        earlier.stream()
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
    return ofEarlier(earlier);
  }

  private static Optional<Path> withName(List<Path> results, String name) {
    return results.stream().filter(path -> name.equals(path.toFile().getName())).findFirst();
  }

  /**
   * Keeps one side of all pairs, because two builds in one baseline widen its usual range. That is
   * the result's own side or else the build, unless only another side is comparable.
   */
  private List<Earlier> ofOneSide(List<Earlier> earlier) {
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
                            one ->
                                one.isSide(side) && good(one, why -> {}, other -> {}).isPresent()))
            .findFirst()
            .orElse(sides.get(0));
    return earlier.stream()
        .filter(one -> PairSides.index(one.summary()).orElse(kept) == kept)
        .toList();
  }

  private Optional<GateBaseline> ofEarlier(List<Earlier> newestFirst) {
    List<Earlier> earlier = ofOneSide(newestFirst);
    // a step to another cluster's level is no change of this one's
    Set<String> otherSetups = new HashSet<>();
    List<BenchResult> good =
        lastGood(
            earlier,
            SPARES,
            skipped,
            other -> {
              if (!SetupDifferences.between(other, result).isEmpty()) {
                otherSetups.add(other.id());
              }
            });
    int newest = Math.min(last, good.size());
    return good.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new GateBaseline(
                good.subList(0, newest),
                good.subList(newest, good.size()),
                earlier.stream()
                    .map(Earlier::summary)
                    .filter(other -> other.kind() == result.kind())
                    .filter(other -> !otherSetups.contains(other.id()))
                    .filter(other -> other.profile().stops().isEmpty())
                    .distinct()
                    .toList()));
  }

  private List<BenchResult> lastGood(
      List<Earlier> newestFirst,
      int spares,
      Consumer<String> onSkipped,
      Consumer<BenchResult> onLoaded) {
    List<BenchResult> good = new ArrayList<>();
    for (Earlier earlier : newestFirst) {
      if (good.size() - spares == last) {
        break;
      }
      good(earlier, good.size() < last ? onSkipped : why -> {}, onLoaded).ifPresent(good::add);
    }
    return good;
  }

  private record Earlier(Path path, ResultSummary summary) {
    boolean isSide(int index) {
      return PairSides.index(summary).equals(Optional.of(index));
    }
  }

  /** Lists earlier results, newest first. Uses start times, as directories can be renamed. */
  private List<Earlier> earlier(Path folder, Consumer<String> onSkipped) {
    List<Earlier> earlier = new ArrayList<>();
    for (Path candidate : results(folder)) {
      try {
        ResultSummary other = ResultStore.loadSummary(candidate);
        if (!other.originId().equals(result.originId())
            && other.startedAt().isBefore(result.startedAt())) {
          earlier.add(new Earlier(candidate, other));
        }
      } catch (IOException e) {
        onSkipped.accept(String.valueOf(e.getMessage()));
      }
    }
    Set<String> superseded =
        ResumedResults.supersededIds(earlier.stream().map(Earlier::summary).toList());
    earlier.removeIf(of -> superseded.contains(of.summary().id()));
    earlier.sort(Comparator.comparing((Earlier of) -> of.summary().startedAt()).reversed());
    return earlier;
  }

  private static List<Path> results(Path folder) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(path -> Files.exists(path.resolve(ResultStore.RUN_JSON)))
          .filter(path -> !LatestLink.is(path))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException e) {
      throw new RunRefusedException("--baseline: cannot list " + folder + ": " + e.getMessage());
    }
  }

  /** Loads a result if it is usable. Checks the summary first, which is cheaper to read. */
  private Optional<BenchResult> good(
      Earlier earlier, Consumer<String> onSkipped, Consumer<BenchResult> onLoaded) {
    Optional<String> reason = rejection(earlier.summary());
    if (reason.isEmpty()) {
      try {
        BenchResult other = EarlierImports.withTargetsOf(result, ResultStore.load(earlier.path()));
        onLoaded.accept(other);
        reason = rejection(other);
        if (reason.isEmpty()) {
          return Optional.of(other);
        }
      } catch (IOException e) {
        onSkipped.accept(String.valueOf(e.getMessage()));
        return Optional.empty();
      }
    }
    reason.ifPresent(why -> onSkipped.accept(earlier.summary().id() + ": " + why));
    return Optional.empty();
  }

  private Optional<String> rejection(ResultSummary other) {
    if (other.kind() != result.kind()) {
      return Optional.of("is " + other.kind().noun() + ", not " + result.kind().noun());
    }
    return other.profile().name().equals(result.profile().name())
        ? ResumedStops.objection(other.profile())
        : Optional.of("uses profile " + other.profile().name());
  }

  private Optional<String> rejection(BenchResult other) {
    if (!other.valid()) {
      return Optional.of("is incomplete or invalid");
    }
    List<Mismatch> mismatches =
        new ArrayList<>(Fingerprint.of(other).mismatches(Fingerprint.of(result)));
    mismatches.addAll(SetupDifferences.between(other, result));
    MethodRevisions.KNOWN.between(other, result, result.scenarios()).ifPresent(mismatches::add);
    return ignoreFingerprint || mismatches.isEmpty()
        ? Optional.empty()
        : Optional.of(
            mismatches.stream().map(BaselineSearch::describe).collect(Collectors.joining("; ")));
  }

  /** Describes a mismatch, omitting the unreadable workload hashes. */
  private static String describe(Mismatch mismatch) {
    return mismatch.name().equals(WORKLOAD) ? "different workload" : mismatch.text();
  }
}
