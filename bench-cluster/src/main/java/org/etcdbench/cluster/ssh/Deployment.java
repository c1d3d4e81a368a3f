package org.etcdbench.cluster.ssh;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.LinuxBinaries;
import org.etcdbench.cluster.local.LocalAccess;
import org.etcdbench.core.time.Time;

/** The binaries and certificates of one configuration of members, as installed on the hosts. */
final class Deployment {
  /** The limit per host, because a Kubernetes node can have an address for every service. */
  private static final int MAX_ADDRESSES = 32;

  private final SshMembers members;
  private final LocalAccess access;
  private final String directory;
  private final Time time;
  private final Map<Path, HostBinaries> binaries = new LinkedHashMap<>();

  /**
   * Generates the certificates without installing anything.
   *
   * @param directory for the certificates, below each connection's directory
   */
  Deployment(
      SshMembers members,
      List<Host> hosts,
      String directory,
      LinuxBinaries others,
      Time time,
      Consumer<String> progress)
      throws ClusterException {
    this.members = members;
    this.directory = directory;
    this.time = time;
    this.access = LocalAccess.of(Optional.ofNullable(members.security()), addresses(hosts), time);
    binaries.put(
        members.etcd().path(),
        new HostBinaries(members.etcd(), members.chosenByPath(), others, progress));
    members
        .upgrades()
        .forEach(
            etcd ->
                binaries.putIfAbsent(etcd.path(), new HostBinaries(etcd, false, others, progress)));
  }

  /**
   * Lists each host's addresses, because routing chooses the source address, and etcd rejects a
   * peer whose certificate lacks it.
   */
  private static List<String> addresses(List<Host> hosts) {
    return hosts.stream()
        .flatMap(
            host ->
                Stream.concat(
                    Stream.of(host.address()),
                    host.facts().addresses().stream()
                        .filter(other -> other.getClass() == host.address().getClass())
                        .limit(MAX_ADDRESSES)))
        .map(InetAddresses::toAddrString)
        .distinct()
        .toList();
  }

  void install(Host host) throws ClusterException, InterruptedException {
    for (HostBinaries version : binaries.values()) {
      version.install(host);
    }
    if (!access.memberFiles().isEmpty()) {
      host.store(directory, texts(access.memberFiles()));
    }
  }

  /** The content of each file, by its name. */
  static Map<String, String> texts(List<Path> files) throws ClusterException {
    Map<String, String> texts = new LinkedHashMap<>();
    for (Path file : files) {
      try {
        texts.put(String.valueOf(file.getFileName()), Files.readString(file));
      } catch (IOException e) {
        throw new ClusterException("cannot read " + file + ": " + e.getMessage(), e);
      }
    }
    return texts;
  }

  SshMembers members() {
    return members;
  }

  LocalAccess access() {
    return access;
  }

  Time time() {
    return time;
  }

  /** Returns the hosts' copies of a local binary. */
  HostBinaries copiesOf(Path etcd) {
    return Objects.requireNonNull(binaries.get(etcd), "the binary is not part of the deployment");
  }

  /** The arguments that secure a member on this host. */
  List<String> securityArgs(Host host) {
    // the host's path may have characters that this machine's file system does not allow
    String placeholder = "/etcd-bench-certificates";
    return access.memberArgs(Path.of(placeholder)).stream()
        .map(arg -> arg.replace(placeholder, host.path(directory)))
        .toList();
  }
}
