package org.etcdbench.runner;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.cluster.ssh.HostNeeds;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshMembers;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.report.scaleout.NewMembers;

/** Runs the preflight of hosts by itself. */
public final class HostInspection {
  private static final Pattern PEER_URL =
      Pattern.compile("https?://\\[?(\\w[\\w.:-]*?|::1)\\]?:([1-5]?\\d{1,4}|6[0-4]\\d{3})/?");

  private HostInspection() {}

  /**
   * Checks and measures the hosts, and leaves nothing on them but the cached binary.
   *
   * @throws ClusterException with every problem of every host
   */
  public static HostSetup of(SshSettings settings, boolean tls, SshClusters.Context context)
      throws ClusterException, InterruptedException {
    return inspect(settings, tls, context, clusters -> clusters.hosts().orElseThrow());
  }

  /**
   * Measures hosts as new members for the cluster of a result. Of that cluster, it only opens TCP
   * connections to the leader's peer port, and only if the cluster was not started by etcd-bench.
   *
   * @throws ClusterException with every problem of every host
   */
  public static List<NewMembers.Candidate> candidates(
      BenchResult result, SshSettings settings, boolean tls, SshClusters.Context context)
      throws ClusterException, InterruptedException {
    Optional<InetSocketAddress> leader = leaderOf(result);
    if (leader.isEmpty()) {
      context
          .warnings()
          .accept(
              "The measured leader cannot be reached from the hosts, so only their disks are measured; give their distance with --round-trip");
    }
    return inspect(
        settings,
        tls,
        context,
        clusters -> {
          Map<String, Double> roundTripsMs =
              leader.isPresent() ? clusters.roundTripsMs(leader.get()) : Map.of();
          return clusters.hosts().orElseThrow().hosts().stream()
              .map(
                  host ->
                      new NewMembers.Candidate(
                          Optional.of(host.name()),
                          OptionalDouble.of(host.syncMs()),
                          Stream.ofNullable(roundTripsMs.get(host.name()))
                              .mapToDouble(Double::doubleValue)
                              .findFirst()))
              .toList();
        });
  }

  /**
   * Returns the leader's peer address, unless it is a managed member (now stopped) or on loopback.
   */
  private static Optional<InetSocketAddress> leaderOf(BenchResult result) {
    return result.scenarios().stream()
        .filter(row -> result.environment().existingCluster())
        .flatMap(row -> row.runs().stream())
        .map(RunResult::after)
        .flatMap(
            cluster ->
                cluster.listed().orElse(List.of()).stream()
                    .filter(
                        member ->
                            cluster.answered().stream()
                                .anyMatch(
                                    status -> status.leader() && status.id().equals(member.id()))))
        .flatMap(member -> member.peerUrls().stream().limit(1))
        .map(PEER_URL::matcher)
        .filter(url -> url.matches() && !url.group(1).matches("localhost|127\\..*|::1"))
        .map(
            url -> InetSocketAddress.createUnresolved(url.group(1), Integer.parseInt(url.group(2))))
        .reduce((earlier, later) -> later);
  }

  private interface Inspection<T> {
    T apply(SshClusters clusters) throws ClusterException, InterruptedException;
  }

  private static <T> T inspect(
      SshSettings settings, boolean tls, SshClusters.Context context, Inspection<T> inspection)
      throws ClusterException, InterruptedException {
    Map<String, String> environment = context.environment();
    LocalEtcd etcd = LocalEtcd.ANY;
    EtcdBinary binary = etcd.find("", environment, context.progress());
    Path root = etcd.workRoot(environment);
    try (WorkDirectory work = WorkDirectory.create(root, WorkDirectory.Estate.NOTHING);
        SshClusters clusters =
            SshClusters.connect(
                settings,
                new SshMembers(
                    binary,
                    etcd.chosenByPath(environment),
                    List.of(),
                    List.of(),
                    tls ? new LocalSecurity(true, false, work.path()) : null,
                    work.path(),
                    Map.of()),
                HostNeeds.NONE,
                1,
                context)) {
      return inspection.apply(clusters);
    } catch (IOException e) {
      throw new ClusterException("cannot use the directory " + root + ": " + e.getMessage(), e);
    }
  }
}
