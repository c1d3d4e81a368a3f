package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.relay.Relay;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Starts clusters with the same settings.
 *
 * @param relay delays peer traffic; null for direct connections
 */
record ClusterStarter(
    LocalSettings settings,
    LocalAccess access,
    Time time,
    Ports ports,
    ProcessLifetime lifetime,
    CpuLimits limits,
    @Nullable Relay relay) {
  /** Another process may take a port before the member binds it. */
  private static final int TRIES = 3;

  /** Starts a cluster in a new subdirectory. */
  LocalCluster start(Path under, int members, String name)
      throws ClusterException, InterruptedException {
    return start(under, members, name, Optional.empty());
  }

  /** Starts a cluster, optionally from a prebuilt database. */
  LocalCluster start(Path under, int members, String name, Optional<Restore> restore)
      throws ClusterException, InterruptedException {
    int portsEach = relay == null ? 2 : 3;
    for (int attempt = 1; ; attempt++) {
      Path directory = under.resolve(name + "-" + attempt);
      try {
        return new LocalStart(this, directory, members, ports.pick(portsEach * members), restore)
            .start();
      } catch (PortTakenException e) {
        if (attempt == TRIES) {
          throw e;
        }
      } catch (IOException e) {
        throw new ClusterException(
            "cannot start " + members + " members: " + LocalClusters.describe(e), e);
      }
    }
  }

  /** Returns a copy without CPU limits. */
  ClusterStarter unlimited() {
    return with(CpuLimits.NONE);
  }

  ClusterStarter with(CpuLimits others) {
    return new ClusterStarter(settings, access, time, ports, lifetime, others, relay);
  }

  ClusterStarter with(LocalSettings others) {
    return new ClusterStarter(others, access, time, ports, lifetime, limits, relay);
  }

  /** Returns a copy whose members a {@link DiskStall} can attach to. */
  ClusterStarter traceable() {
    ProcessLifetime traceable = command -> lifetime.wrap(DiskStall.TRACEABLE.wrap(command));
    return new ClusterStarter(settings, access, time, ports, traceable, limits, relay);
  }
}
