package org.etcdbench.cluster.operate;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A round-robin TCP load balancer in front of members. */
public final class Balancer implements AutoCloseable {
  private final ServerSocket server;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile List<URI> members = List.of();
  private int connections;

  private Balancer(ServerSocket server) {
    this.server = server;
  }

  public static Balancer start() throws IOException {
    Balancer started = new Balancer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    thread(started::accept);
    return started;
  }

  /** Sets the backends for new connections. */
  public void leadTo(List<URI> targets) {
    members = List.copyOf(targets);
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  private static void thread(Runnable task) {
    Thread thread = new Thread(task, "balancer");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        List<URI> targets = members;
        if (targets.isEmpty()) {
          client.close();
          continue;
        }
        URI target = targets.get(connections++ % targets.size());
        Socket member = new Socket(target.getHost(), target.getPort());
        sockets.addAll(List.of(client, member));
        thread(() -> copy(client, member));
        thread(() -> copy(member, client));
      }
    } catch (IOException e) {
      // the balancer was closed
    }
  }

  private static void copy(Socket from, Socket to) {
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      in.transferTo(out);
    } catch (IOException e) {
      // one side disconnected, which closes the other
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
