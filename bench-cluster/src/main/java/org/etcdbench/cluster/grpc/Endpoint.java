package org.etcdbench.cluster.grpc;

import java.net.URI;
import java.util.Objects;
import java.util.Set;

/**
 * A member's client endpoint.
 *
 * @param member the member's name
 * @param uri its client URL, {@code http://host:port} or {@code https://host:port}
 */
public record Endpoint(String member, URI uri) {
  private static final Set<String> SCHEMES = Set.of("http", "https");

  /** Checks that the URL names scheme, host and port. */
  public Endpoint {
    Objects.requireNonNull(member, "member is null");
    if (uri.getHost() == null
        || uri.getPort() < 1
        || uri.getScheme() == null
        || !SCHEMES.contains(uri.getScheme())) {
      throw new IllegalArgumentException(
          "an endpoint must be a URL of the form http://host:port or https://host:port, got: "
              + uri);
    }
  }

  /** Creates an endpoint named {@code host:port}, for a member whose name is unknown. */
  public static Endpoint of(URI uri) {
    return new Endpoint(uri.getHost() + ":" + uri.getPort(), uri);
  }

  /** Whether the endpoint uses TLS. */
  public boolean secured() {
    return uri.getScheme().equals("https");
  }
}
