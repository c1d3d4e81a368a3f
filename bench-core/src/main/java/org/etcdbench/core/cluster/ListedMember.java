package org.etcdbench.core.cluster;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.driver.Endpoint;

/**
 * A member that a cluster says it has.
 *
 * @param id as etcdctl prints it
 * @param name empty until it has been started
 * @param clientUrls where it says that clients reach it; none until it has been started
 * @param learner whether it has no vote
 */
public record ListedMember(String id, String name, List<String> clientUrls, boolean learner) {
  public ListedMember {
    Objects.requireNonNull(id, "id is null");
    Objects.requireNonNull(name, "name is null");
    clientUrls = List.copyOf(clientUrls);
  }

  /** Its name, or its id while it has none. */
  public String label() {
    return name.isEmpty() ? "member " + id : name;
  }

  /** Where it can be asked; empty if it does not say, or says something else. */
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
