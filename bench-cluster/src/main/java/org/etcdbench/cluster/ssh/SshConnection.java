package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One multiplexed connection to a host. Its first session holds a lease: when that session's input
 * ends or stays silent, the host kills our members and deletes their data by itself. Safe for use
 * by several threads.
 */
final class SshConnection {
  private static final Logger log = LoggerFactory.getLogger(SshConnection.class);

  /** How long a host waits for a renewal. It leaves half of the promised minute for the cleanup. */
  static final Duration LEASE = Duration.ofSeconds(30);

  /** For a login, and for a command that may wait for a busy disk. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration EXIT = Duration.ofSeconds(2);
  private static final Duration UPLOAD = Duration.ofMinutes(10);
  private static final long SLOWEST_BYTES_PER_SEC = 1_000_000;

  /** The exit code for a failure of ssh itself. */
  static final int SSH_FAILED = 255;

  /**
   * Every login shell, including csh and fish, reads these two commands alike. They are constant,
   * and their input arrives on standard input, so no path can change them.
   */
  private static final String RUN_SCRIPT = "sh -s";

  private static final String RECEIVE_FILE = "sh -c 'IFS= read -r file && cat >\"$file\"'";

  /** ssh has one exit code for all its failures. A refused login begins with another message. */
  private static final Pattern DROPPED =
      Pattern.compile("(kex|ssh)_exchange_identification|Connection (closed|reset) by");

  private final SshClient client;
  private final SshHost host;
  private final String run;
  private final Path socket;
  private final AtomicInteger commands = new AtomicInteger();
  private final Set<SshSession> sessions = ConcurrentHashMap.newKeySet();
  private final SshSession lease;
  private volatile boolean awaited;
  private volatile boolean leased;

  /**
   * Starts to connect.
   *
   * @param run the name of this connection's directory on the host
   * @param socket a free path in a private directory, which also gets temporary files
   */
  SshConnection(SshClient client, SshHost host, String run, Path socket) throws HostException {
    this.client = client;
    this.host = host;
    this.run = run;
    this.socket = socket;
    try {
      this.lease = SshSession.start(client.command(host, socket, true, RUN_SCRIPT), errorFile());
    } catch (IOException e) {
      throw new HostException(host, "cannot run ssh: " + e.getMessage());
    }
    lease.send(script(List.of("lease", Long.toString(LEASE.toSeconds()))));
  }

  SshHost host() {
    return host;
  }

  /** The name of this connection's directory on the host. */
  String runName() {
    return run;
  }

  private Path errorFile() {
    return socket.resolveSibling(socket.getFileName() + "-" + commands.incrementAndGet() + ".err");
  }

  private String script(List<String> call) {
    return HostScript.calling(
        Stream.concat(
                Stream.of(Objects.requireNonNullElse(host.directory(), ""), run), call.stream())
            .toList());
  }

  /** Waits for the login, and returns whether the server closed the connection before it began. */
  boolean dropped() throws InterruptedException {
    return !loggedIn() && lease.await(EXIT) && DROPPED.matcher(lease.errorText()).lookingAt();
  }

  private boolean loggedIn() throws InterruptedException {
    if (!awaited) {
      awaited = true;
      leased = lease.line(TIMEOUT).isPresent();
    }
    return leased;
  }

  /** Waits for the login. */
  void await() throws HostException, InterruptedException {
    if (loggedIn()) {
      return;
    }
    boolean ended = lease.await(EXIT);
    String message = lease.errorText();
    if (lease.started()) {
      throw new HostException(host, message);
    }
    String reason =
        !message.isEmpty()
            ? message
            : ended
                ? "the host's shell exited"
                : "no response within " + TIMEOUT.toSeconds() + " s";
    throw new HostException(
        host,
        "cannot log in ("
            + reason
            + "); this command must succeed without a prompt: "
            + client.login(host));
  }

  void renewLease() {
    if (leased) {
      lease.send("\n");
    }
  }

  /** Why the connection has ended; empty while it is open. */
  Optional<String> lost() {
    if (lease.exitCode().isEmpty()) {
      return Optional.empty();
    }
    String message = lease.errorText();
    return Optional.of(
        "the SSH connection was lost" + (message.isEmpty() ? "" : " (" + message + ")"));
  }

  /**
   * Like {@link #lost}, after a session has failed: the connection's process may end just after it.
   */
  Optional<String> lostAfterFailure() {
    try {
      lease.await(EXIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return lost();
  }

  /**
   * Starts a function of the script that keeps running.
   *
   * @param errors a file to which its stderr is appended
   */
  SshSession start(List<String> call, Path errors) throws HostException {
    SshSession session = open(RUN_SCRIPT, errors);
    session.send(script(call));
    return session;
  }

  SshSession start(List<String> call) throws HostException {
    return start(call, errorFile());
  }

  private SshSession open(String command, Path errors) throws HostException {
    return open(client.command(host, socket, false, command), errors);
  }

  private SshSession open(ProcessBuilder ssh, Path errors) throws HostException {
    // otherwise ssh would open a second connection, without a lease
    Optional<String> lost = lost();
    if (lost.isPresent()) {
      throw new HostException(host, lost.get());
    }
    try {
      SshSession session = SshSession.start(ssh, errors);
      sessions.removeIf(earlier -> earlier.exitCode().isPresent());
      sessions.add(session);
      return session;
    } catch (IOException e) {
      throw new HostException(host, "cannot run ssh: " + e.getMessage());
    }
  }

  /**
   * Runs a function of the script, and returns its output.
   *
   * @param purpose completes "cannot" in a message
   */
  List<String> run(String purpose, List<String> call) throws HostException, InterruptedException {
    return run(purpose, call, Duration.ZERO);
  }

  /** Runs a script function with an extended timeout. */
  List<String> run(String purpose, List<String> call, Duration extra)
      throws HostException, InterruptedException {
    Path errors = errorFile();
    return finish(purpose, start(call, errors), errors, TIMEOUT.plus(extra));
  }

  /** Copies a file to an absolute path on the host. */
  void upload(String purpose, Path file, String target) throws HostException, InterruptedException {
    Path errors = errorFile();
    upload(purpose, file, target, open(RECEIVE_FILE, errors), errors);
  }

  /**
   * Copies incompressible data. Compression is a property of the connection, so this needs a second
   * login. If that fails, it uses the first connection.
   */
  void uploadUncompressed(String purpose, Path file, String target)
      throws HostException, InterruptedException {
    Path errors = errorFile();
    try {
      upload(purpose, file, target, open(client.uncompressed(host, RECEIVE_FILE), errors), errors);
    } catch (HostException e) {
      log.debug("cannot copy {} over a second connection", file, e);
      upload(purpose, file, target);
    }
  }

  private void upload(String purpose, Path file, String target, SshSession session, Path errors)
      throws HostException, InterruptedException {
    session.send(target + "\n");
    session.send(file);
    finish(
        purpose,
        session,
        errors,
        UPLOAD.plusSeconds(file.toFile().length() / SLOWEST_BYTES_PER_SEC));
  }

  private List<String> finish(String purpose, SshSession session, Path errors, Duration limit)
      throws HostException, InterruptedException {
    try {
      session.endInput();
      if (!session.await(limit)) {
        throw new HostException(
            host, "cannot " + purpose + ": no response within " + limit.toSeconds() + " s");
      }
      int code = session.exitCode().orElseThrow();
      if (code != 0) {
        String message = session.errorText();
        Optional<String> lost = code == SSH_FAILED ? lostAfterFailure() : Optional.empty();
        throw new HostException(
            host,
            "cannot "
                + purpose
                + ": "
                + lost.orElse(message.isEmpty() ? "exit code " + code : message));
      }
      List<String> output = new ArrayList<>();
      for (Optional<String> line = session.line(EXIT);
          line.isPresent();
          line = session.line(EXIT)) {
        output.add(line.get());
      }
      return output;
    } finally {
      session.kill();
      delete(errors);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.debug("cannot delete {}", file, e);
    }
  }

  /** Ends the lease, so that the host starts its cleanup. */
  void release() {
    sessions.forEach(SshSession::kill);
    lease.endInput();
  }

  /** Waits for the cleanup, and returns whether the host confirmed it. */
  boolean awaitRelease(Duration limit) throws InterruptedException {
    // do not wait for ssh to exit: a detached member keeps its session open
    return !leased || lease.line(limit).isPresent();
  }

  /** Ends the local processes. */
  void abandon() {
    lease.kill();
  }
}
