package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.cluster.relay.Relay;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** One attempt to start a cluster: all members or none. */
final class LocalStart {
  private final LocalSettings settings;
  private final LocalAccess access;
  private final Time time;
  private final @Nullable Relay relay;
  private final Optional<Restore> restore;
  private final MemberLauncher launcher;
  private final List<MemberLauncher.Place> places;
  private final List<MemberProcess> started = new CopyOnWriteArrayList<>();

  /**
   * Prepares the attempt.
   *
   * @param ports a client port and a peer port for each member, followed by one relay port per
   *     member if there is a relay
   */
  LocalStart(
      ClusterStarter starter,
      Path directory,
      int members,
      List<Integer> ports,
      Optional<Restore> restore) {
    this.restore = restore;
    this.settings = starter.settings();
    this.access = starter.access();
    this.time = starter.time();
    this.relay = starter.relay();
    this.launcher =
        new MemberLauncher(
            starter, directory, restore.map(Restore::bootstrapArgs).orElse(List.of()));
    this.places =
        IntStream.range(0, members)
            .mapToObj(
                i ->
                    new MemberLauncher.Place(
                        i,
                        i,
                        ports.get(2 * i),
                        ports.get(2 * i + 1),
                        ports.get(relay == null ? 2 * i + 1 : 2 * members + i)))
            .toList();
  }

  LocalCluster start() throws ClusterException, IOException, InterruptedException {
    boolean ready = false;
    CpuLimits limits = launcher.common().limits();
    GrpcControlPlane control = new GrpcControlPlane(endpoints(), access.access(), time);
    Relay.Passage passage = Relay.Passage.NONE;
    try {
      passage = passage();
      Files.createDirectories(launcher.directory());
      copyDatabase();
      new Bootstrap(launcher, settings.etcd(), time).start(places, started);
      awaitReady(access, control);
      LocalCluster cluster =
          new LocalCluster(
              started, access.access(), control, snapshots(), launcher, places, passage);
      if (!launcher.bootstrapArgs().isEmpty()) {
        cluster.restartAll();
        awaitReady(LocalAccess.OPEN, control);
      }
      chooseLeader(cluster, control);
      limits.hold(launcher.clusterName());
      ready = true;
      return cluster;
    } catch (NotReadyException e) {
      throw e.keeping(started, settings.failedLogs().resolve(launcher.directory().getFileName()));
    } finally {
      if (!ready) {
        control.close();
        LocalCluster.stop(started);
        passage.close();
        limits.release(launcher.clusterName());
        WorkDirectory.delete(launcher.directory());
      }
    }
  }

  private void chooseLeader(LocalCluster cluster, GrpcControlPlane control)
      throws ClusterException, IOException, InterruptedException {
    String wanted = launcher.whatIf().leader();
    if (wanted != null && !control.awaitLeadership().leader().equals(wanted)) {
      cluster.changes().orElseThrow().moveLeader(wanted);
      awaitReady(LocalAccess.OPEN, control);
    }
  }

  private void awaitReady(LocalAccess as, GrpcControlPlane control)
      throws ClusterException, IOException, InterruptedException {
    new Readiness(endpoints(), as, time, restore.map(Restore::patience).orElse(Duration.ZERO))
        .await(control, this::requireAll, members -> members.healthy() && areOwn(members));
  }

  /**
   * Whether each client port is served by the member with the matching peer URL. Another etcd that
   * took the port responds even before the new member has failed to listen on it.
   */
  private boolean areOwn(GrpcControlPlane control) {
    Map<String, List<String>> peerUrlsById = new HashMap<>();
    try {
      control
          .members()
          .forEach(
              member ->
                  peerUrlsById.put(Long.toHexString(member.getID()), member.getPeerURLsList()));
    } catch (ClusterException e) {
      // another etcd may refuse to list its members
      return false;
    }
    List<MemberStatus> statuses = control.statuses();
    return places.stream()
        .allMatch(
            place ->
                peerUrlsById
                    .getOrDefault(statuses.get(place.index()).id(), List.of())
                    .contains(launcher.peerUrl(place)));
  }

  private void copyDatabase() throws IOException {
    if (restore.isPresent()) {
      for (MemberLauncher.Place place : places) {
        restore.get().copyTo(launcher.directory().resolve(place.name()));
      }
    }
  }

  /** Hashes databases of any size, because the cost falls between runs. */
  private Snapshots snapshots() {
    MemberFacts.Facts quota = new MemberFacts.Facts(settings.quotaBytes(), Map.of());
    return new Snapshots(
        endpoints(), access.access(), time, member -> Optional.of(quota), Long.MAX_VALUE);
  }

  private List<Endpoint> endpoints() {
    return places.stream().map(launcher::endpoint).toList();
  }

  private Relay.Passage passage() throws PortTakenException {
    if (relay == null) {
      return Relay.Passage.NONE;
    }
    try {
      return relay.open(places.stream().map(launcher::way).toList());
    } catch (IOException e) {
      throw new PortTakenException("cannot start the relay for peer traffic: " + e.getMessage());
    }
  }

  private void requireAll() throws PortTakenException, NotReadyException, InterruptedException {
    for (MemberProcess member : started) {
      Optional<String> gone = member.gone();
      if (gone.isPresent()) {
        requirePort(member);
        throw NotReadyException.exited(member, gone.get(), member.telltaleLines());
      }
    }
  }

  private static void requirePort(MemberProcess member) throws PortTakenException {
    if (member.portTaken()) {
      throw new PortTakenException(
          "member " + member.endpoint().member() + " could not listen: the port is already in use");
    }
  }
}
