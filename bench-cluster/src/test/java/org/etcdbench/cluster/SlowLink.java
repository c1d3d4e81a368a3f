package org.etcdbench.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.etcdbench.core.time.Time;

/**
 * A TCP proxy on loopback that makes a real member slow for the clients that connect through it.
 */
public final class SlowLink implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final ServerSocket server;
  private final URI member;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile CountDownLatch hold = new CountDownLatch(0);
  private volatile Duration connectDelay = Duration.ZERO;
  private volatile Duration responseDelay = Duration.ZERO;

  private SlowLink(ServerSocket server, URI member) {
    this.server = server;
    this.member = member;
    threads.execute(this::accept);
  }

  /** Listens on a free port. It adds no delay until one is set. */
  public static SlowLink to(URI member) throws IOException {
    return to(member, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  /** Listens on the given address. */
  public static SlowLink to(URI member, InetSocketAddress address) throws IOException {
    return new SlowLink(new ServerSocket(address.getPort(), 50, address.getAddress()), member);
  }

  /** The URL that clients use in place of the member's. */
  public URI url() {
    return URI.create(
        member.getScheme()
            + "://"
            + server.getInetAddress().getHostAddress()
            + ":"
            + server.getLocalPort());
  }

  /** Holds each new connection for this long before any byte passes. */
  public void delayConnections(Duration delay) {
    connectDelay = delay;
  }

  /** Holds new connections until the returned action runs. */
  public Runnable holdConnections() {
    CountDownLatch released = new CountDownLatch(1);
    hold = released;
    return released::countDown;
  }

  /** Whether any client has connected. */
  public boolean used() {
    return !sockets.isEmpty();
  }

  /** Holds everything that the member sends for this long, on all connections. */
  public void delayResponses(Duration delay) {
    responseDelay = delay;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        sockets.add(client);
        threads.execute(() -> serve(client));
      }
    } catch (IOException e) {
      // the link was closed
    }
  }

  private void serve(Socket client) {
    ExecutorService inOrder = Executors.newSingleThreadExecutor();
    try {
      hold.await();
      Time.SYSTEM.sleep(connectDelay);
      Socket upstream = new Socket(member.getHost(), member.getPort());
      sockets.add(upstream);
      client.setTcpNoDelay(true);
      upstream.setTcpNoDelay(true);
      threads.execute(() -> forwardRequests(client, upstream));
      byte[] buffer = new byte[BUFFER_BYTES];
      InputStream in = upstream.getInputStream();
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        byte[] bytes = Arrays.copyOf(buffer, read);
        long dueNs = Time.SYSTEM.nanoTime() + responseDelay.toNanos();
        inOrder.execute(() -> deliver(bytes, dueNs, client));
      }
    } catch (IOException | InterruptedException e) {
      // one side or the link was closed
    } finally {
      inOrder.execute(() -> closeQuietly(client));
      inOrder.shutdown();
    }
  }

  private static void forwardRequests(Socket client, Socket upstream) {
    try (upstream) {
      client.getInputStream().transferTo(upstream.getOutputStream());
    } catch (IOException e) {
      // one side was closed
    }
  }

  private static void deliver(byte[] bytes, long dueNs, Socket client) {
    try {
      Time.SYSTEM.sleepUntil(dueNs);
      client.getOutputStream().write(bytes);
    } catch (IOException | InterruptedException e) {
      closeQuietly(client);
    }
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // closing is best effort
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    sockets.forEach(SlowLink::closeQuietly);
    threads.shutdownNow();
  }
}
