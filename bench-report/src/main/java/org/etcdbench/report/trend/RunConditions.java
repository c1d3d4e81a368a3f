package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.ClientLibraries;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Scenario;

/**
 * The settings and versions that may differ between points of a series and explain a change.
 *
 * @param facts values by display name
 */
record RunConditions(Map<String, String> facts) {
  private static final String DRIVER = "driver";

  static RunConditions of(Environment environment, Scenario scenario) {
    Map<String, String> facts = new LinkedHashMap<>();
    Arrays.stream(EnvironmentKey.values())
        .filter(key -> !TestBed.has(key))
        .forEach(key -> facts.put(name(key), key.of(environment)));
    facts.put(DRIVER, environment.comparedDriver());
    facts.put("method revision", Integer.toString(MethodRevisions.KNOWN.of(environment, scenario)));
    environment.usedTlsProvider().ifPresent(provider -> facts.put("TLS provider", provider));
    facts.put("warm-up", iterations(scenario.warmup()));
    facts.put("measurement", iterations(scenario.measurement()));
    facts.put("timeout", Durations.format(scenario.timeout()));
    facts.put("seed", Long.toString(scenario.data().seed()));
    return new RunConditions(facts);
  }

  private static String name(EnvironmentKey key) {
    return switch (key) {
      case ETCD_VERSION -> "etcd";
      case TOOL_VERSION -> "etcd-bench";
      case JVM -> "JVM";
      case JVM_ARGS -> "JVM options";
      case MEMBERS_FROM -> "members from";
      case KERNEL,
          CLUSTER,
          CPU_MODEL,
          CPUS,
          MEMBER_CPUS,
          MEMORY,
          OS,
          ARCH,
          FILE_SYSTEM,
          PEER_DELAY,
          JAVA ->
          key.label().replace('_', ' ');
    };
  }

  /** Describes each difference, such as {@code etcd 3.5.16 -> 3.5.30}. */
  List<String> changesTo(RunConditions now) {
    List<String> changes = new ArrayList<>();
    facts.forEach(
        (name, before) -> {
          String after = now.facts.getOrDefault(name, "");
          List<Mismatch> patches =
              name.equals(DRIVER) ? ClientLibraries.patchChanges(before, after) : List.of();
          patches.forEach(patch -> changes.add(change(patch.name(), patch.value(), patch.other())));
          if (patches.isEmpty() && !after.equals(before)) {
            changes.add(change(name, before, after));
          }
        });
    return changes;
  }

  private static String change(String name, String before, String after) {
    return name + " " + shown(before) + " -> " + shown(after);
  }

  private static String shown(String fact) {
    return fact.isEmpty() ? "unknown" : fact;
  }

  private static String iterations(Iterations iterations) {
    return iterations.count() + " x " + iterations.length();
  }
}
