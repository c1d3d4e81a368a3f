package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.etcdbench.core.result.MemberCpus.Method;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine with 6 cores of 2 threads. */
class CoreAssignmentTest {
  @TempDir private Path root;
  private FakeProc machine;
  private ClaimedCores.Source source;

  @BeforeEach
  void createMachine() {
    machine = new FakeProc(root, 12);
    machine.pairThreads();
    machine.allow("self", "0-11");
    source = machine.source();
  }

  private CoreAssignment assign(int cpusEach, int members) throws Exception {
    return CoreAssignment.of(
        new CpuList(root), new Share(cpusEach, members, Method.DEDICATED), source);
  }

  @Test
  void givesMembersTheLastCoresOfAnIdleMachineWithoutMuchDelay() throws Exception {
    CoreAssignment cores = assign(2, 3);

    assertThat(cores.members()).containsExactly(List.of(6, 7), List.of(8, 9), List.of(10, 11));
    assertThat(cores.generator()).containsExactly(0, 1, 2, 3, 4, 5);
    assertThat(cores.commonCpu()).isEqualTo(11);
    assertThat(cores.claimed().shortage()).isEmpty();
    assertThat(machine.elapsed()).isLessThan(Duration.ofMillis(250));
  }

  @Test
  void leavesACoreForTheGenerator() {
    assertThatThrownBy(() -> assign(2, 6)).isInstanceOf(IOException.class);
  }

  @Test
  void givesAnOddShareWholeCoresAndLeavesTheSpareThreadIdle() throws Exception {
    CoreAssignment cores = assign(3, 2);

    assertThat(cores.members()).containsExactly(List.of(4, 5, 6), List.of(8, 9, 10));
    assertThat(cores.generator()).containsExactly(0, 1, 2, 3);
    assertThat(cores.commonCpu()).isEqualTo(10);
  }

  @Test
  void avoidsACoreWhoseOtherThreadIsBusy() throws Exception {
    machine.run("7", 11, 100);

    CoreAssignment cores = assign(1, 2);

    assertThat(cores.members()).containsExactly(List.of(6), List.of(8));
    assertThat(cores.claimed().shortage()).isEmpty();
  }

  @Test
  void avoidsACoreThatCountsNeitherBusyNorIdleTime() throws Exception {
    machine.stall(11);

    assertThat(assign(2, 1).members()).containsExactly(List.of(8, 9));
  }

  @Test
  void doesNotCountItsOwnThreadsAsOtherProcesses() throws Exception {
    machine.run("self", 11, 100);
    machine.run("7", 2, 100);

    assertThat(assign(2, 1).members()).containsExactly(List.of(10, 11));
  }

  @Test
  void staysWithinTheAllowedCpus() throws Exception {
    machine.allow("self", "0-6");
    machine.run("7", 4, 100);

    CoreAssignment cores = assign(2, 1);

    assertThat(cores.members()).containsExactly(List.of(2, 3));
    assertThat(cores.generator()).containsExactly(0, 1, 4, 5, 6);
  }

  @Test
  void takesTheLeastBusyCoresIfTooFewAreIdle() throws Exception {
    machine.run("7", 11, 100);
    machine.run("8", 9, 50);
    machine.run("9", 7, 80);
    machine.run("10", 2, 30);

    CoreAssignment cores = assign(2, 3);

    assertThat(cores.members()).containsExactly(List.of(0, 1), List.of(4, 5), List.of(2, 3));
    assertThat(cores.commonCpu()).isEqualTo(5);
    assertThat(cores.claimed().shortage()).contains(new CoreShortage(4, 2, 0));
  }

  @Test
  void keepsTwoJobsAndTheirGeneratorsApartUntilOneEnds() throws Exception {
    CoreAssignment first = assign(2, 2);
    CoreAssignment second = assign(2, 2);

    assertThat(second.members()).containsExactly(List.of(4, 5), List.of(6, 7));
    assertThat(second.claimed().shortage()).isEmpty();
    assertThat(first.generator()).containsExactly(0, 1);
    assertThat(second.generator()).containsExactly(2, 3);
    assertThat(second.generatorCores()).isEqualTo(first.generatorCores());

    second.claimed().close();

    assertThat(first.generator()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
  }

  @Test
  void prefersBusyCoresAndAnotherGeneratorsToAnotherJobsMembers() throws Exception {
    CoreAssignment first = assign(2, 3);
    machine.run("7", 2, 100);

    CoreAssignment second = assign(2, 2);

    assertThat(second.members()).containsExactly(List.of(4, 5), List.of(2, 3));
    assertThat(second.generator()).containsExactly(0, 1);
    assertThat(second.claimed().shortage()).contains(new CoreShortage(3, 1, 1));

    first.claimed().close();

    assertThat(assign(2, 4).claimed().shortage())
        .as("a core that two jobs shared stays claimed")
        .contains(new CoreShortage(5, 0, 2));
  }

  @Test
  void stillAssignsCoresIfTheClaimsAreUnusable() throws Exception {
    Files.createSymbolicLink(root.resolve("claims"), root.resolve("target"));

    assertThat(assign(2, 1).members()).containsExactly(List.of(10, 11));
    assertThat(root.resolve("target")).doesNotExist();
  }
}
