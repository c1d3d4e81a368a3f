package org.etcdbench.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.run.Plan;

/**
 * The load that a shipped profile offers to an existing cluster, instead of as much as the cluster
 * takes: whoever tries a profile there need not know what it would do to the cluster's other
 * clients.
 */
final class GentleLoad {
  /** Over all connections, in each test. A healthy cluster takes hundreds of times as many. */
  static final int REQUESTS_PER_SEC = 50;

  /** Long enough for some hundred requests, without which there is no 99th percentile. */
  private static final String TIME = "10s";

  /** Whoever gives one of these says what load is meant. */
  private static final Set<String> LOADS = Set.of("load", "clients", "rate");

  private GentleLoad() {}

  /** Whether these overrides of a profile say what load is meant. */
  static boolean isStated(List<String> overrides) {
    return overrides.stream().map(GentleLoad::key).anyMatch(LOADS::contains);
  }

  /**
   * What makes the load of a profile gentle.
   *
   * @param given overrides that the user gives, which stay
   * @param members size of the cluster: each member gets a connection
   */
  static List<String> overrides(List<String> given, int members) {
    List<String> keys = given.stream().map(GentleLoad::key).toList();
    if (keys.contains("measurement.requests")) {
      throw new UsageException(
          "-p measurement.requests does not go with the "
              + REQUESTS_PER_SEC
              + " requests/s that a shipped profile offers to an existing cluster: give"
              + " -p measurement.time, a load of your own with -p load or -p rate, or --saturate");
    }
    List<String> gentle = new ArrayList<>(List.of("rate=" + REQUESTS_PER_SEC));
    if (!keys.contains("conns")) {
      gentle.add("conns=" + members);
    }
    if (!keys.contains("measurement.time")) {
      gentle.add("measurement.time=" + TIME);
    }
    return gentle;
  }

  /** What keeps many leases from ending at once, which holds up everybody's writes at any rate. */
  static Optional<String> fewerLeases(List<String> given, Plan plan) {
    boolean needed =
        plan.scenarios().stream().anyMatch(test -> test.operation().endsLeasesAtOnce())
            && given.stream().map(GentleLoad::key).noneMatch(key -> key.matches("key[-_]space"));
    return needed ? Optional.of("key-space=" + REQUESTS_PER_SEC) : Optional.empty();
  }

  private static String key(String override) {
    return override.replaceFirst("=.*", "").strip();
  }
}
