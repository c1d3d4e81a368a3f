package org.etcdbench.report.summary;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.ImportMatching;
import org.etcdbench.report.util.Results;

/**
 * What a change of the cluster size did in two results from different machines. Their figures
 * mostly compare the machines, but their changes can be compared.
 *
 * @param subject the result whose change is to be explained
 * @param reference the result that was measured, if the other is imported, or else that of local
 *     members, or else the second
 * @param pairs in the order of the subject's headline; not empty
 * @param invalidRows the measurements that were left out because they are invalid
 */
public record SizeChanges(Side subject, Side reference, List<ChangePair> pairs, long invalidRows) {
  private static final ComparedKey MEMBERS = new ComparedKey.OfScenario(ScenarioKey.MEMBERS);

  /** A result, and its summary by size of the tests that are valid in both results. */
  public record Side(BenchResult result, Summary summary) {}

  /**
   * Empty unless two results from different machines have a valid test at the same sizes.
   *
   * @param comparison by result or by size; it selects the rows, and any size as the baseline
   */
  public static Optional<SizeChanges> of(Comparison comparison, List<BenchResult> results) {
    boolean bySize = comparison.key().equals(MEMBERS);
    if (results.size() != 2
        || !(bySize || comparison.key() instanceof ComparedKey.OfResult)
        || results.stream().anyMatch(result -> !result.searches().isEmpty())
        || !haveDifferentMachines(results.get(0), results.get(1))) {
      return Optional.empty();
    }
    Set<ScenarioResult> selected = Sets.newIdentityHashSet();
    ComparedRows.of(comparison).forEach(row -> selected.add(row.result()));
    int subject = subjectIndex(results.get(0), results.get(1));
    Map<Scenario, Scenario> counterparts = new HashMap<>();
    long invalid = 0;
    for (Comparison.Group group :
        ImportMatching.by(new ComparedKey.OfResult(), results).shared().groups()) {
      List<ScenarioResult> rows = group.rows().stream().map(Comparison.Row::result).toList();
      if (selected.containsAll(rows)) {
        long unusable = rows.stream().filter(row -> !row.verdict().valid()).count();
        invalid += unusable;
        if (unusable == 0) {
          counterparts.put(rows.get(subject).scenario(), rows.get(1 - subject).scenario());
        }
      }
    }
    Optional<String> base = comparison.base().filter(any -> bySize);
    Optional<Side> own = side(results.get(subject), counterparts.keySet(), base);
    Optional<Side> other = side(results.get(1 - subject), Set.copyOf(counterparts.values()), base);
    if (own.isEmpty() || other.isEmpty()) {
      return Optional.empty();
    }
    List<ChangePair> pairs = pairs(own.get(), other.get(), counterparts);
    return pairs.isEmpty()
        ? Optional.empty()
        : Optional.of(new SizeChanges(own.get(), other.get(), pairs, invalid));
  }

  /** Two imported results may well be from the same machines, such as before and after tuning. */
  private static boolean haveDifferentMachines(BenchResult one, BenchResult other) {
    return (one.imported() || other.imported())
        ? one.imported() != other.imported()
        : !machines(one.environment()).equals(machines(other.environment()));
  }

  private static List<Object> machines(Environment environment) {
    return List.of(
        environment.existingCluster(),
        environment.hosts() != null,
        environment.cpuModel(),
        environment.cpus());
  }

  private static int subjectIndex(BenchResult first, BenchResult second) {
    boolean onlyFirstIsLocal = Results.isLocal(first) && !Results.isLocal(second);
    return second.imported() || onlyFirstIsLocal ? 1 : 0;
  }

  /** Empty if no test is left with two sizes. */
  private static Optional<Side> side(
      BenchResult result, Set<Scenario> tests, Optional<String> base) {
    Comparison all = Comparison.by(MEMBERS, List.of(result));
    List<Comparison.Group> groups =
        all.groups().stream()
            .map(
                group ->
                    new Comparison.Group(
                        group.label(),
                        group.rows().stream()
                            .filter(row -> tests.contains(row.result().scenario()))
                            .toList()))
            .toList();
    Comparison shared = new Comparison(MEMBERS, all.values(), groups).shared();
    return Optional.of(base.filter(shared.values()::contains).map(shared::withBase).orElse(shared))
        .filter(bySize -> !bySize.groups().isEmpty())
        .map(bySize -> new Side(result, Summary.of(bySize, List.of(result))));
  }

  private static List<ChangePair> pairs(
      Side subject, Side reference, Map<Scenario, Scenario> counterparts) {
    List<ChangePair> pairs = new ArrayList<>();
    for (HeadlineChange own : known(subject)) {
      known(reference).stream()
          .filter(other -> other.scenario().equals(counterparts.get(own.scenario())))
          .filter(other -> other.base().value().equals(own.base().value()))
          .filter(other -> other.metric().equals(own.metric()))
          .findFirst()
          .ifPresent(other -> pairs.add(new ChangePair(own, other)));
    }
    return pairs;
  }

  /** Omits the changes that mostly show members queueing for the same CPUs. */
  private static List<HeadlineChange> known(Side side) {
    return side.summary().headline().changes().stream()
        .filter(change -> change.decision() != Change.Kind.UNKNOWN)
        .toList();
  }
}
