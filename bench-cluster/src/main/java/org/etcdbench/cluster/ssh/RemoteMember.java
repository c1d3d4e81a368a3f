package org.etcdbench.cluster.ssh;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.connected.OwnMember;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.MemberLog;
import org.etcdbench.cluster.local.NotReadyException;

/** An etcd process on a host. Its session lasts as long as the process, and carries its log. */
final class RemoteMember implements OwnMember {
  /** Allows time to transfer leadership and finish requests in flight. */
  private static final Duration STOP = Duration.ofSeconds(30);

  private static final Duration KILL = Duration.ofSeconds(10);

  private final Host host;
  private final Endpoint endpoint;
  private final SshSession session;
  private final long pid;
  private final Path logFile;

  private RemoteMember(Host host, Endpoint endpoint, SshSession session, long pid, Path logFile) {
    this.host = host;
    this.endpoint = endpoint;
    this.session = session;
    this.pid = pid;
    this.logFile = logFile;
  }

  /** Returns as soon as the process runs. */
  static RemoteMember start(Host host, Endpoint endpoint, List<String> call, Path logFile)
      throws HostException, InterruptedException {
    SshSession session = host.ssh().start(call, logFile);
    session.endInput();
    Optional<String> pid =
        session.line(SshConnection.TIMEOUT).filter(line -> line.matches("[1-9]\\d{0,9}"));
    if (pid.isEmpty()) {
      session.kill();
      throw host.problem(
          "cannot start member "
              + endpoint.member()
              + ": "
              + host.ssh().lostAfterFailure().orElseGet(session::errorText));
    }
    return new RemoteMember(host, endpoint, session, Long.parseLong(pid.get()), logFile);
  }

  /** Waits briefly for the member to listen: gRPC backs off 1 s after a refused connection. */
  void awaitListening() throws InterruptedException {
    var unused = session.line(KILL);
  }

  Host host() {
    return host;
  }

  /** Returns the member's process ID on its host. */
  long pid() {
    return pid;
  }

  @Override
  public Endpoint endpoint() {
    return endpoint;
  }

  @Override
  public Optional<String> gone() {
    OptionalInt code = session.exitCode();
    if (code.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        code.getAsInt() == SshConnection.SSH_FAILED
            ? "the SSH connection to " + host.name() + " was lost"
            : "its process on " + host.name() + " ended with exit code " + code.getAsInt());
  }

  /** Sends a command, because ssh notices a silent host later than requests to the member do. */
  boolean isHostLost() throws InterruptedException {
    try {
      signal("check", "0");
      return false;
    } catch (HostException e) {
      return host.ssh().lost().isPresent();
    }
  }

  /** Reports a startup failure if the member has exited. */
  void requireRunning() throws NotReadyException {
    Optional<String> gone = gone();
    if (gone.isPresent()) {
      throw NotReadyException.exited(this, gone.get(), new MemberLog(logFile).telltaleLines());
    }
  }

  @Override
  public Path log() {
    return logFile;
  }

  @Override
  public void pause() throws ClusterException, InterruptedException {
    signal("pause", "STOP");
  }

  @Override
  public void resume() throws ClusterException, InterruptedException {
    signal("resume", "CONT");
  }

  @Override
  public void end() throws ClusterException, InterruptedException {
    if (gone().isEmpty()) {
      signal("kill", "KILL");
      awaitEnd();
    }
  }

  /** Stops the member gracefully, and kills it on timeout. */
  void stop() throws ClusterException, InterruptedException {
    if (gone().isEmpty()) {
      signal("stop", "TERM");
      if (!session.await(STOP)) {
        end();
      }
    }
  }

  /** Waits for the end of a killed member, so that its ports are free. Returns whether it ended. */
  boolean awaitEnd() throws InterruptedException {
    boolean ended = session.await(KILL);
    session.kill();
    return ended;
  }

  private void signal(String verb, String name) throws HostException, InterruptedException {
    host.ssh()
        .run(verb + " member " + endpoint.member(), List.of("signal", name, Long.toString(pid)));
  }
}
