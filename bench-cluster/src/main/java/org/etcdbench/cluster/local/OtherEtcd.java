package org.etcdbench.cluster.local;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds an etcd that etcd-bench did not start, and that listens beyond loopback in this process's
 * network namespace. Such an etcd may serve other machines. It needs Linux, but not root.
 */
public final class OtherEtcd {
  private static final Logger log = LoggerFactory.getLogger(OtherEtcd.class);

  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;

  /** Also matches a name with a version, but not tools such as etcdctl or etcd-bench. */
  private static final Pattern ETCD = Pattern.compile("etcd([-_.]?v?\\d.*)?");

  /** The directories of all managed members have these prefixes, also on SSH hosts. */
  private static final Pattern OWN_DATA =
      Pattern.compile(" --data-dir=.*/etcd-bench(-run-|-cluster-|-\\d+/|/ssh/)");

  private static final Pattern LISTEN_FLAG = Pattern.compile(" --?listen-[a-z-]+-urls[= ](\\S+)");
  private static final Pattern PORT = Pattern.compile(":(\\d{1,5})(?=[,/]|$)");
  private static final Pattern UID = Pattern.compile("^Uid:\\s+\\d+\\s+(\\d+)", Pattern.MULTILINE);

  private OtherEtcd() {}

  /** Describes the first such etcd; empty if there is none. */
  public static Optional<String> find() {
    return find(SocketOwners.PROC);
  }

  static Optional<String> find(Path proc) {
    List<TcpSocket> open = new ArrayList<>(beyondLoopback(proc.resolve("self")));
    boolean inContainer = false;
    boolean k3s = false;
    for (Path process : open.isEmpty() ? List.<Path>of() : processes(proc)) {
      String name = read(process, "comm").strip();
      if (name.startsWith("k3s")) {
        k3s |= !Collections.disjoint(open, beyondLoopback(process));
      } else if (ETCD.matcher(name).matches()) {
        if (Collections.disjoint(open, beyondLoopback(process))) {
          inContainer = true;
          continue;
        }
        String command = read(process, "cmdline").replace('\0', ' ');
        List<TcpSocket> owned = ownedBy(process, command, open);
        if (!owned.isEmpty() && !OWN_DATA.matcher(command).find()) {
          return Optional.of("process " + process.getFileName() + ", " + describe(owned.get(0)));
        }
        open.removeAll(owned);
      }
    }
    // a container engine may have published the port of the etcd in the container
    return inContainer && !k3s ? Optional.empty() : peerAddress(open).map(OtherEtcd::describe);
  }

  /**
   * The peer port on one of the machine's addresses, as kubeadm and k3s set it. This reveals an
   * etcd that is embedded in another program, or whose process is hidden from this container or
   * user.
   */
  private static Optional<TcpSocket> peerAddress(List<TcpSocket> open) {
    return open.stream()
        .filter(socket -> socket.local().getPort() == PEER_PORT)
        .filter(socket -> !socket.local().getAddress().isAnyLocalAddress())
        .findFirst();
  }

  private static List<TcpSocket> beyondLoopback(Path process) {
    return TcpSocket.seenBy(
        process, socket -> socket.listening() && !socket.local().getAddress().isLoopbackAddress());
  }

  /** Another user's descriptors cannot be read, so its user ID and its ports decide instead. */
  private static List<TcpSocket> ownedBy(Path process, String command, List<TcpSocket> open) {
    Optional<Set<String>> files = SocketOwners.openFiles(process);
    if (files.isPresent()) {
      return open.stream().filter(socket -> files.get().contains(socket.link())).toList();
    }
    Set<Integer> ports = ports(command);
    List<Long> uid =
        UID.matcher(read(process, "status"))
            .results()
            .map(id -> Long.valueOf(id.group(1)))
            .toList();
    return open.stream()
        .filter(socket -> uid.contains(socket.uid()) && ports.contains(socket.local().getPort()))
        .toList();
  }

  /** A member that is configured by variables or a file is assumed to use etcd's own ports. */
  private static Set<Integer> ports(String command) {
    Set<Integer> stated =
        LISTEN_FLAG
            .matcher(command)
            .results()
            .flatMap(flag -> PORT.matcher(flag.group(1)).results())
            .map(port -> Integer.valueOf(port.group(1)))
            .collect(Collectors.toSet());
    return stated.isEmpty() ? Set.of(CLIENT_PORT, PEER_PORT) : stated;
  }

  private static String describe(TcpSocket socket) {
    String address = InetAddresses.toAddrString(socket.local().getAddress());
    return "listening on " + HostAndPort.fromParts(address, socket.local().getPort());
  }

  private static List<Path> processes(Path proc) {
    List<Path> all = new ArrayList<>();
    try (DirectoryStream<Path> directories = Files.newDirectoryStream(proc, "[0-9]*")) {
      directories.forEach(all::add);
    } catch (IOException e) {
      log.debug("{} cannot be listed", proc, e);
    }
    return all;
  }

  /** Returns an empty text if the process has ended. */
  private static String read(Path process, String file) {
    try {
      return Files.readString(process.resolve(file), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
