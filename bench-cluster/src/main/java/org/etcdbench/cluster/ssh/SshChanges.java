package org.etcdbench.cluster.ssh;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.connected.OwnChanges;
import org.etcdbench.cluster.grpc.Endpoint;

/** Changes a cluster on hosts. A new member gets a host that has none. */
final class SshChanges extends OwnChanges<RemoteMember, RemoteLauncher.Place> {
  private final RemoteLauncher launcher;
  private final List<Host> hosts;
  private final Set<RemoteLauncher.Place> used;

  /**
   * Manages members that are already running.
   *
   * @param hosts all hosts, in the order in which they are used
   */
  SshChanges(
      List<RemoteMember> members,
      RemoteLauncher launcher,
      List<RemoteLauncher.Place> places,
      List<Host> hosts) {
    super(
        members,
        places,
        launcher.deployment().members().etcd().path(),
        launcher.deployment().access().access(),
        launcher.deployment().time());
    this.launcher = launcher;
    this.hosts = hosts;
    this.used = new CopyOnWriteArraySet<>(places);
  }

  /** The places of all members that the cluster ever had. */
  List<RemoteLauncher.Place> used() {
    return List.copyOf(used);
  }

  /** Prefers a host that was never used: etcd's clients would confuse two members with one URL. */
  @Override
  protected RemoteLauncher.Place newPlace(int index) throws ClusterException {
    Set<Host> taken = places().stream().map(RemoteLauncher.Place::host).collect(Collectors.toSet());
    Set<Host> earlier = used.stream().map(RemoteLauncher.Place::host).collect(Collectors.toSet());
    return hosts.stream()
        .filter(host -> !taken.contains(host) && host.ssh().lost().isEmpty())
        .min(Comparator.comparing(earlier::contains))
        .map(host -> new RemoteLauncher.Place(index, host))
        .orElseThrow(() -> new ClusterException("no host is free for another member"));
  }

  @Override
  protected Endpoint endpoint(RemoteLauncher.Place place) {
    return launcher.endpoint(place);
  }

  @Override
  protected String peerUrl(RemoteLauncher.Place place) {
    return launcher.peerUrl(place);
  }

  @Override
  protected RemoteMember launch(RemoteLauncher.Place place, Path etcd, Map<String, String> peerUrls)
      throws ClusterException, InterruptedException {
    used.add(place);
    return launcher.start(place, etcd, peerUrls, true);
  }

  @Override
  protected void terminate(RemoteMember member) throws ClusterException, InterruptedException {
    member.stop();
  }

  @Override
  public void cutOff(List<String> members) throws ClusterException {
    throw new ClusterException("the network between hosts cannot be cut without root");
  }
}
