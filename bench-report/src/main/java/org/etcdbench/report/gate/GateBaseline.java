package org.etcdbench.report.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SetupDifferences;

/**
 * The earlier results that a result is compared with.
 *
 * @param results those that the user chose, or the newest of a folder; at least one, oldest first
 * @param setups tells whether two results measured the same cluster
 */
public record GateBaseline(List<BenchResult> results, Source source, SetupDifferences setups) {

  /** How the results were chosen. */
  public sealed interface Source {}

  /**
   * The user chose the results.
   *
   * @param others further results from the same environment, which show the variation if the chosen
   *     ones are too few
   */
  public record Fixed(List<BenchResult> others) implements Source {
    public Fixed {
      others = List.copyOf(others);
    }
  }

  /**
   * The baseline is found among all comparable results of a folder.
   *
   * @param older those before the baseline's {@code results}, oldest first
   * @param accepted the IDs of the results whose loss was accepted, which may include the judged
   *     one
   */
  public record Folder(List<Older> older, Set<String> accepted) implements Source {
    public Folder {
      older = List.copyOf(older);
      accepted = Set.copyOf(accepted);
    }
  }

  /**
   * A result that is read when it is needed, because a year of them may not fit in memory.
   *
   * @param read gives nothing if the result is unreadable, invalid or not comparable
   */
  public record Older(String id, Supplier<Optional<BenchResult>> read) {}

  /** Sorts the results. */
  public GateBaseline {
    results = results.stream().sorted(Comparator.comparing(BenchResult::startedAt)).toList();
    if (results.isEmpty()) {
      throw new IllegalArgumentException("there must be at least one result");
    }
  }

  /** Creates a fixed baseline from these results. */
  public static GateBaseline of(BenchResult... results) {
    return new GateBaseline(
        List.of(results), new Fixed(List.of()), SetupDifferences.among(List.of()));
  }

  /**
   * Creates the baseline of a folder whose results are all in memory.
   *
   * @param all oldest first
   * @param last the most results that form the baseline
   */
  public static GateBaseline ofFolder(List<BenchResult> all, int last, Set<String> accepted) {
    int older = Math.max(0, all.size() - last);
    return new GateBaseline(
        all.subList(older, all.size()),
        new Folder(
            all.stream()
                .limit(older)
                .map(one -> new Older(one.id(), () -> Optional.of(one)))
                .toList(),
            accepted),
        SetupDifferences.among(List.of()));
  }

  public BenchResult newest() {
    return results.get(results.size() - 1);
  }

  boolean isFixed() {
    return source instanceof Fixed;
  }

  Set<String> accepted() {
    return source instanceof Folder folder ? folder.accepted() : Set.of();
  }

  /** The results before {@code results}, oldest first; none if the baseline is fixed. */
  List<Older> older() {
    return source instanceof Folder folder ? folder.older() : List.of();
  }

  /** The result with this ID, which may have to be read. */
  Optional<BenchResult> find(String id) {
    return Stream.concat(
            results.stream().filter(one -> one.id().equals(id)),
            older().stream()
                .filter(one -> one.id().equals(id))
                .flatMap(one -> one.read().get().stream()))
        .findFirst();
  }
}
