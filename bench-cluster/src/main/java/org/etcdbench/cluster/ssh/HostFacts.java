package org.etcdbench.cluster.ssh;

import static org.etcdbench.core.util.Units.BYTES_PER_MEGABIT;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host's properties, read by the script's {@code facts} function before any write. */
final class HostFacts {
  private static final long BYTES_PER_KIB = 1024;
  private static final int HEX = 16;

  private final Map<String, List<String>> values = new HashMap<>();

  HostFacts(List<String> lines) {
    for (String line : lines) {
      String[] parts = line.split("=", 2);
      if (parts.length == 2) {
        values.computeIfAbsent(parts[0], key -> new ArrayList<>()).add(parts[1]);
      }
    }
  }

  private List<String> all(String key) {
    return values.getOrDefault(key, List.of());
  }

  private String text(String key) {
    return all(key).stream().findFirst().orElse("").replaceAll("\\p{Cntrl}", "?");
  }

  private OptionalLong number(String key) {
    return text(key).matches("\\d{1,15}")
        ? OptionalLong.of(Long.parseLong(text(key)))
        : OptionalLong.empty();
  }

  /** Returns the architecture, as {@code uname -m} prints it. */
  String arch() {
    return text("arch");
  }

  String kernel() {
    return text("kernel");
  }

  /** Equal for hosts that share a kernel, such as containers on one machine; empty if unknown. */
  String bootId() {
    return text("boot");
  }

  String cpuModel() {
    return text("model").strip();
  }

  int cpus() {
    return (int) number("cpus").orElse(1);
  }

  long memoryBytes() {
    return BYTES_PER_KIB * number("memory").orElse(0);
  }

  long availableMemoryBytes() {
    return BYTES_PER_KIB * number("available").orElse(number("memory").orElse(0));
  }

  /** The size of a memory page; empty if unknown. */
  OptionalLong pageBytes() {
    return number("page").stream().map(kib -> kib * BYTES_PER_KIB).findFirst();
  }

  /** The host's clock. */
  Optional<Instant> now() {
    return number("now").stream().mapToObj(Instant::ofEpochSecond).findFirst();
  }

  /** The directory that the user chose, or the home directory. */
  String parentDirectory() {
    return text("parent");
  }

  /** The absolute path of this connection's directory. */
  String runDirectory() {
    return text("run");
  }

  /** One of {@code usable}, {@code missing}, {@code unwritable} and {@code foreign}. */
  String directoryState() {
    return text("directory");
  }

  OptionalLong freeBytes() {
    return number("free").stream().map(kib -> kib * BYTES_PER_KIB).findFirst();
  }

  String fileSystem() {
    return text("filesystem");
  }

  /** The data's device in {@code /proc/diskstats}; empty if it has none. */
  String device() {
    return text("device");
  }

  /** The address on which the host accepted the SSH connection; empty if unknown. */
  String sshAddress() {
    return text("connection");
  }

  /** Returns the host's IP addresses; empty if unknown. */
  Set<InetAddress> addresses() {
    Stream<String> ipv4 = all("address").stream().filter(text -> text.matches("\\d+(\\.\\d+){3}"));
    Stream<String> ipv6 =
        all("address6").stream()
            .filter(text -> text.matches("\\p{XDigit}{32}"))
            .map(hex -> hex.replaceAll("(.{4})(?=.)", "$1:"));
    return Stream.concat(ipv4, ipv6)
        .map(InetAddresses::forString)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The TCP ports on which something listens. */
  Set<Integer> listeningPorts() {
    return all("port").stream()
        .filter(hex -> hex.matches("\\p{XDigit}{4}"))
        .map(hex -> Integer.parseInt(hex, HEX))
        .collect(Collectors.toSet());
  }

  /** The ids of processes named etcd. */
  List<String> etcdProcesses() {
    return all("etcd");
  }

  /** The link speed of each interface that reports one. */
  Map<String, Double> speedsBytesPerSec() {
    Map<String, Double> speeds = new HashMap<>();
    for (String entry : all("speed")) {
      if (entry.matches("\\S+ [1-9]\\d{0,6}")) {
        String[] parts = entry.split(" ", 2);
        speeds.put(parts[0], BYTES_PER_MEGABIT * Long.parseLong(parts[1]));
      }
    }
    return speeds;
  }
}
