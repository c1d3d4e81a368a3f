package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison.Group;
import org.etcdbench.report.compare.Comparison.Row;
import org.etcdbench.report.compare.KnownKeys.Relation;

/**
 * What limits a comparison with imported rows. Their fingerprints are unknown, so they cannot be
 * checked, and the user gets one warning instead.
 */
public final class ImportLimits {
  private final Set<String> unknown = new LinkedHashSet<>();
  private final Set<String> differences = new LinkedHashSet<>();
  private final Comparison comparison;
  private final List<BenchResult> results;
  private final Counterparts counterparts;
  private boolean withMeasured;

  private ImportLimits(Comparison comparison, List<BenchResult> results) {
    this.comparison = comparison;
    this.results = results;
    this.counterparts = new Counterparts(comparison);
  }

  /** The part of a comparison whose fingerprints can be checked. */
  public static Comparison measured(Comparison comparison) {
    return new Comparison(
        comparison.key(),
        comparison.values(),
        comparison.groups().stream()
            .map(
                group ->
                    new Group(
                        group.label(),
                        group.rows().stream().filter(row -> !imported(row)).toList()))
            .filter(group -> !group.rows().isEmpty())
            .toList());
  }

  private static boolean imported(Row row) {
    return row.result().importedRow().isPresent();
  }

  /** One sentence on what is unknown and one on what differs, each only if there is something. */
  public static List<String> warnings(Comparison comparison, List<BenchResult> results) {
    ImportLimits limits = new ImportLimits(comparison, results);
    for (Group group : comparison.groups()) {
      for (Row one : group.rows()) {
        group.rows().stream()
            .filter(other -> other.source() > one.source() && (imported(one) || imported(other)))
            .forEach(other -> limits.add(one, other));
      }
    }
    return limits.sentences();
  }

  private void add(Row one, Row other) {
    KnownKeys a = counterparts.known(one);
    KnownKeys b = counterparts.known(other);
    for (ScenarioKey key : counterparts.keys()) {
      // another tool is always another driver
      if (a.relation(key, b) != Relation.EQUAL && key != ScenarioKey.DRIVER) {
        add(key.label(), a.value(key), b.value(key));
      }
    }
    if (comparison.key().ofEnvironment().filter(EnvironmentKey.ETCD_VERSION::equals).isEmpty()) {
      add(EnvironmentKey.ETCD_VERSION.label(), version(one), version(other));
    }
    withMeasured |= imported(one) != imported(other);
  }

  private void add(String name, Optional<String> one, Optional<String> other) {
    if (one.isPresent() != other.isPresent()) {
      unknown.add(name);
    } else if (!one.equals(other)) {
      differences.add(new Mismatch(name, one.orElseThrow(), other.orElseThrow()).text());
    }
  }

  private Optional<String> version(Row row) {
    return row.result()
        .importedRow()
        .map(ImportedRow::etcdVersion)
        .or(() -> Optional.of(results.get(row.source()).environment().etcdVersion()))
        .filter(version -> !version.isBlank());
  }

  private List<String> sentences() {
    List<String> names = new ArrayList<>(unknown);
    if (withMeasured) {
      names.add("the machines and the method of measuring");
    }
    List<String> sentences = new ArrayList<>();
    if (!names.isEmpty()) {
      sentences.add(
          "unknown for imported tests, and possibly different: " + String.join(", ", names));
    }
    if (!differences.isEmpty()) {
      sentences.add("the compared tests differ in " + String.join("; ", differences));
    }
    return sentences;
  }
}
