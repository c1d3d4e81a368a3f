package org.etcdbench.core.observe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.cpu.Cgroups;

/**
 * Finds the memory that programs can still take: the least of what the machine has available, and
 * of what this process's cgroup and its ancestors have left. Caches count as available, because the
 * kernel reclaims them. See proc_meminfo(5) and the kernel's documents on both memory controllers.
 *
 * @param root contains {@code proc} and {@code sys}
 */
public record AvailableMemory(Path root) {
  /** The build sets this property, so that no test depends on the machine's other programs. */
  private static final String ROOT_PROPERTY = "etcdbench.memoryRoot";

  public static AvailableMemory here() {
    return new AvailableMemory(Path.of(System.getProperty(ROOT_PROPERTY, "/")));
  }

  /** Empty without Linux's {@code /proc}. */
  public OptionalLong bytes() {
    LongStream groups =
        new Cgroups(root, "memory")
            .placeOfSelf().stream()
                .flatMapToLong(
                    place -> place.upwards().flatMapToLong(group -> left(group, place.unified())));
    return LongStream.concat(ofMachine("MemAvailable").stream(), groups).min();
  }

  /** The machine's unused swap space; empty without Linux's {@code /proc}. */
  public OptionalLong swapBytes() {
    return ofMachine("SwapFree");
  }

  private OptionalLong ofMachine(String field) {
    return number(text(root.resolve("proc/meminfo")), field + ":\\s+", " kB").stream()
        .map(kib -> kib << 10)
        .findFirst();
  }

  /** Empty if the group has no limit. Its usage would include page cache and kernel caches. */
  private static LongStream left(Path group, boolean unified) {
    String stat = text(group.resolve("memory.stat"));
    // the lists of anonymous pages include tmpfs, which cannot be dropped
    long heldBytes =
        Stream.of("active_anon ", "inactive_anon ", "unevictable ")
            .mapToLong(field -> number(stat, (unified ? "" : "total_") + field, "").orElse(0))
            .sum();
    String limit = text(group.resolve(unified ? "memory.max" : "memory.limit_in_bytes"));
    return number(limit, "", "").stream().map(bytes -> Math.max(0, bytes - heldBytes));
  }

  /** Version 1 states "no limit" as a number of 19 or 20 digits, which this does not match. */
  private static OptionalLong number(String text, String before, String after) {
    Matcher line = Pattern.compile("(?m)^" + before + "(\\d{1,18})" + after + "$").matcher(text);
    return line.find() ? OptionalLong.of(Long.parseLong(line.group(1))) : OptionalLong.empty();
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
