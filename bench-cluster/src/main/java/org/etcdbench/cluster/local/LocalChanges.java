package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.StallsDisks;
import org.etcdbench.cluster.connected.OwnChanges;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.relay.Relay;

/** Changes a cluster whose members are processes on this machine. */
final class LocalChanges extends OwnChanges<MemberProcess, MemberLauncher.Place>
    implements AutoCloseable, StallsDisks {
  private final List<MemberProcess> processes;
  private final MemberLauncher launcher;
  private final List<Relay.Passage> passages = new ArrayList<>();

  /**
   * Manages members that are already running.
   *
   * @param processes a thread-safe list of the members, which this object updates
   * @param places their locations, in the same order
   */
  LocalChanges(
      List<MemberProcess> processes, MemberLauncher launcher, List<MemberLauncher.Place> places) {
    super(
        processes,
        places,
        launcher.common().settings().etcd(),
        launcher.common().access().access(),
        launcher.common().time());
    this.processes = processes;
    this.launcher = launcher;
  }

  @Override
  protected Endpoint endpoint(MemberLauncher.Place place) {
    return launcher.endpoint(place);
  }

  @Override
  protected String peerUrl(MemberLauncher.Place place) {
    return launcher.peerUrl(place);
  }

  @Override
  protected void terminate(MemberProcess member) throws ClusterException, InterruptedException {
    member.stop();
  }

  @Override
  protected MemberLauncher.Place newPlace(int index) throws ClusterException {
    Relay relay = launcher.common().relay();
    try {
      List<Integer> ports = launcher.common().ports().pick(relay == null ? 2 : 3);
      MemberLauncher.Place place =
          new MemberLauncher.Place(
              index, freeCpuSlot(), ports.get(0), ports.get(1), ports.get(relay == null ? 1 : 2));
      if (relay != null) {
        passages.add(relay.open(List.of(launcher.way(place))));
      }
      return place;
    } catch (IOException e) {
      throw new ClusterException(
          "cannot find a free port for another member: " + e.getMessage(), e);
    }
  }

  /** A member that is down keeps its slot, because it may be restarted. */
  private int freeCpuSlot() {
    BitSet taken = new BitSet();
    places().forEach(place -> taken.set(place.cpuSlot()));
    return taken.nextClearBit(0);
  }

  @Override
  protected MemberProcess launch(
      MemberLauncher.Place place, Path etcd, Map<String, String> peerUrls) throws ClusterException {

    try {
      return launcher.start(place, etcd, peerUrls, true);
    } catch (IOException e) {
      throw new ClusterException(
          "cannot start member " + place.name() + ": " + LocalClusters.describe(e), e);
    }
  }

  @Override
  public void stall(String member, Duration length, Runnable began)
      throws ClusterException, InterruptedException {
    long pid =
        processes
            .get(index(member))
            .processId()
            .orElseThrow(() -> new ClusterException(member + " is not running"));
    try {
      new DiskStall(launcher.common().time(), DeathGuard.best()).hold(pid, length, began);
    } catch (IOException e) {
      throw new ClusterException("cannot stall the disk of " + member + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void cutOff(List<String> members) throws ClusterException {
    Relay relay = launcher.common().relay();
    if (relay == null) {
      throw new ClusterException(
          "cutting off a member requires peer-delay, which routes peer traffic through etcd-bench");
    }
    members.forEach(this::index);
    SocketOwners.require(SocketOwners.PROC);
    relay.let(
        members.isEmpty()
            ? Relay.Gate.OPEN
            : (callerPort, way) -> !separated(members, callerPort, way));
  }

  /**
   * Whether a connection crosses the partition; false if it is already closed. Must not lock: the
   * relay calls this while a change may hold the lock and wait for relayed traffic.
   */
  private boolean separated(List<String> apart, int callerPort, int way) {
    Optional<String> to =
        places().stream()
            .filter(place -> place.reachedAt() == way)
            .map(MemberLauncher.Place::name)
            .findFirst();
    Optional<String> from =
        processes.stream()
            .filter(process -> process.processId().isPresent())
            .filter(process -> SocketOwners.holds(process.processId().getAsLong(), callerPort, way))
            .map(process -> process.endpoint().member())
            .findFirst();
    return from.isPresent()
        && to.isPresent()
        && apart.contains(from.get()) != apart.contains(to.get());
  }

  /** Closes the relay routes of members that were added later. */
  @Override
  public synchronized void close() {
    passages.forEach(Relay.Passage::close);
  }
}
