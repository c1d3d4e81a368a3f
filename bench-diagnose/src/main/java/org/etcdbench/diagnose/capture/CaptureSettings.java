package org.etcdbench.diagnose.capture;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.MetricsTarget;

/**
 * The settings of a capture.
 *
 * @param length how long to watch clients
 * @param maxBytes limit on bytes received, applied separately to the watch and to value sampling
 */
public record CaptureSettings(Duration length, long maxBytes, MetricsPlaces metrics) {

  /** Finds members' metrics. */
  public interface MetricsPlaces {
    /**
     * Returns the metrics endpoints.
     *
     * @param usual the default URLs, by member name
     * @throws ClusterException if the configured URLs do not match the members
     */
    List<MetricsTarget> of(Map<String, URI> usual) throws ClusterException;
  }
}
