package org.etcdbench.cli.docker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;

/** The address of a Docker engine, in DOCKER_HOST format. */
record EngineAddress(URI uri) {
  private static final String VARIABLE = "DOCKER_HOST";
  private static final EngineAddress DEFAULT =
      new EngineAddress(URI.create("unix:///var/run/docker.sock"));

  /** Returns the address in DOCKER_HOST, if set. */
  static Optional<EngineAddress> named(Map<String, String> environment) throws ClusterException {
    String text = environment.getOrDefault(VARIABLE, "").strip();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new EngineAddress(URI.create(text)));
    } catch (IllegalArgumentException e) {
      throw new ClusterException(VARIABLE + " must be a URL, got: '" + text + "'", e);
    }
  }

  /** Returns Docker's default socket. */
  static EngineAddress defaultAddress() {
    return DEFAULT;
  }

  /** Rejects a remote engine, because member ports are published only on its loopback interface. */
  void requireLocal() throws ClusterException {
    String host = uri.getHost();
    if (host == null) {
      return;
    }
    try {
      if (InetAddress.getByName(host).isLoopbackAddress()) {
        return;
      }
    } catch (IOException e) {
      throw new ClusterException(
          "cannot connect to the Docker engine at " + uri + ": unknown host", e);
    }
    throw new ClusterException(
        "the Docker engine at "
            + uri
            + " is on another machine; use a local engine, because member ports are published on loopback only");
  }

  /** Tries to connect, and returns the reason if that fails. */
  Optional<String> unreachable() {
    try (SocketChannel channel = connected()) {
      return channel.isConnected() ? Optional.empty() : Optional.of("connection refused");
    } catch (IOException | IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT));
    }
  }

  private SocketChannel connected() throws IOException {
    if ("unix".equals(uri.getScheme())) {
      SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
      channel.connect(UnixDomainSocketAddress.of(Path.of(uri.getPath())));
      return channel;
    }
    return SocketChannel.open(new InetSocketAddress(uri.getHost(), uri.getPort()));
  }

  @Override
  public String toString() {
    return uri.toString();
  }
}
