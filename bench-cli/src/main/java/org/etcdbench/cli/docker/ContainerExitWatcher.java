package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.WaitResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches for a container's exit in the background, so that checks during a measurement need no
 * call to the engine.
 */
final class ContainerExitWatcher extends ResultCallback.Adapter<WaitResponse> {
  private static final Logger log = LoggerFactory.getLogger(ContainerExitWatcher.class);
  private static final long LIMIT_SECONDS = 20;

  private final DockerClient client;
  private final String id;
  private final CompletableFuture<String> exitReason = new CompletableFuture<>();

  private ContainerExitWatcher(DockerClient client, String id) {
    this.client = client;
    this.id = id;
  }

  /** Starts watching a running container. */
  static ContainerExitWatcher of(DockerClient client, String id) {
    return client.waitContainerCmd(id).exec(new ContainerExitWatcher(client, id));
  }

  /** How the container ended; empty while it runs. */
  Optional<String> exitReason() {
    return Optional.ofNullable(exitReason.getNow(null));
  }

  /** Waits for the container to exit, with a timeout. */
  void await() throws InterruptedException, TimeoutException {
    try {
      exitReason.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new AssertionError("the future never completes exceptionally", e);
    }
  }

  @Override
  public void onNext(WaitResponse response) {
    exitReason.complete(sentence(response.getStatusCode(), outOfMemory()));
  }

  private boolean outOfMemory() {
    try {
      return Boolean.TRUE.equals(client.inspectContainerCmd(id).exec().getState().getOOMKilled());
    } catch (RuntimeException e) {
      log.debug("cannot inspect container {}", id, e);
      return false;
    }
  }

  static String sentence(@Nullable Integer exitCode, boolean outOfMemory) {
    return "its container ended with exit code " + exitCode + (outOfMemory ? " (OOM-killed)" : "");
  }

  /** Treats a broken engine connection as an exit, because the container's state is unknown. */
  @Override
  public void onError(Throwable failure) {
    super.onError(failure);
    exitReason.complete(
        "the container engine stopped reporting the state of its container: "
            + EngineFailures.message(failure));
  }

  @Override
  public void close() throws IOException {
    exitReason.complete("its container was removed");
    super.close();
  }
}
