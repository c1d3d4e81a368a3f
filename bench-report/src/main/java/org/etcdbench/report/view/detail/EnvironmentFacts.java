package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.BYTES_PER_GIB;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.jspecify.annotations.Nullable;

/** The machine, versions and profile of a result. Unknown values are omitted. */
public final class EnvironmentFacts {

  private final Map<String, String> facts = new LinkedHashMap<>();

  private final String resultId;

  public EnvironmentFacts(BenchResult result) {
    resultId = result.id();
    Environment environment = result.environment();
    add("etcd-bench version", environment.toolVersion());
    add("etcd version", join(", ", environment.etcdVersion(), environment.etcdOrigin()));
    add("etcd commit", environment.etcdCommit().orElse(""));
    addDrivers(environment);
    add("Cluster", environment.cluster());
    add("Key size", environment.existingCluster() ? keySizes(result) : "");
    add("What if", Objects.requireNonNullElse(environment.whatIf(), ""));
    add("Between members", peerDelay(environment.peerDelay()));
    add(environment.hosts() == null ? "Host" : "Generator host", host(environment));
    add("Member hosts", environment.hostSetup().map(HostSetup::overview).orElse(""));
    add("Member CPUs", environment.sharesOfMembers().map(MemberCpus::sentence).orElse(""));
    boolean unsynced = Boolean.TRUE.equals(environment.extraRunsWithoutSyncs());
    add("Extra runs", unsynced ? "Members did not sync, because the disk was slow" : "");
    add("VM version", environment.jvm());
    add("VM options", String.join(" ", environment.jvmArgs()));
    add(result.imported() ? "Imported from" : "Profile", profile(result.profile()));
    add(
        // imported data does not record when it was measured
        result.imported() ? "Imported at" : "Started at",
        result.startedAt().truncatedTo(ChronoUnit.SECONDS).toString());
  }

  private static String keySizes(BenchResult result) {
    String sizes =
        result.scenarios().stream()
            .flatMapToInt(row -> row.fullKeySizeBytes().stream())
            .distinct()
            .sorted()
            .mapToObj(Integer::toString)
            .collect(Collectors.joining(", "));
    return sizes.isEmpty() ? "" : sizes + " bytes, including the prefix of the run";
  }

  /** The facts, followed by the result's ID. */
  public List<Block.Fact> list() {
    List<Block.Fact> list = new ArrayList<>();
    facts.forEach((name, value) -> list.add(new Block.Fact(name, value)));
    list.add(new Block.Fact("Result", resultId));
    return list;
  }

  /** The facts by name, in display order. JUnit reports use them as properties. */
  public Map<String, String> facts() {
    return Collections.unmodifiableMap(facts);
  }

  private void add(String name, String value) {
    if (!value.isBlank()) {
      facts.put(name, value);
    }
  }

  /** With several drivers, the detail already includes their names. */
  private void addDrivers(Environment environment) {
    if (environment.driver().contains(",") && !environment.driverDetail().isBlank()) {
      add("Drivers", environment.driverDetail());
    } else {
      add("Driver", join(", ", environment.driver(), environment.driverDetail()));
    }
    Optional.ofNullable(environment.tlsProvider())
        .ifPresent(provider -> add("TLS provider", provider));
  }

  private static String host(Environment environment) {
    String kernel =
        join(" ", environment.osName(), environment.osVersion(), environment.arch()).strip();
    String of = environment.cpuLimit() == null ? "" : environment.usableCpus() + " of ";
    String cpus = environment.cpus() > 0 ? of + environment.cpus() + " CPUs" : "";
    String model = environment.cpuModel().isBlank() ? "" : "(" + environment.cpuModel() + ")";
    String memory = environment.memoryBytes() > 0 ? gib(environment.memoryBytes()) : "";
    String disk =
        environment.dataFileSystem().isBlank() || environment.hosts() != null
            ? ""
            : "data on " + environment.dataFileSystem();
    return join(", ", join(" ", cpus, model), memory, kernel, disk);
  }

  /** Describes the simulated delay between members and the relay's CPU cost. */
  private static String peerDelay(@Nullable PeerDelayResult delay) {
    if (delay == null) {
      return "";
    }
    String reached =
        delay.reachedMs() == null
            ? ""
            : String.format(Locale.ROOT, " (measured: %.3gms)", delay.reachedMs());
    return String.format(
        Locale.ROOT,
        "%s round trip%s, added by a relay that used %.0f%% of a CPU",
        delay.asked(),
        reached,
        delay.relayCpuPct());
  }

  private static String gib(long bytes) {
    return Units.fixed(bytes / BYTES_PER_GIB, 1) + " GiB memory";
  }

  private static String profile(BenchResult.ProfileSource profile) {
    return profile.overrides().isEmpty()
        ? profile.name()
        : profile.name() + " with " + String.join(", ", profile.overrides());
  }

  private static String join(String separator, String... parts) {
    return String.join(separator, List.of(parts).stream().filter(p -> !p.isBlank()).toList());
  }
}
