package org.etcdbench.api;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.api.runner.Experiment;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.result.store.ResultStore;

/**
 * The entrance: says on which members a benchmark runs.
 *
 * <pre>{@code
 * Result result = EtcdBench.local(3, 7).measure("put").clients(100).run();
 * Ratio kept = result.row("put", 7).against(result.row("put", 3)).throughput();
 * }</pre>
 */
public final class EtcdBench {
  private EtcdBench() {}

  /**
   * On members that are started on this machine, afresh for each run; several sizes take turns. An
   * etcd binary is found or fetched.
   */
  public static Bench local(int members, int... otherSizes) {
    return new Bench(Placement.LOCAL)
        .set(
            "members",
            IntStream.concat(IntStream.of(members), IntStream.of(otherSizes)).boxed().toArray());
  }

  /**
   * On a running cluster, by the client URLs of all its members. Keys are written under {@code
   * /etcd-bench/} and deleted afterwards; a load ends when other clients have to wait.
   */
  public static Bench existing(String... endpoints) {
    return existing(Optional.empty(), endpoints);
  }

  /**
   * The same with TLS or a user, as {@link org.etcdbench.core.access.AccessSettings#read} has them.
   *
   * @throws IllegalArgumentException if an endpoint is no URL with a port
   */
  public static Bench existing(Access access, String... endpoints) {
    return existing(Optional.of(access), endpoints);
  }

  private static Bench existing(Optional<Access> access, String... endpoints) {
    if (endpoints.length == 0) {
      throw new IllegalArgumentException("give the client URL of at least one member");
    }
    return new Bench(
        Placement.of(
            Stream.of(endpoints).map(url -> Endpoint.of(URI.create(url)).uri()).toList(), access));
  }

  /**
   * Starts members on this machine that stay until they are closed, so that your own code can
   * connect to them.
   *
   * @throws BenchException if they do not start
   */
  public static Members start(int members) {
    return start(members, "");
  }

  /**
   * The same of a version of etcd, or its beginning like {@code 3.5}; empty for the default one.
   */
  public static Members start(int members, String etcdVersion) {
    Bench bench = local(members).measure("put");
    Bench versioned = etcdVersion.isEmpty() ? bench : bench.set("etcd.version", etcdVersion);
    return BenchException.unchecked(
        () ->
            new Members(
                versioned.prepare(new Experiment.Run()).openClusters(new LogListener()), members));
  }

  /**
   * A result that was kept, by its directory.
   *
   * @throws BenchException if it cannot be read
   */
  public static Result load(Path directory) {
    return new Result(
        BenchException.unchecked(() -> ResultStore.load(directory)), Optional.of(directory));
  }
}
