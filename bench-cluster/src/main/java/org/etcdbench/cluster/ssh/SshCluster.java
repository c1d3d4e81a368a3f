package org.etcdbench.cluster.ssh;

import io.etcd.jetcd.Watch;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.MemberHosts;
import org.etcdbench.cluster.connected.OwnCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalAccess;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.local.NotReadyException;
import org.etcdbench.cluster.local.Readiness;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.result.MemberHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Managed members on hosts. */
final class SshCluster extends OwnCluster<RemoteMember> implements MemberHosts {
  private static final Logger log = LoggerFactory.getLogger(SshCluster.class);

  private final HostPool pool;
  private final RemoteLauncher launcher;
  private final SshChanges changes;

  private SshCluster(
      HostPool pool,
      RemoteLauncher launcher,
      List<RemoteMember> members,
      GrpcControlPlane control,
      SshChanges changes) {
    super(
        members,
        launcher.deployment().access().access(),
        control,
        snapshots(launcher, changes),
        pool.sharing(changes.used()));
    this.pool = pool;
    this.launcher = launcher;
    this.changes = changes;
  }

  private static Snapshots snapshots(RemoteLauncher launcher, SshChanges changes) {
    MemberFacts.Facts quota =
        new MemberFacts.Facts(LocalSettings.quotaBytes(launcher.args()), Map.of());
    return new Snapshots(
        changes.members(),
        launcher.deployment().access().access(),
        launcher.deployment().time(),
        member -> Optional.of(quota),
        Long.MAX_VALUE);
  }

  /**
   * Starts all members or none.
   *
   * @param hosts all hosts, in the order in which they are used
   * @param loading how much longer the members may take because they load a database
   */
  static SshCluster start(
      HostPool pool, RemoteLauncher launcher, List<Host> hosts, int size, Duration loading)
      throws ClusterException, InterruptedException {
    Deployment deployment = launcher.deployment();
    List<RemoteLauncher.Place> places = places(hosts, size);
    List<Endpoint> endpoints = places.stream().map(launcher::endpoint).toList();
    List<RemoteMember> members = new CopyOnWriteArrayList<>();
    GrpcControlPlane control =
        new GrpcControlPlane(endpoints, deployment.access().access(), deployment.time());
    boolean ready = false;
    try {
      launch(launcher, places, members);
      new Readiness(endpoints, deployment.access(), deployment.time(), loading)
          .await(control, () -> requireRunning(members));
      SshChanges changes = new SshChanges(members, launcher, places, hosts);
      if (!launcher.bootstrapArgs().isEmpty()) {
        changes.restartAll();
        new Readiness(endpoints, LocalAccess.OPEN, deployment.time(), loading)
            .await(control, () -> requireRunning(members));
      }
      ready = true;
      return new SshCluster(pool, launcher, members, control, changes);
    } catch (NotReadyException e) {
      throw e.keeping(members, deployment.members().failedLogs().resolve(launcher.directory()));
    } catch (IOException e) {
      throw new ClusterException("cannot start " + size + " members: " + e.getMessage(), e);
    } finally {
      if (!ready) {
        control.close();
        discard(launcher, places, members);
      }
    }
  }

  /**
   * The member with the lowest peer URL starts first. The others ask it first whether the cluster
   * exists, and would wait 1 s for each member that listens but does not serve yet.
   */
  private static void launch(
      RemoteLauncher launcher, List<RemoteLauncher.Place> places, List<RemoteMember> members)
      throws ClusterException, InterruptedException {
    Map<String, String> peerUrls =
        places.stream().collect(Collectors.toMap(RemoteLauncher.Place::name, launcher::peerUrl));
    Map<Integer, RemoteMember> started = new ConcurrentSkipListMap<>();
    Parallel.Action<RemoteLauncher.Place> start =
        place -> {
          RemoteMember member =
              launcher.start(place, launcher.deployment().members().etcd().path(), peerUrls, false);
          started.put(place.index(), member);
          member.awaitListening();
        };
    RemoteLauncher.Place first = Collections.min(places, Comparator.comparing(launcher::peerUrl));
    try {
      start.apply(first);
      Parallel.each(places.stream().filter(place -> !place.equals(first)).toList(), start);
    } finally {
      members.addAll(started.values());
    }
  }

  static List<RemoteLauncher.Place> places(List<Host> hosts, int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> new RemoteLauncher.Place(i, hosts.get(i)))
        .toList();
  }

  private static void requireRunning(List<RemoteMember> members) throws NotReadyException {
    for (RemoteMember member : members) {
      member.requireRunning();
    }
  }

  /** A host that does not respond cleans up when its lease ends, so a failure is only logged. */
  private static void discard(
      RemoteLauncher launcher, List<RemoteLauncher.Place> places, List<RemoteMember> members) {
    try {
      Parallel.each(places, launcher::discard);
      Parallel.each(members, RemoteMember::awaitEnd);
      WorkDirectory.delete(launcher.logs());
    } catch (ClusterException | IOException e) {
      log.debug("cannot remove the cluster {}", launcher.directory(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public Optional<ClusterChanges> changes() {
    return Optional.of(changes);
  }

  @Override
  public Map<String, URI> metricsUrls() {
    Map<String, URI> urls = new LinkedHashMap<>();
    changes.used().stream()
        .limit(endpoints().size())
        .forEach(place -> urls.put(place.name(), launcher.metricsUrl(place)));
    return urls;
  }

  @Override
  public Optional<MemberHosts> hosts() {
    return Optional.of(this);
  }

  @Override
  public List<MemberHost> placement() {
    return changes.used().stream()
        .map(place -> new MemberHost(place.name(), place.host().name(), null, null))
        .toList();
  }

  @Override
  public boolean isLost(String member) throws InterruptedException {
    for (RemoteMember remote : members()) {
      if (remote.endpoint().member().equals(member)) {
        return remote.isHostLost();
      }
    }
    return false;
  }

  @Override
  public Watch watch() {
    return HostWatch.start(changes.used(), pool, launcher.deployment().time());
  }

  @Override
  public void close() throws ClusterException {
    super.close();
    discard(launcher, changes.used(), members());
  }
}
