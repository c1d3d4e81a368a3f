package org.etcdbench.core.run.scenario;

import com.google.common.base.Strings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.driver.DriverFingerprint;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.scenario.DriverKind;
import org.jspecify.annotations.Nullable;

/** Builds the environment description that a result records. */
record Environments(ClusterProvider clusters, List<DriverKind> drivers, String toolVersion) {

  /** Describes rows that may have been merged from {@code parts}, such as a resumed result. */
  Environment of(List<ScenarioResult> rows, List<BenchResult> parts) {
    List<RunResult> runs = rows.stream().flatMap(row -> row.runs().stream()).toList();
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
        ofDrivers(Environments::detail, runs),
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
        clusters.whatIf().label().isEmpty() ? null : clusters.whatIf().label(),
        tlsProvider(rows, parts),
        extraRunsWithoutSyncs(rows, parts).orElse(null),
        null,
        MethodRevisions.KNOWN.latest(),
        ofDrivers(DriverFingerprint::of, runs),
        null);
  }

  /** An older result may have had either kind of run, so runs that sync do not settle it. */
  private Optional<Boolean> extraRunsWithoutSyncs(
      List<ScenarioResult> rows, List<BenchResult> parts) {
    boolean partlyUnknown =
        parts.stream()
            .anyMatch(
                part ->
                    hasExtraRuns(part.scenarios())
                        && part.environment().extraRunsWithoutSyncs() == null);
    return clusters
        .oneCpuWithoutSyncs()
        .filter(without -> hasExtraRuns(rows) && (without || !partlyUnknown));
  }

  private static boolean hasExtraRuns(List<ScenarioResult> rows) {
    return rows.stream().anyMatch(row -> row.onOneCpu() != null);
  }

  private @Nullable String tlsProvider(List<ScenarioResult> rows, List<BenchResult> parts) {
    Stream<String> used =
        parts.isEmpty()
            ? rows.stream()
                .filter(row -> row.scenario().driver() != DriverKind.OTHER)
                .flatMap(row -> row.runs().stream())
                .map(Environments::tlsProvider)
            : parts.stream()
                .filter(part -> part.scenarios().stream().anyMatch(row -> !row.runs().isEmpty()))
                .flatMap(part -> part.environment().usedTlsProvider().stream())
                .flatMap(names -> Stream.of(names.split(",", -1)));
    return clusters.kind().filter(ClusterKind::tls).isPresent()
        ? Strings.emptyToNull(used.distinct().sorted().collect(Collectors.joining(",")))
        : null;
  }

  private static String tlsProvider(RunResult run) {
    boolean fellBack = run.has(Finding.Code.TLS_FALLBACK);
    return (fellBack ? TlsProvider.JDK : TlsProvider.BORINGSSL).name().toLowerCase(Locale.ROOT);
  }

  /** The words that this adds are part of the fingerprint. */
  private String ofDrivers(Function<DriverKind, String> text, List<RunResult> runs) {
    String workers =
        runs.stream()
            .limit(1)
            .flatMap(run -> run.byWorker().stream())
            .map(all -> ", " + all.started() + " workers")
            .collect(Collectors.joining());
    return drivers.stream()
            .map(driver -> (drivers.size() == 1 ? "" : driver.label() + ": ") + text.apply(driver))
            .collect(Collectors.joining("; "))
        + workers;
  }

  private static String detail(DriverKind driver) {
    return driver == DriverKind.OTHER ? "code of the calling program" : Drivers.detail(driver);
  }
}
