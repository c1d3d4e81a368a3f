package org.etcdbench.diagnose.preflight;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.existing.Leftover;
import org.etcdbench.cluster.existing.LeftoverCheck;
import org.etcdbench.cluster.existing.RunPrefix;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.time.Time;

/** Checks the cluster for keys from other active or earlier runs. */
public final class LeftoversCheck {
  private LeftoversCheck() {}

  /**
   * Runs the check against the given client URLs.
   *
   * @param leftovers finds leftover keys, and removes them if permitted
   */
  public static Check of(List<URI> urls, Access access, Time time, LeftoverCheck leftovers) {
    List<Endpoint> endpoints = urls.stream().map(Endpoint::of).toList();
    try (GrpcControlPlane control = new GrpcControlPlane(endpoints, access, time)) {
      return of(leftovers.run(control.keys(), urls));
    } catch (ClusterException e) {
      return check(Verdict.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }

  static Check of(List<Leftover> left) {
    return left.isEmpty()
        ? check(Verdict.PASS, "none")
        : check(Verdict.WARN, left.stream().map(Leftover::text).collect(Collectors.joining("; ")));
  }

  private static Check check(Verdict verdict, String found) {
    return new Check(
        Topic.LEFTOVERS,
        ClusterChecks.CLUSTER,
        verdict,
        found,
        "no keys under " + RunPrefix.OF_ALL,
        "etcd-bench");
  }
}
