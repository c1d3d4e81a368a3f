package org.etcdbench.cluster.existing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.util.Words;

/**
 * Peer connectivity as reported by responding members. This is the only evidence about a member
 * whose client URLs are unreachable.
 */
final class PeerConnectivity {
  private final Map<String, Map<String, Boolean>> byViewer = new TreeMap<>();

  /** Records one member's connection state for each peer ID. */
  void add(String viewer, Map<String, Boolean> peers) {
    byViewer.put(viewer, Map.copyOf(peers));
  }

  /** Whether all peers that report on this member are connected to it; empty if none reports. */
  Optional<Boolean> connected(String id) {
    List<Boolean> told =
        byViewer.values().stream()
            .flatMap(peers -> Optional.ofNullable(peers.get(id)).stream())
            .toList();
    return told.isEmpty() ? Optional.empty() : Optional.of(!told.contains(false));
  }

  /** Names the peers that lost their connection to this member. */
  String lostBy(String id) {
    List<String> apart = new ArrayList<>();
    byViewer.forEach(
        (viewer, peers) -> {
          if (Boolean.FALSE.equals(peers.get(id))) {
            apart.add(viewer);
          }
        });
    return Words.list(apart);
  }
}
