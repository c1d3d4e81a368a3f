package org.etcdbench.report.compare;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EnvironmentKey;

/**
 * Names compared results for people. Variants that {@link ResultNames} calls by a letter, as IDs
 * and JSON do, are named by the setting in which they differ.
 */
public final class SideNames {
  /** The side that lacks the other side's setting. */
  private static final String DEFAULT = "the default";

  private SideNames() {}

  /** A unique name for each result. */
  public static List<String> of(List<BenchResult> results) {
    List<String> plain = ResultNames.of(results);
    if (results.size() < 2 || !plain.stream().allMatch(name -> name.matches("[a-z]"))) {
      return plain;
    }
    return Stream.<Function<BenchResult, String>>of(
            result -> settings(result, results),
            result -> result.environment().etcdVersion(),
            SideNames::commit,
            SideNames::binary)
        .map(name -> results.stream().map(name).toList())
        .filter(names -> !names.contains("") && Set.copyOf(names).size() == names.size())
        .findFirst()
        .orElse(plain);
  }

  /** Returns a comparison of these results with their names as values; others are unchanged. */
  public static Comparison in(Comparison comparison, List<BenchResult> results) {
    List<String> names = of(results);
    // the description of a cluster is a long name for the setting that changed it
    boolean byCluster =
        comparison.key().ofEnvironment().equals(Optional.of(EnvironmentKey.CLUSTER))
            && comparison.values().size() == results.size()
            && !names.equals(ResultNames.of(results));
    if (!byCluster && !(comparison.key() instanceof ComparedKey.OfResult)) {
      return comparison;
    }
    Map<String, String> byValue = new HashMap<>();
    ComparedRows.of(comparison).forEach(row -> byValue.put(row.value(), names.get(row.source())));
    Comparison renamed =
        ComparedRows.map(
            comparison,
            row ->
                new Comparison.Row(
                    names.get(row.source()),
                    row.result(),
                    row.source(),
                    row.startSpreads(),
                    row.separateQuota()));
    return new Comparison(
        new ComparedKey.OfResult(),
        comparison.values().stream().map(value -> byValue.getOrDefault(value, value)).toList(),
        renamed.groups());
  }

  /** The name after the preposition that suits it: {@code with} a setting, {@code in} a result. */
  public static String within(String name) {
    return (name.equals(DEFAULT) || name.contains("=") ? "with " : "in ") + name;
  }

  private static String settings(BenchResult result, List<BenchResult> all) {
    String own =
        result.profile().overrides().stream()
            .filter(
                one -> !all.stream().allMatch(other -> other.profile().overrides().contains(one)))
            .collect(Collectors.joining(" "));
    return own.isEmpty() ? DEFAULT : own;
  }

  private static String commit(BenchResult result) {
    return Optional.ofNullable(result.environment().etcdGitSha()).map("commit "::concat).orElse("");
  }

  /**
   * The result's value of {@code --etcd}; empty if it has none. A variant's letter is its position
   * among several values.
   */
  public static String binary(BenchResult result) {
    List<String> paths =
        Stream.ofNullable(result.profile().invocation())
            .flatMap(invocation -> invocation.arguments().stream())
            .filter(argument -> "--etcd".equals(argument.option()))
            .flatMap(argument -> Stream.of(Objects.toString(argument.value(), "").split(",")))
            .toList();
    int position =
        result
            .variant()
            .filter(name -> paths.size() > 1 && name.matches("[a-z]"))
            .map(letter -> letter.charAt(0) - 'a')
            .orElse(0);
    return position < paths.size() ? paths.get(position) : "";
  }
}
