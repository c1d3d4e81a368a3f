package org.etcdbench.cluster.ssh;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.Restore;
import org.etcdbench.core.util.Units;

/** Sends each database to a host once. The host keeps it until the connection ends. */
final class HostDatabases {
  private final Set<List<String>> sent = ConcurrentHashMap.newKeySet();

  /** Copies a database into the data directory of each member. */
  void install(
      Restore restore,
      RemoteLauncher launcher,
      List<RemoteLauncher.Place> places,
      Consumer<String> progress)
      throws ClusterException, InterruptedException {
    String name = String.valueOf(restore.database().getFileName());
    List<Host> lacking =
        places.stream()
            .map(RemoteLauncher.Place::host)
            .filter(host -> !sent.contains(List.of(host.name(), name)))
            .toList();
    if (!lacking.isEmpty()) {
      progress.accept(
          "Copying a database of "
              + Units.bytes(restore.bytes())
              + " to "
              + lacking.stream().map(Host::name).collect(Collectors.joining(", ")));
    }
    Parallel.each(
        lacking,
        host -> {
          host.ssh().uploadUncompressed("copy the database", restore.database(), host.path(name));
          sent.add(List.of(host.name(), name));
        });
    Parallel.each(
        places,
        place ->
            place
                .host()
                .ssh()
                .run(
                    "restore the database of member " + place.name(),
                    List.of("restore", name, launcher.dataDirectory(place)),
                    restore.patience()));
  }
}
