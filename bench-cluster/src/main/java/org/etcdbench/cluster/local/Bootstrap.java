package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.time.Time;

/**
 * Starts the members of a new cluster in the order that gets them ready soonest.
 *
 * <p>A new member first asks the others, in the order of their peer URLs, whether the cluster
 * exists already. It waits 1 s for each that listens but does not serve yet ({@code
 * isMemberBootstrapped} in etcd's {@code cluster_util.go}), so seven members that start together
 * can wait 6 s for each other. If the member with the lowest URL has a head start, it answers all
 * of them at once.
 */
record Bootstrap(MemberLauncher launcher, Path etcd, Time time) {

  private static final Duration POLL = Duration.ofMillis(10);

  /** Waiting only saves time, so it ends early if members are slow or keep their WAL elsewhere. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  /**
   * Returns when the members listen, because gRPC waits 1 s after a refused connection.
   *
   * @param started receives the members in the order of their places, also if a start fails
   */
  void start(List<MemberLauncher.Place> places, List<MemberProcess> started)
      throws IOException, InterruptedException {
    Map<String, String> peerUrls =
        places.stream().collect(Collectors.toMap(MemberLauncher.Place::name, launcher::peerUrl));
    MemberLauncher.Place first = Collections.min(places, Comparator.comparing(launcher::peerUrl));
    started.add(launcher.start(first, etcd, peerUrls, false));
    awaitWal(List.of(first), started);
    for (MemberLauncher.Place place : places) {
      if (!place.equals(first)) {
        started.add(place.index(), launcher.start(place, etcd, peerUrls, false));
      }
    }
    awaitWal(places, started);
  }

  /** A member creates its WAL after it has opened its ports and asked the others. */
  private void awaitWal(List<MemberLauncher.Place> places, List<MemberProcess> started)
      throws InterruptedException {
    long startedNs = time.nanoTime();
    while (!places.stream().allMatch(this::hasWal)
        && started.stream().allMatch(member -> member.gone().isEmpty())
        && time.nanoTime() - startedNs < MAX_WAIT.toNanos()) {
      time.sleep(POLL);
    }
  }

  private boolean hasWal(MemberLauncher.Place place) {
    return Files.isDirectory(launcher.directory().resolve(place.name()).resolve("member/wal"));
  }
}
