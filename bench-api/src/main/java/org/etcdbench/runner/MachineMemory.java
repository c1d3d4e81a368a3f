package org.etcdbench.runner;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.AvailableMemory;
import org.etcdbench.core.observe.HostProbe;

/**
 * The memory of this machine or container, and this process's part of it.
 *
 * @param ramBytes physical memory, or a container's limit
 * @param othersBytes the part of it that other programs and the kernel hold
 * @param swapBytes the free swap space that may be used in addition
 * @param generatorBytes what this process holds and cannot give back
 * @param initialHeapBytes the size below which its heap never shrinks
 */
record MachineMemory(
    long ramBytes, long othersBytes, long swapBytes, long generatorBytes, long initialHeapBytes) {

  /** Empty without Linux's {@code /proc}. */
  static Optional<MachineMemory> here() {
    long ramBytes = HostProbe.memoryBytes();
    if (ramBytes == 0
        || !(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean os)) {
      return Optional.empty();
    }
    AvailableMemory available = AvailableMemory.here();
    try {
      // a container can be allowed more swap space than its host has
      long swapBytes = Math.min(os.getTotalSwapSpaceSize(), available.swapBytes().orElse(0));
      MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
      long initialBytes = Math.max(0, heap.getInit());
      long releasableBytes = Math.max(0, heap.getCommitted() - initialBytes);
      long ownBytes = bytes("/proc/self/status", "RssAnon");
      long othersBytes = Math.max(0, ramBytes - available.bytes().orElse(ramBytes) - ownBytes);
      long heldBytes = Math.max(0, ownBytes - releasableBytes);
      return Optional.of(
          new MachineMemory(
              ramBytes, othersBytes, Math.max(0, swapBytes), heldBytes, initialBytes));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The memory for this process and those that it starts. */
  long usableBytes() {
    return ramBytes - othersBytes;
  }

  private static long bytes(String file, String field) throws IOException {
    Matcher line =
        Pattern.compile("(?m)^" + field + ":\\s+(\\d+) kB$")
            .matcher(Files.readString(Path.of(file), StandardCharsets.ISO_8859_1));
    if (!line.find()) {
      throw new IOException(file + " has no " + field);
    }
    return Long.parseLong(line.group(1)) << 10;
  }
}
