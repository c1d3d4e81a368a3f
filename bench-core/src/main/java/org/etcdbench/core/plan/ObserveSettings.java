package org.etcdbench.core.plan;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.MetricsTarget;

/**
 * The settings for scraping member metrics.
 *
 * @param metrics whether to scrape metrics
 * @param metricsUrls overrides the client URLs: either one URL for each member, or {@code
 *     member=URL} pairs
 */
public record ObserveSettings(boolean metrics, List<String> metricsUrls) {
  /** Scrapes metrics from the client URLs. */
  public static final ObserveSettings DEFAULT = new ObserveSettings(true, List.of());

  private static final String PATH = "/metrics";

  /** Validates the URLs. */
  public ObserveSettings {
    metricsUrls = List.copyOf(metricsUrls);
    long named = metricsUrls.stream().filter(ObserveSettings::isNamed).count();
    if (named != 0 && named != metricsUrls.size()) {
      throw new IllegalArgumentException(
          "metrics-urls must all have the same form, either URL or member=URL, got: "
              + metricsUrls);
    }
    Set<String> members = new HashSet<>();
    for (String text : metricsUrls) {
      String member = isNamed(text) ? text.substring(0, text.indexOf('=')) : "";
      target(member, member.isEmpty() ? text : text.substring(member.length() + 1));
      if (!member.isEmpty() && !members.add(member)) {
        throw new IllegalArgumentException("metrics-urls lists member " + member + " twice");
      }
    }
  }

  private static boolean isNamed(String text) {
    int equals = text.indexOf('=');
    return equals > 0 && !text.substring(0, equals).contains(":");
  }

  /** Parses a metrics URL; the path defaults to {@code /metrics}. */
  private static MetricsTarget target(String member, String url) {
    if (!url.contains("://")) {
      // the text before an @ may be a password
      String address = url.substring(url.lastIndexOf('@') + 1).replaceFirst("^/+", "");
      throw new IllegalArgumentException(
          "metrics-urls: a URL must start with http:// or https://, as in http://" + address);
    }
    try {
      URI full = URI.create(url);
      boolean bare = full.getPath() != null && full.getPath().matches("/?");
      return new MetricsTarget(member, bare ? full.resolve(PATH) : full, null);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("metrics-urls: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the metrics URL in a member's place, if any, without checking which member it serves.
   *
   * @param position the member's index, starting at 0
   */
  public Optional<URI> urlOf(String member, int position) {
    boolean named = !metricsUrls.isEmpty() && isNamed(metricsUrls.get(0));
    return IntStream.range(0, metricsUrls.size())
        .filter(i -> named ? metricsUrls.get(i).startsWith(member + "=") : i == position)
        .mapToObj(metricsUrls::get)
        .map(text -> target(member, named ? text.substring(member.length() + 1) : text).url())
        .findFirst();
  }

  /**
   * Returns the metrics endpoints to scrape, without checking which member each one describes.
   *
   * @param discovered the default URL of each member
   * @throws ClusterException if the configured URLs do not match the members
   */
  public List<MetricsTarget> targets(Map<String, URI> discovered) throws ClusterException {
    if (!metrics) {
      return List.of();
    }
    Map<String, MetricsTarget> targets = new LinkedHashMap<>();
    discovered.forEach((member, url) -> targets.put(member, new MetricsTarget(member, url, null)));
    if (discovered.isEmpty() || metricsUrls.isEmpty()) {
      return List.copyOf(targets.values());
    }
    if (isNamed(metricsUrls.get(0))) {
      for (String text : metricsUrls) {
        String member = text.substring(0, text.indexOf('='));
        if (!targets.containsKey(member)) {
          throw new ClusterException(
              "metrics-urls lists unknown member "
                  + member
                  + "; the members are "
                  + targets.keySet());
        }
        targets.put(member, target(member, text.substring(member.length() + 1)));
      }
      return List.copyOf(targets.values());
    }
    return inOrder(List.copyOf(targets.keySet()));
  }

  private List<MetricsTarget> inOrder(List<String> members) throws ClusterException {
    if (members.size() != metricsUrls.size()) {
      throw new ClusterException(
          "metrics-urls must have one URL for each of the members "
              + members
              + ", got: "
              + metricsUrls.size());
    }
    List<MetricsTarget> targets = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      targets.add(target(members.get(i), metricsUrls.get(i)));
    }
    return targets;
  }
}
