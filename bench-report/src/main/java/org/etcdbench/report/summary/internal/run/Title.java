package org.etcdbench.report.summary.internal.run;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;

/** Builds the title of a summary. */
public final class Title {
  private Title() {}

  /** Such as {@code etcd 3.5.16: 7 members compared with 3}. */
  public static String of(List<BenchResult> results, Comparison comparison) {
    String subject = subject(results, comparison);
    boolean compares = comparison.groups().stream().anyMatch(group -> group.rows().size() > 1);
    Optional<ScenarioKey> key = comparison.key().ofScenario();
    if (compares && key.filter(ScenarioKey.RATE::equals).isPresent()) {
      return subject + " at fixed rates";
    }
    return compares ? subject + ": " + compared(comparison) : subject;
  }

  /** Such as {@code 7 members compared with 3}. */
  public static String compared(Comparison comparison) {
    List<String> values = comparison.values();
    return named(comparison.key(), listed(values.subList(1, values.size())))
        + " compared with "
        + values.get(0);
  }

  /** Such as {@code 7 members} or {@code value size 256}. */
  public static String named(ComparedKey key, String value) {
    return counts(key)
        ? value + " " + (value.equals("1") ? key.label().replaceFirst("s$", "") : key.label())
        : name(key) + value;
  }

  /** Whether the key is a count whose value precedes its name, as in {@code 7 members}. */
  static boolean counts(ComparedKey key) {
    return key.ofScenario()
        .filter(Set.of(ScenarioKey.MEMBERS, ScenarioKey.WATCHERS)::contains)
        .isPresent();
  }

  /** Describes the setup that all compared sides share. */
  private static String subject(List<BenchResult> results, Comparison comparison) {
    List<String> versions =
        results.stream().map(result -> result.environment().etcdVersion()).distinct().toList();
    boolean known = versions.size() == 1 && !versions.get(0).isBlank();
    String etcd = known ? "etcd " + versions.get(0) : "etcd";
    boolean imported = results.stream().allMatch(BenchResult::imported);
    List<String> sizes =
        comparison.groups().stream()
            .flatMap(group -> group.rows().stream())
            .flatMap(row -> row.result().key(ScenarioKey.MEMBERS).stream())
            .distinct()
            .toList();
    String members =
        sizes.size() == 1 ? ", " + Units.count(Long.parseLong(sizes.get(0)), "member") : "";
    return etcd
        + members
        + peerDelay(results)
        + mix(comparison)
        + (imported ? ", imported results" : "");
  }

  /** The delay that was added between members, if all results have the same. */
  private static String peerDelay(List<BenchResult> results) {
    List<String> delays =
        results.stream()
            .map(
                result ->
                    Optional.ofNullable(result.environment().peerDelay())
                        .map(delay -> ", peer delay " + delay.asked())
                        .orElse(""))
            .distinct()
            .toList();
    return delays.size() == 1 ? delays.get(0) : "";
  }

  /** The name of the mix, if all tests belong to the same named mix. */
  private static String mix(Comparison comparison) {
    List<String> names =
        comparison.groups().stream()
            .flatMap(group -> group.rows().stream())
            .map(
                row ->
                    row.result()
                        .scenario()
                        .mixed()
                        .map(Mix::name)
                        .map(name -> ", " + name)
                        .orElse(""))
            .distinct()
            .toList();
    return names.size() == 1 ? names.get(0) : "";
  }

  private static String name(ComparedKey key) {
    return key instanceof ComparedKey.OfResult || key.label().equals(ScenarioKey.DRIVER.label())
        ? ""
        : key.label().replace('_', ' ') + " ";
  }

  /** Such as {@code 5 and 7}. */
  public static String listed(List<String> values) {
    int last = values.size() - 1;
    return last == 0
        ? values.get(0)
        : String.join(", ", values.subList(0, last)) + " and " + values.get(last);
  }
}
