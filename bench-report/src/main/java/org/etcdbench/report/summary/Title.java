package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.util.Texts;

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
    return compared(comparison.key(), comparison.values());
  }

  /** Like {@link #compared(Comparison)}, for a key and its values, the baseline first. */
  public static String compared(ComparedKey key, List<String> values) {
    return named(key, Words.list(values.subList(1, values.size())))
        + " compared with "
        + values.get(0);
  }

  /** Such as {@code 7 members} or {@code value size 256}. */
  public static String named(ComparedKey key, String value) {
    return counts(key)
        ? value + " " + (value.equals("1") ? key.label().replaceFirst("s$", "") : key.label())
        : name(key) + value;
  }

  /** Such as {@code with 7 members}, or {@code in} and the name of a result. */
  public static String side(ComparedKey key, String value) {
    return key instanceof ComparedKey.OfResult
        ? SideNames.within(value)
        : "with " + named(key, value);
  }

  /** Whether the key is a count whose value precedes its name, as in {@code 7 members}. */
  static boolean counts(ComparedKey key) {
    return key.ofScenario()
        .filter(Set.of(ScenarioKey.MEMBERS, ScenarioKey.WATCHERS)::contains)
        .isPresent();
  }

  /** Describes the setup that all compared sides share. */
  public static String subject(List<BenchResult> results, Comparison comparison) {
    String version = Texts.common(results.stream().map(one -> one.environment().etcdVersion()));
    String etcd = version.isBlank() ? "etcd" : "etcd " + version;
    boolean imported = results.stream().allMatch(BenchResult::imported);
    return Texts.join(", ", etcd, members(comparison))
        + peerDelay(results)
        + (Simulation.sentences(results).isEmpty() ? "" : ", simulated")
        + mix(comparison)
        + (imported ? ", imported results" : "");
  }

  /** The cluster size, such as {@code 3 members}; empty unless all tests share it. */
  public static String members(Comparison comparison) {
    String size =
        Texts.common(
            ComparedRows.of(comparison)
                .flatMap(row -> row.result().key(ScenarioKey.MEMBERS).stream()));
    return size.isEmpty() ? "" : Units.count(Long.parseLong(size), "member");
  }

  /** The delay that was added between members, if all results have the same. */
  private static String peerDelay(List<BenchResult> results) {
    return Texts.common(
        results.stream()
            .map(
                result ->
                    Optional.ofNullable(result.environment().peerDelay())
                        .map(delay -> ", peer delay " + delay.asked())
                        .orElse("")));
  }

  /** The name of the mix, if all tests belong to the same named mix. */
  private static String mix(Comparison comparison) {
    return Texts.common(
        ComparedRows.of(comparison)
            .map(
                row ->
                    row.result()
                        .scenario()
                        .mixed()
                        .map(Mix::name)
                        .map(name -> ", " + name)
                        .orElse("")));
  }

  private static String name(ComparedKey key) {
    return key instanceof ComparedKey.OfResult || key.label().equals(ScenarioKey.DRIVER.label())
        ? ""
        : key.label().replace('_', ' ') + " ";
  }
}
