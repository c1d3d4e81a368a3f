package org.etcdbench.core.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.cpu.CpuLimits;
import org.etcdbench.core.cluster.relay.Relay;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Starts clusters that are alike.
 *
 * @param limits of members' CPUs
 * @param relay what keeps members apart; null if they are side by side
 */
record Starter(
    LocalSettings settings,
    LocalAccess access,
    Time time,
    Ports ports,
    Tie tie,
    CpuLimits limits,
    @Nullable Relay relay) {
  /** Somebody else may take a port between its choice and its use. */
  private static final int TRIES = 3;

  /** Starts one in a directory of its own under this one. */
  LocalCluster start(Path under, int members, String name)
      throws ClusterException, InterruptedException {
    return start(under, members, name, Optional.empty());
  }

  /** The same, with members that may start from a database. */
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

  /** The same without CPU limits. */
  Starter unlimited() {
    return new Starter(settings, access, time, ports, tie, CpuLimits.NONE, relay);
  }
}
