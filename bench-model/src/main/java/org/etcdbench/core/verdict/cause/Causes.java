package org.etcdbench.core.verdict.cause;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Cause.Kind;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;

/**
 * Identifies a scenario's bottleneck. Rules run in a fixed order: conditions that invalidate the
 * figures, then serial work in the members, then shared resources. The first match is the main
 * cause, and later matches are listed with it.
 *
 * <p>Slow syncs and commits also occur on a busy machine, so they count only if nothing else
 * matches, and their p99 does not count for a rate that was sustained. A throttled leader's timings
 * are ignored, because throttling looks like a slow disk or network.
 */
public final class Causes {

  /** Checks for one kind of cause, and returns the evidence if present. */
  private record Rule(Kind kind, Function<Evidence, Optional<String>> check) {}

  /** These rest on events, of which one is enough. */
  private static final List<Rule> EVENTS =
      List.of(
          new Rule(Kind.GENERATOR, Evidence::generator),
          new Rule(Kind.NO_SPACE, Evidence::noSpace),
          new Rule(Kind.ALARM, Evidence::alarm),
          new Rule(Kind.MEMBER, Evidence::member),
          new Rule(Kind.LEADER_CHANGE, Evidence::leaderChange),
          new Rule(Kind.TOO_MANY_REQUESTS, Evidence::tooManyRequests),
          new Rule(Kind.ERRORS, Evidence::errors));

  private static final List<Rule> RESOURCES =
      List.of(
          new Rule(Kind.LAGGING_WATCHER, evidence -> evidence.watchers().text()),
          new Rule(Kind.LEADER_LINK, evidence -> evidence.hosts().leaderLink()),
          new Rule(Kind.CLIENT_LINK, evidence -> evidence.hosts().clientLink()),
          new Rule(Kind.SLOW_DISKS, evidence -> evidence.quorum().slowDisks()),
          new Rule(Kind.DISTANT_MEMBERS, evidence -> evidence.quorum().distantMembers()),
          new Rule(Kind.LARGE_RANGES, Evidence::largeRanges),
          new Rule(Kind.LEADER_CPU, Evidence::leaderCpu),
          new Rule(Kind.APPLY, Evidence::apply),
          new Rule(Kind.WAL_FSYNC, Evidence::walFsync),
          new Rule(Kind.CPU, Evidence::cpu),
          new Rule(Kind.NETWORK, Evidence::network));

  private static final List<Rule> HINTS =
      List.of(
          new Rule(Kind.WAL_FSYNC, Evidence::slowSyncs),
          new Rule(Kind.BACKEND_COMMIT, Evidence::slowCommits));

  private Causes() {}

  /** The cause of a scenario's figures; empty if nothing was measured. */
  public static Optional<Cause> of(ScenarioResult result) {
    if (result.measuredRuns().isEmpty()) {
      return Optional.empty();
    }
    Map<Indicator, Double> indicators = medians(result);
    Evidence evidence = new Evidence(result, indicators);
    List<Kind> kinds = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    check(EVENTS, evidence, kinds, texts);
    boolean longEnough = evidence.longEnough();
    if (longEnough) {
      check(RESOURCES, evidence, kinds, texts);
      // hints that are not counted as causes are still mentioned
      boolean counted = kinds.isEmpty() && !evidence.servedWithoutStalls();
      check(HINTS, evidence, counted ? kinds : new ArrayList<>(), texts);
    }
    if (kinds.isEmpty() && !evidence.watchedMembers()) {
      kinds.add(Kind.UNKNOWN);
      texts.add("members' metrics could not be read");
    } else if (kinds.isEmpty()) {
      kinds.add(longEnough ? Kind.NONE : Kind.UNKNOWN);
      texts.add(
          0,
          longEnough ? nothing(result, evidence) : "the test was too short to find a bottleneck");
    }
    double responseMs = result.ok().meanNs() / NS_PER_MS;
    return Optional.of(
        new Cause(
            kinds.get(0),
            kinds.subList(1, kinds.size()),
            String.join("; also ", texts),
            evidence.leaderThrottled()
                ? ""
                : new TimeSplit(result.scenario(), indicators).text(responseMs),
            indicators,
            evidence.quorum().slowDiskNames(),
            kinds.contains(Kind.LAGGING_WATCHER) ? evidence.watchers().members() : null));
  }

  private static void check(
      List<Rule> rules, Evidence evidence, List<Kind> kinds, List<String> texts) {
    for (Rule rule : rules) {
      rule.check()
          .apply(evidence)
          .ifPresent(
              found -> {
                kinds.add(rule.kind());
                texts.add(found);
              });
    }
  }

  private static String nothing(ScenarioResult result, Evidence evidence) {
    String load =
        result.scenario().load() instanceof OpenLoad
            ? "the requested rate was sustained"
            : "each client waits for its response, so latency determines throughput";
    return "no bottleneck found: " + load + evidence.figures() + evidence.unwatched();
  }

  /** Returns each indicator's median over the runs, if at least half of them recorded it. */
  private static Map<Indicator, Double> medians(ScenarioResult result) {
    List<RunResult> runs = result.measuredRuns();
    Map<Indicator, List<Double>> all = new EnumMap<>(Indicator.class);
    for (RunResult run : runs) {
      RunIndicators.of(result.scenario(), run)
          .forEach((key, value) -> all.computeIfAbsent(key, k -> new ArrayList<>()).add(value));
    }
    all.values().removeIf(values -> 2 * values.size() < runs.size());
    Map<Indicator, Double> medians = new EnumMap<>(Indicator.class);
    all.forEach((key, values) -> medians.put(key, median(values)));
    return medians;
  }

  /** {@code Median.of} rounds the last bit differently, which would change stored indicators. */
  static double median(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1
        ? sorted[middle]
        : Arrays.stream(sorted, middle - 1, middle + 1).average().orElseThrow();
  }
}
