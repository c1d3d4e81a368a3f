package org.etcdbench.cluster.existing;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.MemberFacts.Peer;
import org.etcdbench.cluster.binary.PeerTimeouts;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Words;

/**
 * What the responding members know of their peers. This is the only evidence about a member whose
 * client URLs are unreachable.
 */
final class PeerConnectivity {
  /** Five of etcd's default heartbeats, which a leader and each follower exchange. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Leaves room for a heartbeat interval of up to 2 s. */
  private static final int MAX_PAUSES = 4;

  enum State {
    UP,
    DOWN,
    UNKNOWN
  }

  private final Map<String, Map<String, Peer>> byViewer = new TreeMap<>();
  private final Set<String> up = new HashSet<>();

  /**
   * Reads the viewers' facts until they show the state of each silent member, for about 2 s.
   *
   * @param viewers the members that have responded
   * @param silent the IDs of the others
   */
  static PeerConnectivity ask(
      List<MemberStatus> viewers, List<String> silent, MemberFacts facts, Time time)
      throws InterruptedException {
    PeerConnectivity views = new PeerConnectivity();
    if (silent.isEmpty()) {
      return views;
    }
    views.read(viewers, facts);
    for (int i = 0; i < MAX_PAUSES && silent.stream().anyMatch(views::mayBeHeard); i++) {
      time.sleep(PAUSE);
      views.read(viewers, facts);
    }
    return views;
  }

  private void read(List<MemberStatus> viewers, MemberFacts facts) throws InterruptedException {
    for (MemberStatus viewer : viewers) {
      facts
          .of(new Endpoint(viewer.name(), URI.create(viewer.endpoint())))
          .ifPresent(told -> add(viewer.name(), viewer.version(), told.peers()));
    }
  }

  private boolean mayBeHeard(String id) {
    return state(id) == State.UNKNOWN
        && byViewer.values().stream().anyMatch(peers -> peers.containsKey(id));
  }

  /** Records the latest view of a member that runs this etcd version. */
  void add(String viewer, String version, Map<String, Peer> peers) {
    Map<String, Peer> earlier = Objects.requireNonNullElse(byViewer.put(viewer, peers), peers);
    peers.forEach(
        (id, peer) -> {
          if (peer.receivedBytes() > earlier.getOrDefault(id, peer).receivedBytes()
              || (peer.active() && PeerTimeouts.applyIn(version))) {
            up.add(id);
          }
        });
  }

  State state(String id) {
    if (!viewersWithout(id).isEmpty()) {
      return State.DOWN;
    }
    return up.contains(id) ? State.UP : State.UNKNOWN;
  }

  /** Names the peers that lost their connection to this member. */
  String lostBy(String id) {
    return Words.list(viewersWithout(id));
  }

  private List<String> viewersWithout(String id) {
    List<String> apart = new ArrayList<>();
    byViewer.forEach(
        (viewer, peers) -> {
          Peer peer = peers.get(id);
          if (peer != null && !peer.active()) {
            apart.add(viewer);
          }
        });
    return apart;
  }
}
