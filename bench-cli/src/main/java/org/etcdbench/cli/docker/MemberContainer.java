package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.connected.OwnMember;
import org.etcdbench.cluster.grpc.Endpoint;

/** The container of a started member. */
final class MemberContainer implements OwnMember, AutoCloseable {
  private final DockerClient client;
  private final Endpoint endpoint;
  private final String id;
  private final ContainerExitWatcher exitWatcher;
  private final LogFile log;

  /** Attaches to a newly started container and streams its log to {@code log}. */
  MemberContainer(DockerClient client, Endpoint endpoint, String id, Path log) throws IOException {
    this.client = client;
    this.endpoint = endpoint;
    this.id = id;
    this.exitWatcher = ContainerExitWatcher.of(client, id);
    this.log = LogFile.follow(client, id, log);
  }

  /** The log file, which lags slightly behind the container's output. */
  @Override
  public Path log() {
    return log.path();
  }

  @Override
  public Endpoint endpoint() {
    return endpoint;
  }

  @Override
  public Optional<String> gone() {
    return exitWatcher.exitReason();
  }

  /** Empty if the engine's PID does not identify the container here, as with an engine in a VM. */
  @Override
  public OptionalLong processId() {
    try {
      Long pid = client.inspectContainerCmd(id).exec().getState().getPidLong();
      boolean here =
          pid != null && Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(id);
      return here ? OptionalLong.of(pid) : OptionalLong.empty();
    } catch (IOException | RuntimeException e) {
      return OptionalLong.empty();
    }
  }

  @Override
  public void pause() throws ClusterException {
    order("pause", () -> client.pauseContainerCmd(id).exec());
  }

  @Override
  public void resume() throws ClusterException {
    order("resume", () -> client.unpauseContainerCmd(id).exec());
  }

  @Override
  public void end() throws ClusterException, InterruptedException {
    if (gone().isEmpty()) {
      order("kill", () -> client.killContainerCmd(id).exec());
      try {
        exitWatcher.await();
      } catch (TimeoutException e) {
        throw new ClusterException(
            "member " + endpoint.member() + " is still running after it was killed", e);
      }
    }
  }

  private void order(String what, Runnable order) throws ClusterException {
    try {
      order.run();
    } catch (RuntimeException e) {
      throw new ClusterException(
          "cannot " + what + " member " + endpoint.member() + ": " + EngineFailures.message(e), e);
    }
  }

  @Override
  public void writeLog(Path file) throws IOException {
    try {
      LogFile.write(client, id, file);
    } catch (RuntimeException e) {
      throw new IOException(
          "cannot read the log of " + endpoint.member() + ": " + EngineFailures.message(e), e);
    }
  }

  /** Stops watching the container and its log. The cluster removes the container. */
  @Override
  public void close() {
    try (log) {
      exitWatcher.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
