package org.etcdbench.cluster.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.connected.OwnMember;
import org.etcdbench.cluster.grpc.Endpoint;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running etcd process and its log. */
final class MemberProcess implements OwnMember {
  private static final Logger log = LoggerFactory.getLogger(MemberProcess.class);
  private static final long KILL_SECONDS = 10;

  /** Allows time to transfer leadership and finish requests in flight. */
  private static final long STOP_SECONDS = 30;

  private final Endpoint endpoint;
  private final Process process;
  private final Path binary;
  private final Path logFile;
  private final Queue<ProcessHandle> killed = new ConcurrentLinkedQueue<>();
  private volatile @Nullable ProcessHandle child;

  private MemberProcess(Endpoint endpoint, Process process, Path binary, Path logFile) {
    this.binary = binary;
    this.endpoint = endpoint;
    this.process = process;
    this.logFile = logFile;
  }

  /** Starts a command that runs {@code binary}, possibly through wrappers. */
  static MemberProcess start(Endpoint endpoint, List<String> command, Path binary, Path logFile)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            // a restarted member appends to its log
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
    // etcd also reads options from ETCD_* variables
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
    // etcd before 3.5 requires this variable on these architectures
    switch (System.getProperty("os.arch")) {
      case "aarch64" -> builder.environment().put("ETCD_UNSUPPORTED_ARCH", "arm64");
      case "s390x" -> builder.environment().put("ETCD_UNSUPPORTED_ARCH", "s390x");
      default -> {}
    }
    return new MemberProcess(endpoint, Spawner.start(builder), binary, logFile);
  }

  @Override
  public Endpoint endpoint() {
    return endpoint;
  }

  /** Returns the etcd process or its guarding shell. */
  ProcessHandle handle() {
    return process.toHandle();
  }

  @Override
  public Path log() {
    return logFile;
  }

  @Override
  public OptionalLong processId() {
    return process.isAlive() ? OptionalLong.of(etcd().pid()) : OptionalLong.empty();
  }

  @Override
  public Optional<String> gone() {
    return process.isAlive()
        ? Optional.empty()
        : Optional.of("its process ended with exit code " + process.exitValue());
  }

  /** Returns the log lines that explain why the member exited. */
  String telltaleLines() {
    return new MemberLog(logFile).telltaleLines();
  }

  /** Whether the log reports a port conflict. */
  boolean portTaken() {
    return telltaleLines().contains("address already in use");
  }

  /** Returns when the signal is sent. */
  @Override
  public void pause() throws ClusterException, InterruptedException {
    signal("pause", "STOP");
  }

  @Override
  public void resume() throws ClusterException, InterruptedException {
    signal("resume", "CONT");
  }

  @Override
  public void end() throws InterruptedException {
    kill();
    awaitEnd();
  }

  /** Sends SIGTERM and waits for the exit; kills the member on timeout. */
  void stop() throws ClusterException, InterruptedException {
    if (process.isAlive()) {
      signal("stop", "TERM");
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        end();
      }
    }
  }

  private void signal(String what, String name) throws ClusterException, InterruptedException {
    try {
      Process kill =
          new ProcessBuilder("sh", "-c", "kill -" + name + " " + etcd().pid())
              .redirectErrorStream(true)
              .start();
      if (kill.waitFor() != 0) {
        throw new IOException(new String(kill.getInputStream().readAllBytes(), UTF_8).strip());
      }
    } catch (IOException e) {
      throw new ClusterException(
          "cannot " + what + " member " + endpoint.member() + ": " + e.getMessage(), e);
    }
  }

  /** Returns the etcd process itself, because the guard's shells must not be signaled. */
  private ProcessHandle etcd() {
    ProcessHandle known = child;
    if (known == null || !known.isAlive()) {
      // finding a child reads the status of every process on the machine
      known = findChild().orElse(process.toHandle());
      child = isEtcd(known) ? known : null;
    }
    return known;
  }

  /** A wrapper, which may not have started etcd yet, has the binary among its arguments. */
  private boolean isEtcd(ProcessHandle found) {
    return found
        .info()
        .arguments()
        .filter(all -> !List.of(all).contains(binary.toString()))
        .isPresent();
  }

  private Optional<ProcessHandle> findChild() {
    Optional<String> shell = process.info().command();
    return process.children().filter(one -> !one.info().command().equals(shell)).findFirst();
  }

  /** Kills the member: its data is thrown away, so there is nothing to end gracefully. */
  void kill() {
    // record the descendants first: they cannot be found after the guard's shell exits
    process.descendants().forEach(killed::add);
    killed.forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /** Waits for a killed member to exit, so that its ports and files are released. */
  void awaitEnd() throws InterruptedException {
    process.waitFor(KILL_SECONDS, TimeUnit.SECONDS);
    try {
      CompletableFuture.allOf(
              killed.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
          .get(KILL_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      log.debug("{} may still be running", endpoint.member(), e);
    }
  }
}
