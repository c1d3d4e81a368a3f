package org.etcdbench.cluster.cpu;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.etcdbench.cluster.cpu.Cgroups.Place;

/**
 * Finds a process's effective CPU quota: the lowest of its cgroup and all visible ancestors. See
 * the kernel documents cgroup-v2 and sched-bwc.
 */
public final class CpuQuotas {
  private final Cgroups groups;

  /** Reads {@code /proc} and {@code /sys} under the given root. */
  public CpuQuotas(Path root) {
    this.groups = new Cgroups(root, "cpu");
  }

  /** Returns the quota reader for this machine. */
  public static CpuQuotas here() {
    return new CpuQuotas(Path.of("/"));
  }

  /** Returns this process's quota; empty if it is unlimited or unknown. */
  public Optional<CpuQuota> ofSelf() {
    return of(Cgroups.SELF);
  }

  /** Returns a local process's quota; empty if it is unlimited or unknown. */
  public Optional<CpuQuota> of(long processId) {
    return of(Long.toString(processId));
  }

  private Optional<CpuQuota> of(String process) {
    return groups
        .place(process)
        .flatMap(
            place ->
                place
                    .upwards()
                    .flatMap(group -> CpuQuota.of(group).stream())
                    .min(Comparator.comparing(CpuQuota::cpus)));
  }

  /** Locates this process's cgroup; empty if unknown. */
  Optional<Place> placeOfSelf() {
    return groups.placeOfSelf();
  }
}
