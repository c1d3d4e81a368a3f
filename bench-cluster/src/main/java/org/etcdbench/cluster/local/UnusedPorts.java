package org.etcdbench.cluster.local;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Picks each port once. The kernel considers a port free until a member listens on it, and again
 * while that member is stopped, so it may offer the same port for two clusters.
 */
final class UnusedPorts implements Ports {
  /** This many used ports in a row mean that the kernel's range is nearly exhausted. */
  private static final int MAX_REPEATS = 100;

  private final Source source;
  private final Set<Integer> usedOldestFirst = new LinkedHashSet<>();

  /** Offers a port on which nothing listens. */
  interface Source {
    int next() throws IOException;
  }

  UnusedPorts(Source source) {
    this.source = source;
  }

  static int fromKernel() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public synchronized List<Integer> pick(int count) throws IOException {
    List<Integer> picked = new ArrayList<>();
    int repeats = 0;
    while (picked.size() < count) {
      int port = source.next();
      if (usedOldestFirst.add(port)) {
        picked.add(port);
        repeats = 0;
      } else if (++repeats == MAX_REPEATS) {
        releaseOldest((usedOldestFirst.size() - picked.size()) / 2);
        repeats = 0;
      }
    }
    return picked;
  }

  /** Lets a process that starts thousands of members continue. */
  private void releaseOldest(int count) throws BindException {
    if (count == 0) {
      throw new BindException("too few loopback ports are free");
    }
    usedOldestFirst.stream().limit(count).toList().forEach(usedOldestFirst::remove);
  }
}
