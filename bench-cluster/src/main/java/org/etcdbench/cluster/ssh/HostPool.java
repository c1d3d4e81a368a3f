package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.core.result.HostInfo;
import org.etcdbench.core.result.HostSetup;

/**
 * Hosts that have passed the preflight. Several configurations of members can take turns on them.
 */
final class HostPool {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private final Connections connections;
  private final List<Host> hosts;
  private final HostSetup setup;
  private final Map<Host, HostSampler> samplers = new ConcurrentHashMap<>();
  private final AtomicInteger directories = new AtomicInteger();

  HostPool(Connections connections, HostSetup.Order order, List<Preflight.Timings> timings) {
    this.connections = connections;
    this.hosts = timings.stream().map(Preflight.Timings::host).toList();
    List<String> machines = new ArrayList<>(List.of(ownBootId()));
    this.setup = new HostSetup(order, timings.stream().map(one -> info(one, machines)).toList());
  }

  private static String ownBootId() {
    try {
      return Files.readString(BOOT_ID).strip();
    } catch (IOException e) {
      return "this machine";
    }
  }

  /** Machines are numbered in the order in which they appear, after the generator's. */
  private static HostInfo info(Preflight.Timings timings, List<String> machines) {
    Host host = timings.host();
    HostFacts facts = host.facts();
    String machine = facts.bootId().isEmpty() ? host.ip() : facts.bootId();
    if (!machines.contains(machine)) {
      machines.add(machine);
    }
    return new HostInfo(
        host.name(),
        host.ip(),
        host.ssh().host().zone(),
        machines.indexOf(machine),
        facts.arch(),
        facts.kernel(),
        facts.cpuModel(),
        facts.cpus(),
        facts.memoryBytes(),
        facts.fileSystem(),
        facts.freeBytes().orElse(0),
        timings.syncMs(),
        timings.generatorRoundTripMs(),
        timings.roundTripMs());
  }

  Connections connections() {
    return connections;
  }

  List<Host> hosts() {
    return hosts;
  }

  HostSetup setup() {
    return setup;
  }

  /** A name that is new in every connection's directory. */
  String newDirectory(String prefix) {
    return prefix + directories.incrementAndGet();
  }

  HostSampler sampler(Host host) {
    Set<Integer> ports =
        hosts.stream()
            .flatMap(one -> Stream.of(one.ports().client(), one.ports().peer()))
            .collect(Collectors.toSet());
    return samplers.computeIfAbsent(host, any -> new HostSampler(host, ports));
  }

  /** Empty if each of these members has a machine of its own. */
  Optional<SharedHost> sharing(List<RemoteLauncher.Place> places) {
    List<String> here =
        places.stream()
            .filter(place -> machine(place) == HostInfo.GENERATOR_MACHINE)
            .map(RemoteLauncher.Place::name)
            .toList();
    boolean together = places.stream().map(this::machine).distinct().count() < places.size();
    return setup
        .sharing()
        .filter(text -> together || !here.isEmpty())
        .map(text -> new SharedHost(here, text));
  }

  private int machine(RemoteLauncher.Place place) {
    return setup.host(place.host().name()).orElseThrow().machine();
  }

  double longestRoundTripMs(Host host) {
    HostInfo info = setup.host(host.name()).orElseThrow();
    return info.roundTripMs().values().stream().reduce(info.generatorRoundTripMs(), Math::max);
  }
}
