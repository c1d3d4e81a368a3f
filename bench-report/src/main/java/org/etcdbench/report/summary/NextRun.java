package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.ResumeLimits;
import org.etcdbench.core.text.BuiltInProfiles;

/** The command that gets better figures than a result has. */
final class NextRun {
  /** What a shell takes for one word as it stands. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");

  /** Overrides that say how often each test runs. */
  private static final Pattern REPETITIONS = Pattern.compile("(runs|forks)=");

  /** Overrides that ask for a process for each of these, which drivers are compared by. */
  private static final Pattern FORKED = Pattern.compile("forks=|driver=.*,");

  private static final String GENTLE_RATE = "rate=" + BuiltInProfiles.GENTLE_REQUESTS_PER_SEC;

  private static final Pattern URL = Pattern.compile("https?://[^, ]+");
  static final String RUN = "./etcd-bench run ";

  /** The profile for a first look, and the one that asks the same to decide by. */
  private static final String FIRST_LOOK = "quick";

  private static final String DECISION = "cluster-size";

  private NextRun() {}

  /** Finishes an interrupted result where that is possible, and otherwise repeats it. */
  static String again(BenchResult result) {
    boolean stopped =
        result.status() == BenchResult.Status.INTERRUPTED
            || result.status() == BenchResult.Status.PARTIAL;
    if (stopped && ResumeLimits.obstacle(result).isEmpty()) {
      return ResumeCommand.of(result);
    }
    return result.imported() ? "" : command(result, false);
  }

  /** The same with enough runs. */
  static String toDecideBy(BenchResult result) {
    boolean asItComes =
        result.profile().name().equals(FIRST_LOOK)
            && result.profile().overrides().isEmpty()
            && kind(result).startsWith("local");
    return result.imported() || asItComes ? RUN + DECISION : command(result, true);
  }

  private static String kind(BenchResult result) {
    return EnvironmentKey.CLUSTER.of(result.environment());
  }

  private static String command(BenchResult result, boolean moreRuns) {
    boolean existing = kind(result).startsWith("existing");
    List<String> words = new ArrayList<>(List.of(RUN + quoted(profile(result))));
    words.addAll(clusterOptions(result));
    List<String> overrides = result.profile().overrides();
    boolean gentle = existing && hasGentleOverrides(result);
    boolean forked = !existing && overrides.stream().anyMatch(o -> FORKED.matcher(o).lookingAt());
    overrides.stream()
        .filter(override -> !(moreRuns && REPETITIONS.matcher(override).lookingAt()))
        // an existing cluster has the size that it has
        .filter(override -> !(existing && override.startsWith("members=")))
        // a stated rate would turn off the gentle load, which is lower for locks
        .filter(override -> !(gentle && override.equals(GENTLE_RATE)))
        .map(override -> "-p " + quoted(override))
        .forEach(words::add);
    if (result.scenarios().stream()
        .flatMap(row -> row.runs().stream())
        .anyMatch(run -> run.byWorker().isPresent())) {
      words.add("--worker auto");
    }
    if (moreRuns) {
      words.add((forked ? "--forks " : "--runs ") + Standings.LEAST_RUNS);
    }
    return String.join(" ", words);
  }

  /** The options that select the result's cluster; none for local members. */
  static List<String> clusterOptions(BenchResult result) {
    if (kind(result).startsWith("existing")) {
      List<String> urls =
          URL.matcher(result.environment().cluster()).results().map(url -> url.group()).toList();
      return List.of("--endpoints " + quoted(String.join(",", urls)));
    }
    return kind(result).startsWith("docker") ? List.of("--cluster docker") : List.of();
  }

  /** Whether the gentle load, with the other overrides, is the load that this result had. */
  private static boolean hasGentleOverrides(BenchResult result) {
    Set<String> keys =
        result.profile().overrides().stream()
            .map(override -> override.split("=", 2)[0])
            .collect(Collectors.toSet());
    return BuiltInProfiles.names().contains(result.profile().name())
        && keys.containsAll(Set.of("conns", "measurement.time"))
        && Collections.disjoint(keys, Set.of("load", "clients", "measurement.requests"));
  }

  /** Where its own file lies is not known, only what it is called. */
  private static String profile(BenchResult result) {
    String name = result.profile().name();
    return BuiltInProfiles.names().contains(name) ? name : name + ".yaml";
  }

  static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
