package org.etcdbench.core.run.internal.scenario;

import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.scenario.DriverKind;

/** Builds the environment description that a result records. */
record Environments(ClusterProvider clusters, List<DriverKind> drivers, String toolVersion) {

  Environment of(List<RunResult> runs) {
    boolean shared = runs.stream().anyMatch(run -> run.sharing().isPresent());
    String versions =
        runs.stream()
            .flatMap(run -> run.before().answered().stream())
            .map(MemberStatus::version)
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    HostProbe.Os os = HostProbe.os();
    return new Environment(
        toolVersion,
        drivers.stream().map(DriverKind::label).collect(Collectors.joining(",")),
        detail()
            + runs.stream()
                .limit(1)
                .flatMap(run -> run.byWorker().stream())
                .map(all -> ", " + all.started() + " workers")
                .collect(Collectors.joining()),
        clusters.describe() + (shared ? SharedCluster.TOLD : ""),
        versions,
        clusters.etcdOrigin(),
        os.name(),
        os.version(),
        os.arch(),
        HostProbe.cpuModel(),
        HostProbe.cpus(),
        HostProbe.memoryBytes(),
        HostProbe.jvm(),
        HostProbe.jvmArgs(),
        clusters.dataFileSystem(),
        HostProbe.cpuLimit().stream().boxed().findFirst().orElse(null),
        clusters.memberCpus().orElse(null),
        clusters.peerDelay().orElse(null),
        clusters.kind().orElse(null),
        HostProbe.cpuTopology().orElse(null),
        clusters.hosts().orElse(null),
        clusters.whatIf().label().isEmpty() ? null : clusters.whatIf().label());
  }

  private String detail() {
    if (drivers.size() == 1) {
      return detail(drivers.get(0));
    }
    return drivers.stream()
        .map(driver -> driver.label() + ": " + detail(driver))
        .collect(Collectors.joining("; "));
  }

  private static String detail(DriverKind driver) {
    return driver == DriverKind.OTHER ? "code of the calling program" : Drivers.detail(driver);
  }
}
