package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cluster.cpu.Cgroups.Place;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a fake cgroup v2 directory tree. {@code .ci/kernels} tests a real kernel. */
class CpuControllerTest {
  @TempDir private Path top;

  private Path group(String name, String processes) throws IOException {
    Path group = Files.createDirectories(top.resolve(name));
    Files.writeString(group.resolve("cgroup.controllers"), "cpu memory\n");
    Files.writeString(group.resolve("cgroup.subtree_control"), "\n");
    Files.writeString(group.resolve("cgroup.procs"), processes);
    return group;
  }

  @Test
  void usesTheMachinesRootAndLeavesTheSessionAndAllProcessesAlone() throws IOException {
    group("", "2\n");
    Path session = group("session.scope", "41\n");

    CpuController.enableInHome(CpuController.home(new Place(top, session, true)));

    assertThat(top.resolve("cgroup.subtree_control")).hasContent("+cpu");
    assertThat(session.resolve("cgroup.subtree_control")).content().isBlank();
    assertThat(top.resolve(CpuController.MOVED)).isEmptyDirectory();
  }

  @Test
  void neverEnablesTheControllerWhileAContainersRootHasProcesses() throws IOException {
    Files.writeString(group("", "1\n").resolve("cgroup.type"), "domain\n");

    assertThatThrownBy(() -> CpuController.enableInHome(top))
        .hasMessage("cannot move all processes out of the control group " + top);
    assertThat(top.resolve(CpuController.MOVED).resolve("cgroup.procs")).hasContent("1");
    assertThat(top.resolve("cgroup.subtree_control")).content().isBlank();
  }

  @Test
  void hasNothingToUndoWhereTheControllerIsEnabled() throws IOException {
    Files.writeString(group("", "2\n").resolve("cgroup.subtree_control"), "cpu memory\n");

    CpuController.enableInHome(top);

    assertThat(top.resolve(CpuController.MOVED)).doesNotExist();
  }

  @Test
  void refusesAThreadedGroup() throws IOException {
    Files.writeString(group("", "1\n").resolve("cgroup.type"), "domain threaded\n");

    assertThatThrownBy(() -> CpuController.home(new Place(top, top, true)))
        .hasMessage("the control group " + top + " is threaded");
  }
}
