package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.BYTES_PER_GIB;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a member host, as measured by the preflight check.
 *
 * @param name as in the list of hosts
 * @param address the IP address for etcd traffic
 * @param zone the user's label; null if there is none
 * @param machine equal for hosts that share a kernel; {@link #GENERATOR_MACHINE} for the machine of
 *     the load generator
 * @param arch as {@code uname -m} prints it
 * @param cpuModel empty if unknown
 * @param fileSystem type of the file system with the members' data
 * @param freeBytes on that file system
 * @param syncMs mean duration of a WAL sync of an idle member with one client
 * @param generatorRoundTripMs duration of a TCP handshake from the load generator
 * @param roundTripMs duration of a TCP handshake to each other host, by name; a host is absent if
 *     it could not be timed
 */
public record HostInfo(
    String name,
    String address,
    @Nullable String zone,
    int machine,
    String arch,
    String kernel,
    String cpuModel,
    int cpus,
    long memoryBytes,
    String fileSystem,
    long freeBytes,
    double syncMs,
    double generatorRoundTripMs,
    Map<String, Double> roundTripMs) {
  /** The {@link #machine} of a host that shares a kernel with the load generator. */
  public static final int GENERATOR_MACHINE = 0;

  public HostInfo {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(address, "address is null");
    Objects.requireNonNull(arch, "arch is null");
    Objects.requireNonNull(kernel, "kernel is null");
    Objects.requireNonNull(cpuModel, "cpuModel is null");
    Objects.requireNonNull(fileSystem, "fileSystem is null");
    roundTripMs = Collections.unmodifiableMap(new LinkedHashMap<>(roundTripMs));
  }

  /** The round trip to the median other host; empty if none was timed. */
  public OptionalDouble typicalRoundTripMs() {
    return roundTripMs.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of(Median.lower(roundTripMs.values()));
  }

  /** Rounded to whole GiB, because kernels reserve different amounts. */
  String memoryLabel() {
    return Math.max(1, Math.round(memoryBytes / BYTES_PER_GIB)) + " GiB";
  }

  String cpusLabel() {
    return Units.count(cpus, "CPU");
  }

  String modelLabel() {
    return cpuModel.isEmpty() ? arch : cpuModel;
  }
}
