package org.etcdbench.testing;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Ports that stay free until a test uses them. The kernel can hand a port from {@code bind(0)} to
 * another test as soon as it is closed, so these come from below its ephemeral range, in a block
 * that this process holds.
 */
public final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int END = 20_000;
  private static final int BLOCK = 50;

  /** Listens on the block's first port, which tells other test processes that it is taken. */
  private static final ServerSocket CLAIM = claim();

  private static int handedOut;

  private FreePorts() {}

  /** A loopback port on which nothing listens. */
  public static synchronized int next() throws IOException {
    for (int tried = 1; tried < BLOCK; tried++) {
      int port = CLAIM.getLocalPort() + 1 + handedOut++ % (BLOCK - 1);
      Optional<ServerSocket> socket = listen(port);
      if (socket.isPresent()) {
        socket.get().close();
        return port;
      }
    }
    throw new BindException("no free port after " + CLAIM.getLocalPort());
  }

  private static ServerSocket claim() {
    return IntStream.iterate(FIRST, port -> port < END, port -> port + BLOCK)
        .mapToObj(FreePorts::listen)
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow();
  }

  private static Optional<ServerSocket> listen(int port) {
    try {
      return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
    } catch (IOException taken) {
      return Optional.empty();
    }
  }
}
