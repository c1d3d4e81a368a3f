package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/** The API servers and the transport for which a Kubernetes answer holds. */
public final class KubernetesSetup {
  private KubernetesSetup() {}

  /** Empty if none of the tests has API servers. */
  public static Optional<String> sentence(List<Scenario> tests, Environment environment) {
    List<Scenario> loads = tests.stream().filter(test -> test.apiServers().isPresent()).toList();
    if (loads.isEmpty()) {
      return Optional.empty();
    }
    boolean perMember = loads.stream().allMatch(PerMemberServers::in);
    return Optional.of(
        "Tested with "
            + servers(loads)
            + (perMember ? " (one per member)" : "")
            + environment.kindOfCluster().map(kind -> " over " + transport(kind)).orElse("")
            + ".");
  }

  private static String servers(List<Scenario> loads) {
    List<Integer> counts =
        loads.stream()
            .flatMap(test -> test.apiServers().stream())
            .map(ApiServers::count)
            .distinct()
            .sorted()
            .toList();
    return counts.size() == 1
        ? Units.count(counts.get(0), "API server")
        : Words.list(counts.stream().map(String::valueOf).toList()) + " API servers";
  }

  private static String transport(ClusterKind kind) {
    if (!kind.tls()) {
      return "plain connections";
    }
    return kind.managed() || Boolean.TRUE.equals(kind.clientCertificate()) ? "mutual TLS" : "TLS";
  }
}
