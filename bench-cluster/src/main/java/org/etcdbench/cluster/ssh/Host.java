package org.etcdbench.cluster.ssh;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * A connected host, with the address and ports of its member. It runs one member at a time.
 *
 * @param address for etcd traffic
 */
record Host(SshConnection ssh, HostFacts facts, InetAddress address, MemberPorts ports) {
  /** The result of {@link #reach} for a port that does not accept connections. */
  static final String CLOSED = "closed";

  private static final double US_PER_MS = 1e3;

  String name() {
    return ssh.host().name();
  }

  /** The address in its shortest form. */
  String ip() {
    return InetAddresses.toAddrString(address);
  }

  /** Such as {@code 10.0.0.1:23790}. */
  String authority(int port) {
    return InetAddresses.toUriString(address) + ":" + port;
  }

  /** The absolute path of something in this connection's directory on the host. */
  String path(String relative) {
    return facts.runDirectory() + "/" + relative;
  }

  HostException problem(String text) {
    return new HostException(ssh.host(), text);
  }

  /** Writes text files to a directory below this connection's directory. */
  void store(String directory, Map<String, String> files)
      throws HostException, InterruptedException {
    List<String> call = new ArrayList<>(List.of("store"));
    files.forEach((name, text) -> call.addAll(List.of(directory + "/" + name, text)));
    ssh.run("write to " + path(directory), call);
  }

  /** Connects to these ports, and returns what {@code reach} in the script prints for each. */
  List<String> reach(List<InetSocketAddress> targets) throws HostException, InterruptedException {
    List<String> call = new ArrayList<>(List.of("reach"));
    targets.forEach(
        target -> call.addAll(List.of(target.getHostString(), Integer.toString(target.getPort()))));
    Map<String, String> results = new HashMap<>();
    for (String line : ssh.run("connect to other machines", call)) {
      String[] parts = line.split(" ", 2);
      results.put(parts[0], parts[parts.length - 1]);
    }
    return IntStream.range(0, targets.size())
        .mapToObj(i -> results.getOrDefault(Integer.toString(i), "unknown"))
        .toList();
  }

  /** The time in a result of {@link #reach}; empty if it has none. */
  static OptionalDouble roundTripMs(String result) {
    return result.matches("\\d{1,9}")
        ? OptionalDouble.of(Long.parseLong(result) / US_PER_MS)
        : OptionalDouble.empty();
  }
}
