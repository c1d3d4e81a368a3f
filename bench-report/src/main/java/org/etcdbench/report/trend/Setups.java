package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.report.util.Texts;

/** Divides the results of one test bed by their {@link SetupDifferences}, and names the parts. */
final class Setups {

  /** Results without differences. Comparing with the newest one allows for replaced members. */
  private static final class Setup {
    private final List<String> resultIds = new ArrayList<>();

    /** Builds differ only within a version. */
    private final Map<String, ResultSummary> byVersion = new HashMap<>();

    private ResultSummary newest;

    Setup(ResultSummary first) {
      newest = first;
    }

    boolean admits(ResultSummary result, SetupDifferences differences) {
      ResultSummary ofVersion = byVersion.get(result.environment().etcdVersion());
      return differences.of(newest, result).isEmpty()
          && (ofVersion == null
              || differences.of(ofVersion, result).stream()
                  .noneMatch(difference -> difference.name().equals(SetupDifferences.BUILD)));
    }

    /** A result that records less matches anything, so it must not link two setups. */
    void add(ResultSummary result) {
      resultIds.add(result.id());
      if (chosenBuild(result).isPresent()) {
        byVersion.put(result.environment().etcdVersion(), result);
      }
      if ((newest.memberIds().isEmpty() || !result.memberIds().isEmpty())
          && (settings(newest).isEmpty() || settings(result).isPresent())) {
        newest = result;
      }
    }
  }

  private Setups() {}

  /**
   * The name of each result's setup, by the result's ID. It has none if all share one setup.
   *
   * @param results in chronological order
   */
  static Map<String, String> names(List<ResultSummary> results, SetupDifferences differences) {
    List<Setup> lastUsedFirst = new ArrayList<>();
    for (ResultSummary result : results) {
      Setup setup =
          lastUsedFirst.stream()
              .filter(known -> known.admits(result, differences))
              .findFirst()
              .orElseGet(() -> new Setup(result));
      setup.add(result);
      lastUsedFirst.remove(setup);
      lastUsedFirst.add(0, setup);
    }
    Map<String, String> names = new HashMap<>();
    if (lastUsedFirst.size() > 1) {
      List<ResultSummary> all = lastUsedFirst.stream().map(setup -> setup.newest).toList();
      Set<String> taken = new HashSet<>();
      for (Setup setup : lastUsedFirst) {
        String words = name(setup.newest, all, differences);
        String name =
            !words.isEmpty() && taken.add(words)
                ? words
                : Texts.join(", ", words, "from " + setup.resultIds.get(0));
        setup.resultIds.forEach(id -> names.put(id, name));
      }
    }
    return names;
  }

  /** States only what distinguishes the result from another one. */
  private static String name(
      ResultSummary result, List<ResultSummary> all, SetupDifferences differences) {
    Map<String, String> own = new HashMap<>();
    all.forEach(
        other ->
            differences
                .of(result, other)
                .forEach(difference -> own.putIfAbsent(difference.name(), difference.value())));
    String cluster = "";
    if (own.containsKey(SetupDifferences.MEMBER_IDS)) {
      cluster =
          differences.isRecreated(result)
              ? "recreated clusters"
              : "cluster of member " + result.memberIds().get(0);
    }
    return Texts.join(
        ", ",
        cluster,
        own.containsKey(SetupDifferences.SETTINGS) ? ownSettings(result, all) : "",
        own.containsKey(SetupDifferences.BUILD) ? "build " + own.get(SetupDifferences.BUILD) : "");
  }

  private static String ownSettings(ResultSummary result, List<ResultSummary> all) {
    List<List<String>> known = all.stream().flatMap(one -> settings(one).stream()).toList();
    String own =
        settings(result).orElse(List.of()).stream()
            .filter(setting -> !known.stream().allMatch(others -> others.contains(setting)))
            .collect(Collectors.joining(" "));
    return own.isEmpty() ? "no extra settings" : own;
  }

  private static Optional<List<String>> settings(ResultSummary result) {
    return result.environment().setup().map(MemberSetup::settings);
  }

  private static Optional<String> chosenBuild(ResultSummary result) {
    return result.environment().setup().map(MemberSetup::chosenBuild);
  }
}
