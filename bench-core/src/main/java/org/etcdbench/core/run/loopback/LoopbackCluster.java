package org.etcdbench.core.run.loopback;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import javax.net.ssl.SSLException;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.PlaceholderCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.driver.http2.CannedServer;

/**
 * A fake cluster for warming up the load generator at full speed without affecting a real one. All
 * members share one in-process server that stores nothing.
 */
public final class LoopbackCluster extends PlaceholderCluster implements Cluster, ControlPlane {
  private static final Access UNVERIFIED =
      new Access(
          new TlsMaterial(new Tls(null, null, null, true, null), List.of(), List.of(), null), null);

  private final Consumer<byte[]> served;
  private final Runnable stop;

  private LoopbackCluster(List<String> members, URI uri, Consumer<byte[]> served, Runnable stop) {
    super(members.stream().map(name -> new Endpoint(name, uri)).toList());
    this.served = served;
    this.stop = stop;
  }

  /**
   * Starts the server.
   *
   * @param members at least one member name; the first is the leader
   * @throws ClusterException if no loopback port can be bound
   */
  public static LoopbackCluster start(List<String> members) throws ClusterException {
    try {
      LoopbackServer server = LoopbackServer.start();
      return new LoopbackCluster(members, uri("http", server.port()), server::serve, server::close);
    } catch (IOException e) {
      throw noPort(e);
    }
  }

  /**
   * Like {@link #start}, with a much lighter server. It serves only the lean driver's key-value
   * requests, with fixed responses.
   *
   * @param largeResponses whether some responses have about 100 kB
   */
  public static LoopbackCluster startCanned(
      List<String> members, boolean tls, boolean largeResponses) throws ClusterException {
    try {
      CannedServer server = new CannedServer(tls, largeResponses);
      return new LoopbackCluster(
          members, uri(tls ? "https" : "http", server.port()), value -> {}, server::close);
    } catch (SSLException e) {
      // a runtime in FIPS mode refuses keys in memory, and most of the code warms up without TLS
      return startCanned(members, false, largeResponses);
    } catch (IOException e) {
      throw noPort(e);
    }
  }

  private static ClusterException noPort(IOException cause) {
    return new ClusterException(
        "the load generator's warm-up needs a port on the loopback address: " + cause.getMessage(),
        cause);
  }

  private static URI uri(String scheme, int port) {
    return URI.create(
        scheme + "://" + InetAddresses.toUriString(InetAddress.getLoopbackAddress()) + ":" + port);
  }

  /** The server is part of this process, so its certificate needs no check. */
  @Override
  public Access access() {
    return endpoints().get(0).secured() ? UNVERIFIED : Access.OPEN;
  }

  /** Makes every read return the first value, unless the responses are fixed. */
  @Override
  public void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values) {
    served.accept(values.apply(0));
  }

  @Override
  public void close() {
    stop.run();
  }
}
