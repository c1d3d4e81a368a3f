package org.etcdbench.core.observe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Extracts the CPU model from {@code /proc/cpuinfo}, whose fields vary by architecture. ARM reports
 * only numeric IDs, which are mapped to names as in lscpu.
 */
final class CpuModel {
  /** The fields that hold the model name on x86 and POWER. */
  private static final List<String> NAMES = List.of("model name", "cpu");

  /** IBM Z processors are identified by machine type. */
  private static final Pattern IBM_Z = Pattern.compile("(?m)^processor \\d+: .*machine = (\\w+)");

  private static final String IMPLEMENTER = "CPU implementer";
  private static final String PART = "CPU part";

  /** ARM server CPUs, from the kernel's {@code arch/arm64/include/asm/cputype.h}. */
  private static final Map<String, String> ARM =
      Map.ofEntries(
          Map.entry("0x41 0xd03", "Cortex-A53"),
          Map.entry("0x41 0xd07", "Cortex-A57"),
          Map.entry("0x41 0xd08", "Cortex-A72"),
          Map.entry("0x41 0xd0b", "Cortex-A76"),
          Map.entry("0x41 0xd0c", "Neoverse-N1"),
          Map.entry("0x41 0xd40", "Neoverse-V1"),
          Map.entry("0x41 0xd49", "Neoverse-N2"),
          Map.entry("0x41 0xd4f", "Neoverse-V2"),
          Map.entry("0x41 0xd83", "Neoverse-V3AE"),
          Map.entry("0x41 0xd84", "Neoverse-V3"),
          Map.entry("0x41 0xd8e", "Neoverse-N3"),
          Map.entry("0x43 0x0af", "ThunderX2"),
          Map.entry("0x46 0x001", "A64FX"),
          Map.entry("0x48 0xd01", "Kunpeng-920"),
          Map.entry("0xc0 0xac3", "Ampere-1"),
          Map.entry("0xc0 0xac4", "Ampere-1a"));

  private CpuModel() {}

  /** The processor's name, or all names where there are several kinds; empty if it has none. */
  static String of(List<String> lines) {
    return NAMES.stream()
        .flatMap(name -> lines.stream().flatMap(line -> value(line, name).stream()))
        .findFirst()
        .or(() -> ofZ(lines))
        .orElseGet(() -> arm(lines));
  }

  private static Optional<String> ofZ(List<String> lines) {
    return IBM_Z
        .matcher(String.join("\n", lines))
        .results()
        .map(machine -> "IBM Z " + machine.group(1))
        .findFirst();
  }

  private static Optional<String> value(String line, String name) {
    int colon = line.indexOf(':');
    return colon >= 0 && line.substring(0, colon).strip().equals(name)
        ? Optional.of(line.substring(colon + 1).strip())
        : Optional.empty();
  }

  private static String arm(List<String> lines) {
    StringBuilder numbers = new StringBuilder();
    for (String line : lines) {
      value(line, IMPLEMENTER).ifPresent(number -> numbers.append('\n').append(number));
      value(line, PART).ifPresent(number -> numbers.append(' ').append(number));
    }
    return numbers
        .toString()
        .lines()
        .filter(line -> !line.isBlank())
        .distinct()
        .sorted()
        .map(both -> ARM.getOrDefault(both, "ARM " + both))
        .collect(Collectors.joining(" + "));
  }
}
