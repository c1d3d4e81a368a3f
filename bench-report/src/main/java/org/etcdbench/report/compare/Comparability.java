package org.etcdbench.report.compare;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.TlsChange;

/**
 * Checks whether rows of different results are comparable: their fingerprints must match except for
 * the compared key. Rows of the same result are always comparable.
 */
public final class Comparability {
  private static final Set<ScenarioKey> LOADS =
      Set.of(ScenarioKey.RATE, ScenarioKey.ARRIVAL, ScenarioKey.CONNS, ScenarioKey.CLIENTS);

  /** Results further apart than this get a note, because the machine may have changed. */
  private static final Duration MAX_START_GAP = Duration.ofDays(1);

  private final List<BenchResult> results;
  private final Comparison comparison;

  /**
   * Creates the check for a comparison.
   *
   * @param results the compared results, in the comparison's order
   */
  public Comparability(List<BenchResult> results, Comparison comparison) {
    this.results = List.copyOf(results);
    this.comparison = comparison;
  }

  /** One sentence for each fingerprint mismatch; empty if the rows are comparable. */
  public List<String> mismatches() {
    long compared =
        comparison.groups().stream()
            .filter(group -> Groups.differ(group.rows(), Comparison.Row::source))
            .count();
    return testsByMismatch().entrySet().stream()
        .map(entry -> entry.getKey().text() + scope(entry.getValue(), compared))
        .toList();
  }

  /** The key of the environment that all fingerprint mismatches are in, if there is one. */
  public Optional<EnvironmentKey> onlyDifferingKey() {
    Set<String> names =
        testsByMismatch().keySet().stream().map(Mismatch::name).collect(Collectors.toSet());
    return Stream.of(EnvironmentKey.values())
        .filter(key -> names.equals(Set.of(key.label())))
        .findFirst();
  }

  private Map<Mismatch, Set<String>> testsByMismatch() {
    Map<Mismatch, Set<String>> tests = new LinkedHashMap<>();
    for (Comparison.Group group : comparison.groups()) {
      Comparison.Row base = group.rows().get(0);

      for (Comparison.Row row : group.rows()) {
        if (row.source() != base.source()) {

          for (Mismatch mismatch : mismatches(base, row)) {
            tests.computeIfAbsent(mismatch, m -> new LinkedHashSet<>()).add(group.label());
          }
        }
      }
    }
    return tests;
  }

  /**
   * The differences beyond the fingerprint that keep the first result from being the baseline of
   * the others. They do not prevent a comparison of results that the user has chosen.
   */
  public List<String> baselineObjections(SetupDifferences setups) {
    BenchResult first = results.get(0);
    return results.stream()
        .skip(1)
        .flatMap(
            other ->
                Stream.concat(
                    setups.of(first, other).stream().map(Mismatch::text),
                    otherMethod(first, other).stream()))
        .toList();
  }

  private Optional<String> otherMethod(BenchResult one, BenchResult other) {
    List<ScenarioResult> tests =
        comparison.shared().groups().stream().map(group -> group.rows().get(0).result()).toList();
    return MethodRevisions.KNOWN
        .between(one, other, tests)
        .map(revisions -> revisions.text() + "; etcd-bench has changed how it measures");
  }

  private List<Mismatch> mismatches(Comparison.Row base, Comparison.Row row) {
    Scenario one = base.result().scenario();
    Scenario other = row.result().scenario();
    if (!comparesSizes() || !PerMemberServers.in(one) || !PerMemberServers.in(other)) {
      return fingerprint(base).mismatches(fingerprint(row));
    }
    Set<String> follow = Set.of("api_servers");
    List<Mismatch> all =
        new ArrayList<>(
            fingerprint(base).without(follow).mismatches(fingerprint(row).without(follow)));
    if (PerMemberServers.determine(ScenarioKey.CONNS, one)
        && !PerMemberServers.differOnlyByRounding(one, other)) {
      all.add(
          new Mismatch(
              ScenarioKey.CONNS.label(),
              Integer.toString(one.load().conns()),
              Integer.toString(other.load().conns())));
    }
    return all;
  }

  private boolean comparesSizes() {
    return comparison.key().equals(new ComparedKey.OfScenario(ScenarioKey.MEMBERS));
  }

  /**
   * If the results have no test in common, names the two closest tests and the keys in which they
   * differ, one per line. Empty if the results share a test or have no rows.
   */
  public List<String> nothingShared() {
    if (results.size() < 2 || !comparison.shared().groups().isEmpty()) {
      return List.of();
    }
    return NearestRows.in(comparison).map(this::lines).orElse(List.of());
  }

  private List<String> lines(NearestRows nearest) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "the closest tests are '%s' in %s and '%s' in %s, which differ in",
            nearest.one(),
            results.get(nearest.oneSource()).id(),
            nearest.other(),
            results.get(nearest.otherSource()).id()));
    nearest.mismatches().forEach(key -> lines.add("  " + key.text()));
    return lines;
  }

  private static String scope(Set<String> rows, long all) {
    return rows.size() == all ? "" : " (" + String.join(", ", rows) + ")";
  }

  private Fingerprint fingerprint(Comparison.Row row) {
    return Fingerprint.of(results.get(row.source()), row.result()).without(ignoredItems());
  }

  /** The fingerprint items that necessarily vary with the compared key. */
  private Set<String> ignoredItems() {
    Set<String> ignoredItems = new HashSet<>();
    ComparedKey key = comparison.key();
    key.ofEnvironment().ifPresent(of -> ignoredItems.add(of.label()));
    if (key.ofScenario().filter(of -> of == ScenarioKey.DRIVER).isPresent()) {
      ignoredItems.add("driver_detail");
    }
    if (key.ofScenario().filter(LOADS::contains).isPresent()) {
      ignoredItems.addAll(Set.of("max_in_flight", "phases"));
    }
    return ignoredItems;
  }

  /** Differences that allow a comparison but may affect it, one sentence each. */
  public List<String> notes() {
    Set<String> notes = new LinkedHashSet<>();
    // an imported result records only when and with which version it was imported
    List<BenchResult> measured = results.stream().filter(result -> !result.imported()).toList();
    measured.stream().skip(1).forEach(other -> notes.addAll(notes(measured.get(0), other)));
    for (BenchResult result : results) {
      if (results.size() > 1 && result.status() != BenchResult.Status.COMPLETE) {
        notes.add(result.id() + " is not complete");
      }
    }
    notes.addAll(libraryPatches());
    runs().forEach(notes::add);
    return List.copyOf(notes);
  }

  /** Endpoints differ between sizes, and after a member of one cluster was replaced. */
  private boolean changedMembership(BenchResult one, BenchResult other) {
    Set<String> before = SetupDifferences.existingMemberIds(one);
    Set<String> after = SetupDifferences.existingMemberIds(other);
    return comparesSizes() || (!before.equals(after) && !Collections.disjoint(before, after));
  }

  private List<String> notes(BenchResult one, BenchResult other) {
    List<String> notes = new ArrayList<>();
    Arrays.stream(EnvironmentKey.values())
        .filter(key -> !key.mustMatch())
        .filter(key -> !comparison.key().equals(new ComparedKey.OfEnvironment(key)))
        .filter(key -> key != EnvironmentKey.MEMBERS_FROM || !changedMembership(one, other))
        .forEach(
            key ->
                note(notes, key.label(), key.of(one.environment()), key.of(other.environment())));
    TlsChange.between(one, other).ifPresent(notes::add);
    otherMethod(one, other).ifPresent(notes::add);
    note(notes, "profile", one.profile().name(), other.profile().name());
    Duration between = Duration.between(one.startedAt(), other.startedAt()).abs();
    if (between.compareTo(MAX_START_GAP) > 0) {
      note(
          notes,
          "started",
          one.startedAt().truncatedTo(ChronoUnit.MINUTES).toString(),
          other.startedAt().truncatedTo(ChronoUnit.MINUTES).toString());
    }
    return notes;
  }

  private static void note(List<String> notes, String name, String one, String other) {
    if (!one.equals(other)) {
      notes.add(new Mismatch(name, one, other).text());
    }
  }

  private List<String> libraryPatches() {
    List<String> notes = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      Fingerprint base = fingerprint(group.rows().get(0));
      for (Comparison.Row row : group.rows()) {
        base.libraryPatches(fingerprint(row)).forEach(patch -> notes.add(patch.text()));
      }
    }
    return notes;
  }

  private List<String> runs() {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (Comparison.Group group : comparison.groups()) {
      int base = group.rows().get(0).result().runCount();
      for (Comparison.Row row : group.rows()) {
        int runs = row.result().runCount();
        if (runs != base) {
          rows.computeIfAbsent(base + " vs " + runs, r -> new ArrayList<>()).add(group.label());
        }
      }
    }
    return rows.entrySet().stream()
        .map(
            entry ->
                "runs: "
                    + entry.getKey()
                    + entry.getValue().stream()
                        .distinct()
                        .collect(Collectors.joining(", ", " (", ")")))
        .toList();
  }
}
