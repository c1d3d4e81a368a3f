package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.etcdbench.cluster.ClusterException;

/**
 * The labels that identify the owner of containers and networks. One label holds the owner's work
 * directory, which is locked while the owner is alive. A later process can therefore remove exactly
 * the resources of a killed one.
 */
record Ownership(Map<String, String> labels) {
  private static final String OWNER = "org.etcdbench.owner";
  private static final String CLUSTER = "org.etcdbench.cluster";

  /** Matches all resources of the process that locks {@code directory}. */
  static Ownership of(Path directory) {
    return new Ownership(Map.of(OWNER, directory.toString()));
  }

  /** Narrows the match to one cluster. */
  Ownership ofCluster(String name) {
    return new Ownership(Map.of(OWNER, labels.get(OWNER), CLUSTER, name));
  }

  /**
   * Removes all matching containers, their volumes and matching networks. Ignores interrupts, which
   * would abort an engine request midway.
   *
   * @throws ClusterException if a resource cannot be removed
   */
  void removeAll(DockerClient client) throws ClusterException {
    try {
      CompletableFuture.runAsync(() -> removeContainers(client))
          .thenRun(() -> removeNetworks(client))
          .join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new ClusterException(
          "cannot remove all containers and networks with the labels "
              + labels
              + ": "
              + EngineFailures.message(cause),
          cause);
    }
  }

  private void removeContainers(DockerClient client) {
    List<Container> ours =
        client.listContainersCmd().withShowAll(true).withLabelFilter(labels).exec();
    CompletableFuture.allOf(
            ours.stream()
                .map(one -> CompletableFuture.runAsync(() -> remove(client, one)))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  private static void remove(DockerClient client, Container container) {
    ignoreNotFound(
        () ->
            client
                .removeContainerCmd(container.getId())
                .withForce(true)
                .withRemoveVolumes(true)
                .exec());
  }

  private void removeNetworks(DockerClient client) {
    List<String> filter =
        labels.entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()).toList();
    for (Network network : client.listNetworksCmd().withFilter("label", filter).exec()) {
      ignoreNotFound(() -> client.removeNetworkCmd(network.getId()).exec());
    }
  }

  private static void ignoreNotFound(Runnable removal) {
    try {
      removal.run();
    } catch (NotFoundException e) {
      // already removed
      return;
    }
  }
}
