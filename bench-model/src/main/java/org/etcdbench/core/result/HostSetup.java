package org.etcdbench.core.result;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Units;

/**
 * The hosts on which a result's members were started over SSH.
 *
 * @param order how hosts were chosen for each cluster
 * @param hosts in the user's order
 */
public record HostSetup(Order order, List<HostInfo> hosts) {

  /** How hosts are chosen for a cluster that does not need all of them. */
  public enum Order {
    /** Each repetition uses other hosts, so that no host is tied to a cluster size. */
    ROTATE,
    /** A cluster of n members always uses the first n hosts. */
    FIXED
  }

  public HostSetup {
    Objects.requireNonNull(order, "order is null");
    hosts = List.copyOf(hosts);
  }

  public Optional<HostInfo> host(String name) {
    return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
  }

  /** Describes the distinct hardware types, without counts. Equal for comparable setups. */
  public String hardware() {
    return hosts.stream()
        .map(host -> host.cpusLabel() + " (" + host.modelLabel() + "), " + host.memoryLabel())
        .distinct()
        .sorted()
        .collect(Collectors.joining("; "));
  }

  /** The hardware and the preflight's timings, as one line. */
  public String overview() {
    return hardware()
        + range("; WAL sync ", hosts.stream().mapToDouble(HostInfo::syncMs))
        + range(
            "; round trip ",
            hosts.stream()
                .flatMap(host -> host.roundTripMs().values().stream())
                .mapToDouble(Double::doubleValue));
  }

  private static String range(String label, DoubleStream ms) {
    DoubleSummaryStatistics all = ms.summaryStatistics();
    return all.getCount() == 0
        ? ""
        : Stream.of(all.getMin(), all.getMax())
            .map(value -> Units.fixed(value, 2))
            .distinct()
            .collect(Collectors.joining(" to ", label, " ms"));
  }

  /** Describes each difference between the hosts; empty if they are alike. */
  public List<String> differences() {
    return Stream.of(
            unequal("CPU count", HostInfo::cpusLabel),
            unequal("CPU model", HostInfo::modelLabel),
            unequal("memory", HostInfo::memoryLabel),
            unequal("file system", HostInfo::fileSystem),
            slower("disk sync", host -> OptionalDouble.of(host.syncMs())),
            slower("round trip", HostInfo::typicalRoundTripMs))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> unequal(String what, Function<HostInfo, String> value) {
    Map<String, List<HostInfo>> groups =
        hosts.stream()
            .collect(Collectors.groupingBy(value, LinkedHashMap::new, Collectors.toList()));
    return groups.size() < 2
        ? Optional.empty()
        : Optional.of(
            groups.entrySet().stream()
                .map(group -> group.getKey() + " on " + names(group.getValue()))
                .collect(Collectors.joining("; ", what + " (", ")")));
  }

  private Optional<String> slower(String what, Function<HostInfo, OptionalDouble> ms) {
    double best = hosts.stream().flatMapToDouble(host -> ms.apply(host).stream()).min().orElse(0);
    List<HostInfo> slow =
        hosts.stream()
            .filter(host -> SlowMembers.standsOut(ms.apply(host).orElse(0), best))
            .toList();
    double worst = slow.stream().flatMapToDouble(host -> ms.apply(host).stream()).max().orElse(0);
    return slow.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "%s (%s%.1f ms on %s; %.1f ms on the fastest host)",
                what,
                slow.size() > 1 ? "up to " : "",
                worst,
                names(slow),
                best));
  }

  /** Which hosts share a machine with each other or with the generator; empty if none does. */
  public Optional<String> sharing() {
    String text =
        hosts.stream()
            .collect(Collectors.groupingBy(HostInfo::machine, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .flatMap(group -> sharing(group).stream())
            .collect(Collectors.joining("; "));
    return Optional.of(text).filter(any -> !any.isEmpty());
  }

  private Optional<String> sharing(List<HostInfo> group) {
    boolean generator = group.get(0).machine() == HostInfo.GENERATOR_MACHINE;
    if (group.size() == 1) {
      return Optional.of("host " + names(group) + " also runs the load generator")
          .filter(any -> generator);
    }
    return Optional.of(
        (group.size() == hosts.size() ? "all hosts" : "hosts " + names(group))
            + " are one machine"
            + (generator ? ", which also runs the load generator" : ""));
  }

  /** Whether some machine ran more of these members than it has CPUs. */
  public boolean crowded(List<MemberHost> placement) {
    return placement.stream()
        .flatMap(member -> host(member.host()).stream())
        .collect(Collectors.groupingBy(HostInfo::machine))
        .values()
        .stream()
        .anyMatch(group -> group.size() > group.stream().mapToInt(HostInfo::cpus).max().orElse(0));
  }

  private static String names(List<HostInfo> hosts) {
    return hosts.stream().map(HostInfo::name).collect(Collectors.joining(", "));
  }
}
