package org.etcdbench.diagnose.preflight;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reads each member's own metrics.
 *
 * @param refusal why a run would refuse the configured URLs, which are then not used; null if it
 *     would accept them
 */
record MetricsCheck(MemberPages pages, @Nullable String refusal) {
  /** Matches the configured URLs to the endpoints, whose statuses are in the same order. */
  static MetricsCheck match(
      PreflightSettings settings,
      List<Endpoint> endpoints,
      List<MemberStatus> statuses,
      List<MemberEntry> listed,
      Access access,
      Time time)
      throws InterruptedException {
    Map<String, String> ids = new HashMap<>();
    listed.forEach(member -> ids.put(member.name(), member.id()));
    Map<String, URI> defaults = new LinkedHashMap<>();
    for (int i = 0; i < endpoints.size(); i++) {
      Endpoint member = endpoints.get(i);
      defaults.put(member.member(), member.uri().resolve("/metrics"));
      if (statuses.get(i).answered()) {
        ids.put(member.member(), statuses.get(i).id());
      }
    }
    try {
      return new MetricsCheck(
          MemberPages.match(settings.metricsUrls().of(defaults), defaults, ids, access, time),
          null);
    } catch (ClusterException e) {
      return new MetricsCheck(MemberPages.atClientUrls(ids), String.valueOf(e.getMessage()));
    }
  }

  /** The metrics of each member that serves them, by name, and the check of all pages. */
  record Read(Map<String, Lifetime> lifetimes, Check check) {}

  /** Reads the members' metrics since startup. */
  Read read(List<Endpoint> members, LifetimeReader reader) throws InterruptedException {
    Map<String, Lifetime> lifetimes = new LinkedHashMap<>();
    List<String> unread = new ArrayList<>();
    for (Endpoint member : members) {
      try {
        lifetimes.put(member.member(), reader.read(pages.of(member)));
      } catch (IOException e) {
        unread.add(
            member.member() + " at " + pages.of(member).shownUrl() + " (" + e.getMessage() + ")");
      }
    }
    return new Read(lifetimes, check(List.copyOf(lifetimes.keySet()), unread));
  }

  private Check check(List<String> read, List<String> unread) {
    if (refusal != null) {
      return check(Verdict.FAIL, refusal);
    }
    if (!unread.isEmpty()) {
      return check(
          Verdict.UNKNOWN,
          "no metrics of "
              + String.join(", ", unread)
              + "; set --metrics-urls to the members' --listen-metrics-urls, which is port 2381 in k3s and RKE2");
    }
    return pages.warnings().isEmpty()
        ? check(Verdict.PASS, "read from " + String.join(", ", read))
        : check(Verdict.WARN, String.join("; ", pages.warnings()));
  }

  private static Check check(Verdict verdict, String found) {
    return new Check(
        Topic.METRICS,
        ClusterChecks.CLUSTER,
        verdict,
        found,
        "each page describes its member",
        StateChecks.REFUSAL);
  }
}
