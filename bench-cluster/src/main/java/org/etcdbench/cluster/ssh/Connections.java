package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections to a list of hosts. It renews their leases until it is closed. */
final class Connections implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Connections.class);
  private static final Duration RENEWAL = Duration.ofSeconds(5);
  private static final Duration CLEANUP = Duration.ofSeconds(10);

  /** A socket's path has at most 103 bytes on macOS, and ssh appends 17 to it while it binds. */
  private static final int MAX_DIRECTORY_BYTES = 80;

  private static final int RUN_ID_BYTES = 6;

  /** From ten pending logins on, sshd drops new ones at random (MaxStartups), as on a jump host. */
  private static final int MAX_PENDING_LOGINS = 8;

  private static final int LOGIN_ATTEMPTS = 3;
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  private final SshClient client;
  private final Time time;
  private final WorkDirectory work;
  private final Path sockets;
  private final String id;
  private final List<SshConnection> open = new CopyOnWriteArrayList<>();
  private final Semaphore logins = new Semaphore(MAX_PENDING_LOGINS, true);
  private final AtomicInteger runs = new AtomicInteger();
  private final Thread renewer = new Thread(this::renew, "ssh-leases");

  private Connections(SshClient client, Time time, WorkDirectory work, Path sockets) {
    this.client = client;
    this.time = time;
    this.work = work;
    this.sockets = sockets;
    byte[] random = new byte[RUN_ID_BYTES];
    new SecureRandom().nextBytes(random);
    this.id = HexFormat.of().formatHex(random);
  }

  /**
   * Creates an empty set of connections.
   *
   * @param config null for the user's own SSH configuration
   */
  static Connections create(@Nullable Path config, Map<String, String> environment, Time time)
      throws ClusterException {
    SshClient client = SshClient.find(config, environment);
    Path root = EtcdBinaries.defaultCacheDir(environment).resolve("work");
    try {
      WorkDirectory work = WorkDirectory.create(root, WorkDirectory.Estate.NOTHING);
      boolean fits =
          work.path().toString().getBytes(StandardCharsets.UTF_8).length <= MAX_DIRECTORY_BYTES;
      Path sockets =
          fits ? work.path() : Files.createTempDirectory(Path.of("/tmp"), "etcd-bench-ssh-");
      Connections connections = new Connections(client, time, work, sockets);
      connections.renewer.setDaemon(true);
      connections.renewer.start();
      return connections;
    } catch (IOException e) {
      throw new ClusterException(
          "cannot use the directory "
              + root
              + ": "
              + e.getMessage()
              + "; choose another with ETCD_BENCH_CACHE",
          e);
    }
  }

  /** Returns a local directory that is deleted on close. */
  Path scratch() {
    return work.path();
  }

  /** Logs in, with a new directory on the host. Hosts may share a file system. */
  SshConnection logIn(SshHost host) throws HostException, InterruptedException {
    return logIn(host, "run-" + id + "-" + runs.incrementAndGet());
  }

  /** Logs in, with the directory of this name. A dropped connection is retried alone. */
  SshConnection logIn(SshHost host, String run) throws HostException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      int permits = attempt == 1 ? 1 : MAX_PENDING_LOGINS;
      logins.acquire(permits);
      try {
        SshConnection connection = connect(host, run);
        if (attempt == LOGIN_ATTEMPTS || !connection.dropped()) {
          connection.await();
          return connection;
        }
      } finally {
        logins.release(permits);
      }
      time.sleep(RETRY_DELAY);
    }
  }

  private synchronized SshConnection connect(SshHost host, String run) throws HostException {
    SshConnection connection =
        new SshConnection(client, host, run, sockets.resolve("s" + (open.size() + 1)));
    open.add(connection);
    return connection;
  }

  private void renew() {
    try {
      while (true) {
        time.sleep(RENEWAL);
        open.forEach(SshConnection::renewLease);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the hosts have cleaned up. A host that does not respond cleans up by itself. */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    renewer.interrupt();
    open.forEach(SshConnection::release);
    long deadlineNs = time.nanoTime() + CLEANUP.toNanos();
    try {
      for (SshConnection connection : open) {
        if (!connection.awaitRelease(Duration.ofNanos(Math.max(0, deadlineNs - time.nanoTime())))) {
          // a request to the member may have failed before ssh noticed, so this names the cause
          log.warn(
              "{}: {}; the host stops its member and deletes the data by itself within a minute",
              connection.host().name(),
              connection.lostAfterFailure().orElse("the cleanup was not confirmed"));
        }
      }
    } catch (InterruptedException e) {
      interrupted = true;
    }
    open.forEach(SshConnection::abandon);
    deleteFiles();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void deleteFiles() {
    try (work) {
      WorkDirectory.delete(sockets);
    } catch (IOException e) {
      log.debug("cannot delete {}", sockets, e);
    }
  }
}
