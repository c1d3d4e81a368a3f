package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.util.Results;

/**
 * What a change of the cluster size did in results from different machines. Their figures mostly
 * compare the machines, but their changes can be compared.
 *
 * @param subject the result whose changes are to be explained
 * @param references the others, with equal members before slow ones
 * @param changes all changes of the subject, also those without a counterpart
 * @param gaps the rows of the subject that are not compared
 */
public record SizeChanges(
    Side subject, List<Side> references, List<SizeRow> changes, List<SizeGap> gaps) {
  private static final ComparedKey MEMBERS = new ComparedKey.OfScenario(ScenarioKey.MEMBERS);

  /**
   * One of the results.
   *
   * @param name short and unique, such as {@code equal members}
   * @param bySize its tests, with the common baseline size first if it has that size
   */
  public record Side(BenchResult result, String name, Comparison bySize, boolean hasSlowMembers) {
    public Summary summary() {
      return Summary.of(bySize, List.of(result));
    }
  }

  /** The changes that have a counterpart. */
  public List<SizeRow> rows() {
    return changes.stream().filter(row -> !row.pairs().isEmpty()).toList();
  }

  /** Whether this side is the only imported one, which needs no further name. */
  public boolean isOnlyImport(Side side) {
    return side.result().imported()
        && sides().stream().filter(one -> one.result().imported()).count() == 1;
  }

  public List<Side> sides() {
    return Stream.concat(Stream.of(subject), references.stream()).toList();
  }

  /**
   * Present if an imported result of several sizes meets members that etcd-bench started. Their
   * figures must not be compared, even if they have no change in common.
   *
   * @param comparison by result or by size; it selects the rows, and any size as the baseline
   */
  public static Optional<SizeChanges> ofImport(Comparison comparison, List<BenchResult> results) {
    return IntStream.range(0, results.size())
        .filter(i -> results.get(i).imported() && sizes(results.get(i)).size() > 1)
        .boxed()
        .findFirst()
        .filter(
            any ->
                isByResultOrSize(comparison) && results.stream().anyMatch(SizeChanges::isManaged))
        .map(table -> of(comparison, results, table));
  }

  /**
   * Present if two measured results from different machines have a change in common. It leads the
   * comparison of their figures.
   *
   * @param comparison as for {@link #ofImport}
   */
  public static Optional<SizeChanges> ofMeasured(Comparison comparison, List<BenchResult> results) {
    if (!isByResultOrSize(comparison)
        || results.size() != 2
        || !areMeasuredOnDifferentMachines(results)) {
      return Optional.empty();
    }
    boolean onlyFirstIsLocal = Results.isLocal(results.get(0)) && !Results.isLocal(results.get(1));
    return Optional.of(of(comparison, results, onlyFirstIsLocal ? 1 : 0))
        .filter(
            changes ->
                changes.rows().stream()
                    .flatMap(row -> row.pairs().stream())
                    .anyMatch(pair -> !pair.isBound()));
  }

  private static boolean isByResultOrSize(Comparison comparison) {
    return comparison.key().equals(MEMBERS) || comparison.key() instanceof ComparedKey.OfResult;
  }

  private static SizeChanges of(
      Comparison comparison, List<BenchResult> results, int subjectIndex) {
    List<BenchResult> others = new ArrayList<>(results);
    BenchResult subject = others.remove(subjectIndex);
    others.sort(Comparator.comparing(Simulation::hasSlowMembers));
    List<BenchResult> ordered = Stream.concat(Stream.of(subject), others.stream()).toList();
    String base =
        comparison
            .base()
            .filter(size -> comparison.key().equals(MEMBERS))
            .filter(size -> !size.equals(smallest(comparison)))
            .orElseGet(() -> smallestCommonSize(subject, others));
    List<String> names = names(ordered);
    List<Side> sides =
        IntStream.range(0, ordered.size())
            .mapToObj(i -> side(ordered.get(i), names.get(i), base))
            .toList();
    Set<Scenario> selected =
        ComparedRows.of(comparison)
            .filter(row -> row.source() == subjectIndex)
            .map(row -> row.result().scenario())
            .collect(Collectors.toSet());
    List<Side> references = sides.subList(1, sides.size());
    SizeMatching matching = new SizeMatching(sides.get(0), references, selected);
    return new SizeChanges(sides.get(0), references, matching.rows(), matching.gaps());
  }

  private static String smallest(Comparison bySize) {
    return bySize.values().stream().min(Comparator.comparing(Integer::valueOf)).orElseThrow();
  }

  /** The smallest size from which both the subject and another result have a change. */
  private static String smallestCommonSize(BenchResult subject, List<BenchResult> others) {
    Set<Integer> own = sizes(subject);
    return others.stream()
        .map(other -> sizes(other).stream().filter(own::contains).toList())
        .filter(common -> common.size() > 1)
        .map(Collections::min)
        .findFirst()
        .or(() -> own.stream().min(Integer::compare))
        .map(String::valueOf)
        .orElse("");
  }

  private static Set<Integer> sizes(BenchResult result) {
    return result.scenarios().stream()
        .map(row -> row.scenario().members())
        .collect(Collectors.toSet());
  }

  private static boolean isManaged(BenchResult result) {
    return !result.imported() && !result.environment().existingCluster();
  }

  /** An import may well be from the machines of another import or of an existing cluster. */
  private static boolean areMeasuredOnDifferentMachines(List<BenchResult> results) {
    return results.stream().allMatch(result -> !result.imported() && !result.kind().hasTrials())
        && !machines(results.get(0).environment()).equals(machines(results.get(1).environment()));
  }

  private static List<Object> machines(Environment environment) {
    return List.of(
        environment.existingCluster(),
        environment.hosts() != null,
        environment.cpuModel(),
        environment.cpus());
  }

  private static Side side(BenchResult result, String name, String base) {
    Comparison all = Comparison.by(MEMBERS, List.of(result));
    return new Side(
        result,
        name,
        all.values().contains(base) ? all.withBase(base) : all,
        Simulation.hasSlowMembers(result));
  }

  /** Results of the same kind are numbered. The first result is the subject. */
  private static List<String> names(List<BenchResult> results) {
    List<String> kinds =
        IntStream.range(0, results.size()).mapToObj(i -> kind(results.get(i), i == 0)).toList();
    return IntStream.range(0, kinds.size())
        .mapToObj(
            i ->
                Collections.frequency(kinds, kinds.get(i)) == 1
                    ? kinds.get(i)
                    : kinds.get(i)
                        + " "
                        + Collections.frequency(kinds.subList(0, i + 1), kinds.get(i)))
        .toList();
  }

  private static String kind(BenchResult result, boolean subject) {
    if (result.imported()) {
      return "imported";
    }
    if (Simulation.hasSlowMembers(result)) {
      return "simulated";
    }
    return Results.isLocal(result) && !subject ? "equal members" : "measured";
  }
}
