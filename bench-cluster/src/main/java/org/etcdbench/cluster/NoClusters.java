package org.etcdbench.cluster;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.ClusterKind;

/** Provides placeholder clusters without members, to measure the generator alone. */
public final class NoClusters implements ClusterProvider {

  @Override
  public String describe() {
    return "no members: requests end in the generator";
  }

  @Override
  public Optional<ClusterKind> kind() {
    return Optional.of(new ClusterKind(ClusterKind.Site.NONE, false, false, null));
  }

  @Override
  public String etcdOrigin() {
    return "";
  }

  @Override
  public String dataFileSystem() {
    return "";
  }

  @Override
  public Cluster open(int members, String name) {
    return new NoCluster(
        IntStream.rangeClosed(1, members)
            .mapToObj(i -> new Endpoint("m" + i, URI.create("http://localhost:" + i)))
            .toList());
  }

  @Override
  public void close() {
    // nothing was prepared
  }

  /** A cluster whose endpoints are placeholders. */
  private static final class NoCluster extends PlaceholderCluster {
    NoCluster(List<Endpoint> endpoints) {
      super(endpoints);
    }

    @Override
    public void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values) {
      // the loopback driver looks nothing up
    }

    @Override
    public void close() {
      // nothing was opened
    }
  }
}
