package org.etcdbench.diagnose.preflight;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.MetricsTarget;

/**
 * The options that the preflight shares with a run.
 *
 * @param quotaBytes the quota of members that do not report theirs; empty if it was not stated
 */
public record PreflightSettings(
    MetricsUrls metricsUrls, OptionalLong quotaBytes, Set<Allowance> allowed) {
  public PreflightSettings {
    allowed = Set.copyOf(allowed);
  }

  /** The configured metrics URLs. */
  public interface MetricsUrls {
    /**
     * Returns the URLs as the user listed them. A member without one uses its default.
     *
     * @param defaults the default URLs, by member name
     * @throws ClusterException if the number or names of the URLs do not fit the members
     */
    List<MetricsTarget> of(Map<String, URI> defaults) throws ClusterException;
  }
}
