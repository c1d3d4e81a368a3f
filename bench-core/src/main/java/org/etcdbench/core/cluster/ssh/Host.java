package org.etcdbench.core.cluster.ssh;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A connected host, with the address and ports of its member. It runs one member at a time.
 *
 * @param address for etcd traffic
 */
record Host(SshConnection ssh, HostFacts facts, InetAddress address, MemberPorts ports) {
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
}
