package org.etcdbench.core.driver;

import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.result.Finding;

/** Chooses the TLS provider for the load on a cluster, and reports a fallback. */
public final class LoadTls {
  private LoadTls() {}

  public static TlsChoice of(Cluster cluster) {
    return cluster.managed()
        ? TlsChoice.ofManaged(cluster.access().tls(), cluster.endpoints())
        : TlsChoice.ofExisting(cluster.access().tls(), cluster.endpoints());
  }

  /** Empty unless the load uses Java's TLS. */
  public static Optional<Finding> fallback(TlsChoice choice) {
    return choice
        .whyNotNative()
        .map(
            why ->
                new Finding(
                    Finding.Code.TLS_FALLBACK, "the load used Java's slower TLS, because " + why));
  }
}
