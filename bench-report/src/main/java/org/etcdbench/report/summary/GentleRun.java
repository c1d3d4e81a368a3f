package org.etcdbench.report.summary;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.util.BuiltInProfiles;

/** Recognizes results whose built-in profile ran at the gentle load for existing clusters. */
final class GentleRun {
  private static final String RATE = "rate=" + BuiltInProfiles.GENTLE_REQUESTS_PER_SEC;

  private GentleRun() {}

  /** The gentle load is stored as overrides of the rate, the connections and the duration. */
  static boolean is(BenchResult result) {
    Set<String> keys = overriddenKeys(result);
    return result.environment().existingCluster()
        && result.kind() == ResultKind.RUN
        && BuiltInProfiles.names().contains(result.profile().name())
        && result.profile().overrides().contains(RATE)
        && keys.containsAll(Set.of("conns", "measurement.time"))
        && Collections.disjoint(keys, Set.of("load", "clients", "measurement.requests"));
  }

  /** Whether a gentle run has the profile's targets, which apply only to the full load. */
  static boolean skipsTargets(BenchResult result) {
    return is(result)
        && !result.profile().objectives().isEmpty()
        && !overriddenKeys(result).contains("slo");
  }

  private static Set<String> overriddenKeys(BenchResult result) {
    return result.profile().overrides().stream()
        .map(override -> override.split("=", 2)[0].strip())
        .collect(Collectors.toSet());
  }
}
