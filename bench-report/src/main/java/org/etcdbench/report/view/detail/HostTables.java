package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.BYTES_PER_MB;
import static org.etcdbench.core.util.Units.BYTES_PER_MEGABIT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.HostInfo;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.util.PlainTable;
import org.etcdbench.report.util.Results;

/** The tables about the hosts of members that were started over SSH. */
public final class HostTables {

  private HostTables() {}

  /** The preflight, placement and host usage tables; empty unless members ran over SSH. */
  public static List<PlainTable> of(BenchResult result) {
    return result.environment().hostSetup().stream()
        .flatMap(
            setup -> Stream.concat(of(setup).stream(), Stream.of(placement(result), use(result))))
        .filter(table -> !table.rows().isEmpty())
        .toList();
  }

  /** The tables of the hosts' preflight results. */
  public static List<PlainTable> of(HostSetup setup) {
    return setup.hosts().size() > 1
        ? List.of(hosts(setup), roundTrips(setup))
        : List.of(hosts(setup));
  }

  private static PlainTable hosts(HostSetup setup) {
    return new PlainTable(
        "Hosts",
        "fs: the file system of the data; sync: mean duration of a WAL sync with one client; RTT: a TCP handshake from the load generator.",
        List.of(
            "host", "address", "zone", "arch", "fs", "CPUs", "memory", "free", "sync ms", "RTT ms"),
        5,
        setup.hosts().stream()
            .map(
                host ->
                    List.of(
                        host.name(),
                        host.address(),
                        Objects.requireNonNullElse(host.zone(), "-"),
                        host.arch(),
                        host.fileSystem(),
                        Integer.toString(host.cpus()),
                        Units.bytes(host.memoryBytes()),
                        Units.bytes(host.freeBytes()),
                        Units.fixed(host.syncMs(), 2),
                        Units.fixed(host.generatorRoundTripMs(), 2)))
            .toList());
  }

  private static PlainTable roundTrips(HostSetup setup) {
    List<String> names = setup.hosts().stream().map(HostInfo::name).toList();
    return new PlainTable(
        "Round trips between hosts, in ms",
        "The shortest of five TCP handshakes, before any load.",
        Stream.concat(Stream.of("from"), names.stream()).toList(),
        1,
        setup.hosts().stream()
            .map(
                host ->
                    Stream.concat(
                            Stream.of(host.name()),
                            names.stream()
                                .map(host.roundTripMs()::get)
                                .map(ms -> ms == null ? "-" : Units.fixed(ms, 2)))
                        .toList())
            .toList());
  }

  private static PlainTable placement(BenchResult result) {
    return new PlainTable(
        "Placement",
        "The hosts of m1, m2, and so on.",
        List.of("run", "members", "hosts"),
        3,
        Results.runs(result)
            .filter(run -> !run.placement().isEmpty())
            .sorted(
                Comparator.comparingInt(RunResult::run)
                    .thenComparingInt(run -> run.placement().size()))
            .map(
                run ->
                    List.of(
                        Integer.toString(run.run()),
                        Integer.toString(run.placement().size()),
                        run.placement().stream()
                            .map(MemberHost::host)
                            .collect(Collectors.joining(", "))))
            .distinct()
            .toList());
  }

  /** One host in one run. */
  private record Used(String host, boolean leader, HostUse use) {}

  private static PlainTable use(BenchResult result) {
    RowLabels labels = RowLabels.of(result.scenarios(), Set.of());
    List<List<String>> rows = new ArrayList<>();
    for (ScenarioResult row : result.scenarios()) {
      List<Used> all = row.measuredRuns().stream().flatMap(HostTables::used).toList();
      List<Used> leaders = all.stream().filter(Used::leader).toList();
      if (!leaders.isEmpty()) {
        rows.add(cells(labels.of(row), "leader", leaders));
      }
      all.stream()
          .filter(used -> !used.leader())
          .collect(Collectors.groupingBy(Used::host, TreeMap::new, Collectors.toList()))
          .forEach(
              (host, runs) -> rows.add(cells(leaders.isEmpty() ? labels.of(row) : "", host, runs)));
    }
    return new PlainTable(
        "Use of the hosts",
        "Means over the runs in which a host led, and in which each host followed. They include all processes of the host. disk: an upper limit of its busy time. queue: how long sent data waited for its acknowledgement.",
        List.of(
            "test",
            "host",
            "CPU %",
            "disk %",
            "write MB/s",
            "sent Mbit/s",
            "received Mbit/s",
            "queue ms"),
        2,
        rows);
  }

  private static Stream<Used> used(RunResult run) {
    Set<String> leaders =
        run.after().answered().stream()
            .filter(MemberStatus::leader)
            .map(MemberStatus::name)
            .collect(Collectors.toSet());
    return run.placement().stream()
        .flatMap(
            placed ->
                placed.observedUse().stream()
                    .map(use -> new Used(placed.host(), leaders.contains(placed.member()), use)));
  }

  private static List<String> cells(String test, String host, List<Used> runs) {
    List<HostUse> uses = runs.stream().map(Used::use).toList();
    List<HostUse.Disk> disks = uses.stream().flatMap(use -> Stream.ofNullable(use.disk())).toList();
    List<HostUse.Network> links =
        uses.stream().flatMap(use -> Stream.ofNullable(use.network())).toList();
    return List.of(
        test,
        host,
        mean("%.0f", uses.stream().mapToDouble(use -> use.cpuBusyPct() + use.cpuStolenPct())),
        mean("%.0f", disks.stream().mapToDouble(HostUse.Disk::busyPct)),
        mean("%.1f", disks.stream().mapToDouble(disk -> disk.writtenBytesPerSec() / BYTES_PER_MB)),
        mean(
            "%.1f", links.stream().mapToDouble(link -> link.sentBytesPerSec() / BYTES_PER_MEGABIT)),
        mean(
            "%.1f",
            links.stream().mapToDouble(link -> link.receivedBytesPerSec() / BYTES_PER_MEGABIT)),
        mean("%.1f", uses.stream().flatMapToDouble(use -> use.sendQueueMs().stream())));
  }

  private static String mean(String format, DoubleStream values) {
    OptionalDouble mean = values.average();
    return mean.isPresent() ? String.format(Locale.ROOT, format, mean.getAsDouble()) : "-";
  }
}
