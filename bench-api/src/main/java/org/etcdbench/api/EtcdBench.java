package org.etcdbench.api;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.runner.Experiment;

/**
 * The entry point of the library. Its methods choose the cluster that a benchmark runs on.
 *
 * <pre>{@code
 * Result result = EtcdBench.local(3, 7).measure("put").clients(100).run();
 * Ratio ratio = result.row("put", 7).against(result.row("put", 3)).throughput();
 * }</pre>
 */
public final class EtcdBench {
  private EtcdBench() {}

  /**
   * Creates a benchmark on managed members, which are started on this machine with fresh data for
   * each run. Several cluster sizes alternate. The etcd binary is downloaded if none is found.
   */
  public static Bench local(int members, int... otherSizes) {
    return managed("EtcdBench.local", Placement.LOCAL, members, otherSizes);
  }

  /**
   * Creates a benchmark on managed members that are started on these hosts over SSH, with fresh
   * data for each run. It needs as many hosts as the largest cluster has members.
   */
  public static Bench ssh(Hosts hosts, int members, int... otherSizes) {
    return managed("EtcdBench.ssh", Placement.LOCAL.on(hosts), members, otherSizes);
  }

  private static Bench managed(String method, Placement placement, int members, int... otherSizes) {
    IntStream sizes = IntStream.concat(IntStream.of(members), IntStream.of(otherSizes));
    return new Bench(placement)
        .setTextsBy(method, Settings.MEMBERS, sizes.mapToObj(Integer::toString).toList());
  }

  /**
   * Creates a benchmark on an existing cluster, given the client URLs of all its members. It logs
   * what it will do, and the load stops if it slows down other clients. If the cluster is in use,
   * limit the load with {@link Bench#gentle}, state it, or consent to it with {@link
   * Bench#saturate}.
   *
   * <p>Built-in operations write under {@code /etcd-bench/}, and their keys are deleted afterwards.
   * Custom code can write any key, and only those under {@link TestContext#keyPrefix} are deleted.
   * {@link TestContext#prefixedClient} puts all keys there.
   *
   * @throws IllegalArgumentException if an endpoint is not a URL with a port
   */
  public static Bench existing(String... endpoints) {
    return existing(Optional.empty(), endpoints);
  }

  /**
   * Like {@link #existing(String...)}, but with TLS or user credentials.
   *
   * <pre>{@code
   * EtcdBench.existing(Access.mutualTls(caCert, cert, key), "https://etcd-1.example.org:2379")
   * }</pre>
   *
   * @throws IllegalArgumentException if an endpoint is not a URL with a port
   */
  public static Bench existing(Access access, String... endpoints) {
    return existing(Optional.of(access), endpoints);
  }

  private static Bench existing(Optional<Access> access, String... endpoints) {
    if (endpoints.length == 0) {
      throw new IllegalArgumentException("specify the client URL of at least one member");
    }
    return new Bench(
        Placement.of(
            Stream.of(endpoints).map(url -> Endpoint.of(URI.create(url)).uri()).toList(), access));
  }

  /**
   * Starts members on this machine that keep running until they are closed, so that your own code
   * can connect to them.
   *
   * @throws IllegalArgumentException if another etcd on this machine listens beyond loopback; see
   *     {@link Bench#allowOtherEtcd}
   * @throws BenchException if the members do not start
   */
  public static Members start(int members) {
    return start(members, "");
  }

  /**
   * Like {@link #start(int)}, but with a specific etcd version.
   *
   * @param etcdVersion a full version or a prefix such as {@code 3.5}; empty for the default
   *     version
   */
  public static Members start(int members, String etcdVersion) {
    Bench bench = managed("EtcdBench.start", Placement.LOCAL, members);
    return start(etcdVersion.isEmpty() ? bench : bench.set("etcd.version", etcdVersion), members);
  }

  /** Like {@link #start(int)}, but on the first of these hosts. */
  public static Members start(Hosts hosts, int members) {
    return start(managed("EtcdBench.start", Placement.LOCAL.on(hosts), members), members);
  }

  private static Members start(Bench bench, int members) {
    return BenchException.unchecked(
        () ->
            new Members(
                bench.measure("put").launch(RunMethod.RUN, new Experiment.Run()).prepare(),
                members));
  }

  /**
   * Loads a saved result from its directory.
   *
   * @throws BenchException if the result cannot be read
   */
  public static Result load(Path directory) {
    return new Result(
        BenchException.unchecked(() -> ResultStore.load(directory)), Optional.of(directory));
  }
}
