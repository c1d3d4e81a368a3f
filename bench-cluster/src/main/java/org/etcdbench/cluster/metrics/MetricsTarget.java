package org.etcdbench.cluster.metrics;

import java.net.URI;
import java.util.Objects;
import org.etcdbench.core.access.Secrets;
import org.jspecify.annotations.Nullable;

/**
 * A member's name and the full {@code http} or {@code https} URL of its metrics.
 *
 * @param memberId the member's hexadecimal ID, so that a page of another member is rejected; null
 *     to accept any page
 */
public record MetricsTarget(String member, URI url, @Nullable String memberId) {

  public MetricsTarget {
    Objects.requireNonNull(member, "member is null");
    if (url.getHost() == null
        || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
      throw new IllegalArgumentException(
          "metrics URL must be of the form http://host:port/path, got: " + url);
    }
    if (url.getUserInfo() != null) {
      // The credentials would be saved in the result.
      throw new IllegalArgumentException(
          "metrics URL must not contain a user name or password, got one for host "
              + url.getHost());
    }
  }

  /** The URL for results and messages, without the secrets in its query. */
  public String shownUrl() {
    return Secrets.hiddenInMessage(url.toString());
  }
}
