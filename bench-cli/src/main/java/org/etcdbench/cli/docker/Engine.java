package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * The local Docker engine. Testcontainers is used only to locate it and configure the client. Its
 * {@code GenericContainer} is unsuitable: it needs a reaper image or a shutdown hook that preempts
 * orderly shutdown, runs a helper image to find the engine's address, and deletes a failed
 * container along with its log.
 */
final class Engine implements AutoCloseable {
  private final URI address;
  private final DockerClient client;
  private final Info info;

  private Engine(URI address, DockerClient client, Info info) {
    this.address = address;
    this.client = client;
    this.info = info;
  }

  /**
   * Connects to the engine.
   *
   * @param environment may select the engine with DOCKER_HOST
   * @throws ClusterException if the engine is unreachable or on another machine
   */
  static Engine connect(Map<String, String> environment) throws ClusterException {
    EngineAddress named = EngineAddress.named(environment).orElse(null);
    if (named != null) {
      named.requireLocal();
      String unreachable = named.unreachable().orElse("");
      // otherwise Testcontainers would silently fall back to another engine
      if (!unreachable.isEmpty()) {
        throw connectionFailure(named, unreachable, null);
      }
    }
    try {
      TransportConfig transport = DockerClientFactory.instance().getTransportConfig();
      new EngineAddress(transport.getDockerHost()).requireLocal();
      DockerClient client = DockerClientProviderStrategy.getClientForConfig(transport);
      return new Engine(transport.getDockerHost(), client, client.infoCmd().exec());
    } catch (RuntimeException e) {
      EngineAddress tried = named == null ? EngineAddress.defaultAddress() : named;
      String reason = tried.unreachable().orElse(EngineFailures.message(e));
      throw connectionFailure(tried, reason, e);
    }
  }

  private static ClusterException connectionFailure(
      EngineAddress where, String reason, @Nullable Exception cause) {
    String message = "cannot connect to the Docker engine at " + where + ": " + reason;
    return cause == null ? new ClusterException(message) : new ClusterException(message, cause);
  }

  /** Returns the API client, which is thread-safe. */
  DockerClient client() {
    return client;
  }

  String version() {
    return "Docker " + info.getServerVersion();
  }

  /** Whether the engine's kernel supports CPU quotas. */
  boolean limitsCpus() {
    return Boolean.TRUE.equals(info.getCpuCfsQuota())
        && Boolean.TRUE.equals(info.getCpuCfsPeriod());
  }

  /**
   * Returns the file system type of volumes. Falls back to the type that the engine reports if its
   * root directory is not visible, as when it runs in a virtual machine.
   */
  String volumeFileSystem() {
    try {
      return Files.getFileStore(Path.of(String.valueOf(info.getDockerRootDir()))).type();
    } catch (IOException e) {
      return backingFileSystem();
    }
  }

  private String backingFileSystem() {
    List<List<String>> all = info.getDriverStatuses();
    return all == null
        ? ""
        : all.stream()
            .filter(pair -> pair.size() == 2 && pair.get(0).equals("Backing Filesystem"))
            .map(pair -> pair.get(1))
            .findFirst()
            .orElse("");
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot close the connection to the Docker engine at " + address, e);
    }
  }
}
