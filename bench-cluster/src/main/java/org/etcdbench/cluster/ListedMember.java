package org.etcdbench.cluster;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.grpc.Endpoint;

/**
 * An entry in the cluster's member list.
 *
 * @param id hexadecimal, as etcdctl prints it
 * @param name empty until the member has started
 * @param clientUrls the advertised client URLs; empty until the member has started
 */
public record ListedMember(String id, String name, List<String> clientUrls, boolean learner) {
  public ListedMember {
    Objects.requireNonNull(id, "id is null");
    Objects.requireNonNull(name, "name is null");
    clientUrls = List.copyOf(clientUrls);
  }

  /** Returns the member's name, or its ID if it has no name yet. */
  public String label() {
    return name.isEmpty() ? "member " + id : name;
  }

  /** Returns the first advertised client URL; empty if it is missing or invalid. */
  public Optional<Endpoint> endpoint() {
    if (name.isEmpty() || clientUrls.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Endpoint(name, URI.create(clientUrls.get(0))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
