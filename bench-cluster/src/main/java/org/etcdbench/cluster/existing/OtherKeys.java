package org.etcdbench.cluster.existing;

import java.net.URI;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/** The keys of other programs, which show that a cluster is in use. */
public final class OtherKeys {
  private OtherKeys() {}

  /**
   * Counts the keys outside etcd-bench's prefix, with two reads of one key each.
   *
   * @throws ClusterException if no member responds, or the user may not read all keys
   */
  public static long count(List<URI> urls, Access access, Time time)
      throws ClusterException, InterruptedException {
    List<Endpoint> endpoints = urls.stream().map(Endpoint::of).toList();
    try (GrpcControlPlane control = new GrpcControlPlane(endpoints, access, time)) {
      control.authenticate();
      return RangeSurvey.through(control.links()).countOutside(RunPrefix.OF_ALL);
    }
  }
}
