package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses {@code /proc/cpuinfo} excerpts from several architectures. */
class CpuModelTest {

  @Test
  void namesProcessorsOfX86ByTheirModel() {
    assertThat(CpuModel.of(List.of("processor\t: 0", "model\t\t: 167", "model name\t: Xeon E5")))
        .isEqualTo("Xeon E5");
  }

  @Test
  void namesProcessorsOfArmByTheirNumbers() {
    assertThat(CpuModel.of(arm("0x41", "0xd0c", "0x41", "0xd0c"))).isEqualTo("Neoverse-N1");
    assertThat(CpuModel.of(arm("0xc0", "0xac3"))).isEqualTo("Ampere-1");
    assertThat(CpuModel.of(arm("0x61", "0x022"))).isEqualTo("ARM 0x61 0x022");
  }

  @Test
  void namesEachKindOfCoreOnce() {
    assertThat(CpuModel.of(arm("0x41", "0xd08", "0x41", "0xd03", "0x41", "0xd03")))
        .isEqualTo("Cortex-A53 + Cortex-A72");
  }

  private static List<String> arm(String... numbers) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < numbers.length; i += 2) {
      lines.append("processor\t: ").append(i / 2);
      lines.append("\nBogoMIPS\t: 243.75\nCPU implementer\t: ").append(numbers[i]);
      lines.append("\nCPU architecture: 8\nCPU variant\t: 0x3\nCPU part\t: ");
      lines.append(numbers[i + 1]).append("\nCPU revision\t: 1\n\n");
    }
    return lines.toString().lines().toList();
  }

  @Test
  void namesProcessorsOfPowerAndZ() {
    assertThat(
            CpuModel.of(
                List.of("processor\t: 0", "cpu\t\t: POWER9, altivec supported", "machine\t: X")))
        .isEqualTo("POWER9, altivec supported");
    assertThat(
            CpuModel.of(
                List.of(
                    "vendor_id       : IBM/S390",
                    "processor 0: version = FF,  identification = 2733E8,  machine = 8561")))
        .isEqualTo("IBM Z 8561");
  }

  @Test
  void saysNothingWhereTheKernelDoesNot() {
    assertThat(CpuModel.of(List.of("processor\t: 0"))).isEmpty();
  }
}
