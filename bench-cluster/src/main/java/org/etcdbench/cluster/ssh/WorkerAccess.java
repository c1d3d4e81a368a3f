package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.time.Time;

/**
 * The URLs and credentials of members that worker 1 starts on hosts. Other workers fetch them over
 * SSH, so they never pass through the etcd that coordinates the workers.
 *
 * @param urls the client URLs of all hosts
 */
public record WorkerAccess(List<URI> urls, Access access) {
  private static final String URLS = "urls";
  private static final List<String> TLS_FILES = List.of("ca.crt", "client.crt", "client.key");
  private static final String PASSWORD_FILE = "root.password";

  public WorkerAccess {
    urls = List.copyOf(urls);
  }

  private static String directory(String runName) {
    return "workers-" + UUID.nameUUIDFromBytes(runName.getBytes(StandardCharsets.UTF_8));
  }

  static void publish(String runName, List<Host> hosts, Deployment deployment)
      throws ClusterException, InterruptedException {
    LocalSecurity security = deployment.members().security();
    List<Path> secrets = new ArrayList<>();
    if (security != null) {
      secrets.addAll(
          security.tls()
              ? TLS_FILES.stream().map(security.directory()::resolve).toList()
              : List.of());
      secrets.addAll(security.auth() ? List.of(security.passwordFile()) : List.of());
    }
    Map<String, String> files = Deployment.texts(secrets);
    files.put(
        URLS,
        hosts.stream()
            .map(
                host ->
                    deployment.access().scheme()
                        + "://"
                        + host.authority(host.ports().client())
                        + "\n")
            .collect(Collectors.joining()));
    Parallel.each(hosts, host -> host.store(directory(runName), files));
  }

  /**
   * Fetches what worker 1 has published.
   *
   * @param worker its index, which spreads the logins over the hosts
   */
  public static WorkerAccess fetch(
      SshSettings settings, String runName, int worker, Map<String, String> environment, Time time)
      throws ClusterException, InterruptedException {
    try (Connections connections = Connections.create(settings.config(), environment, time)) {
      SshConnection ssh = connections.logIn(settings.hosts().get(worker % settings.hosts().size()));
      List<URI> urls = read(ssh, runName, URLS).stream().map(URI::create).toList();
      // the scratch directory is readable only by its owner
      Path secrets = connections.scratch();
      boolean tls = false;
      for (String name : TLS_FILES) {
        tls = copy(ssh, runName, secrets.resolve(name));
      }
      boolean auth = copy(ssh, runName, secrets.resolve(PASSWORD_FILE));
      return new WorkerAccess(
          urls, tls || auth ? new LocalSecurity(tls, auth, secrets).access() : Access.OPEN);
    } catch (IOException | AccessException e) {
      throw new ClusterException("cannot read the members' credentials: " + e.getMessage(), e);
    }
  }

  private static List<String> read(SshConnection ssh, String runName, String file)
      throws HostException, InterruptedException {
    return ssh.run("fetch the members' credentials", List.of("fetch", directory(runName), file));
  }

  /** Returns whether the file exists. */
  private static boolean copy(SshConnection ssh, String runName, Path file)
      throws HostException, IOException, InterruptedException {
    List<String> lines = read(ssh, runName, String.valueOf(file.getFileName()));
    Files.write(file, lines);
    return !lines.isEmpty();
  }
}
