package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryCheckTest {
  private static final long MIB = 1L << 20;
  private static final Site LOCAL = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);

  @Test
  void refusesQuickIfTheGeneratorAndTenMembersCannotFit() {
    assertThatThrownBy(() -> check(768, 0, 1, quick()))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContaining("the load generator and 10 members need at least 772")
        .hasMessageContaining("this machine or container has 768")
        .hasMessageEndingWith("give it 2 GiB");
  }

  @Test
  void warnsAndSuggestsASmallerHeapIfThatWouldFit() {
    assertThat(check(1024, 0, 1, quick()).orElseThrow())
        .startsWith("The run may be killed: the load generator and 10 members")
        .endsWith("give it 2 GiB, or set ETCD_BENCH_JAVA_OPTS=-Xmx128m");
  }

  @Test
  void onlyWarnsIfSwapSpaceMakesRoom() {
    assertThat(check(700, 1024, 1, quick()).orElseThrow()).contains("slowed by swapping");
  }

  @Test
  void saysNothingIfQuickFits() {
    assertThat(check(1536, 0, 1, quick())).isEmpty();
  }

  @Test
  void countsWhatOtherProgramsUse() {
    assertThat(beside(8 * 1024)).isEmpty();
    assertThat(beside(15 * 1024).orElseThrow()).contains("other programs leave 1", "; free 356");
    assertThatThrownBy(() -> beside(16 * 1024 - 768)).isInstanceOf(RunRefusedException.class);
  }

  private static Optional<String> beside(long othersMib) {
    return check(
        new MachineMemory(16 * 1024 * MIB, othersMib * MIB, 0, 580 * MIB, 512 * MIB), 1, quick());
  }

  @Test
  void countsTheParentOfAFork() {
    assertThatThrownBy(() -> check(1024, 0, 2, quick("members=1")))
        .isInstanceOf(RunRefusedException.class);
  }

  @Test
  void saysNothingIfNoMemberIsStarted() {
    assertThat(check(600, 0, 1, quick("driver=loopback", "members=1"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "seed=1, 64, 1, 10, 10",
    "runs=1, 2, 1, 10, 10",
    "runs=1, 64, 1, 7, 10",
    "peer-delay=1ms, 2, 1, 7, 10",
    "member-cpus=shared, 2, 1, 7, 7",
    "pairing=alternating, 2, 2, 7, 7",
    "pairing=side-by-side, 2, 2, 14, 14"
  })
  void boundsTheMembersThatRunAtOnce(String setting, int cpus, int variants, int least, int most) {
    Plan plan = quick(setting);
    MembersAtOnce members =
        new MembersAtOnce(Job.ofVariant("quick", plan, LOCAL), variants, cpus, true);

    assertThat(plan.scenarios().stream().mapToInt(members::atLeast).max()).hasValue(least);
    assertThat(plan.scenarios().stream().mapToInt(members::atMost).max()).hasValue(most);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void readsTheMemoryOfThisProcess() {
    MachineMemory here = MachineMemory.here().orElseThrow();

    assertThat(here.generatorBytes()).isBetween(0L, here.ramBytes());
  }

  private static Plan quick(String... overrides) {
    return TestProfiles.plan(BuiltInProfiles.text("quick").orElseThrow(), overrides);
  }

  private static Optional<String> check(long ramMib, long swapMib, int generators, Plan plan) {
    MachineMemory machine = new MachineMemory(ramMib * MIB, 0, swapMib * MIB, 580 * MIB, 512 * MIB);
    return check(machine, generators, plan);
  }

  private static Optional<String> check(MachineMemory machine, int generators, Plan plan) {
    return new MemoryCheck(machine, generators)
        .check(List.of(new MembersAtOnce(new Job("quick", plan, LOCAL), 1, 2, true)));
  }
}
