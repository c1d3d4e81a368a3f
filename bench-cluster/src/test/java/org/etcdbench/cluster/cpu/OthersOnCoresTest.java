package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The member and that of a compared build share CPU 3, on a machine with 3 cores of 2 threads. */
class OthersOnCoresTest {
  @TempDir private Path root;
  private FakeProc machine;

  @BeforeEach
  void startMembers() {
    machine = new FakeProc(root, 6);
    machine.pairThreads();
    machine.allow("self", "0-5");
    for (String member : List.of("10", "11")) {
      machine.allow(member, "3");
      machine.run(member, 3, 45);
    }
  }

  private OthersOnCores afterARun() {
    OthersOnCores probe = OthersOnCores.start(root, Map.of("m1", 10L), () -> List.of(10L, 11L));
    machine.sleep(Duration.ofSeconds(10));
    return probe;
  }

  @Test
  void ignoresProcessesOnOtherCoresAndTheComparedMember() {
    machine.run("20", 0, 100);

    assertThat(afterARun().pctByMember()).containsExactly(Map.entry("m1", 0.0));
  }

  @Test
  void ignoresTheGeneratorOnTheSameCore() {
    machine.run("self", 2, 60);

    assertThat(afterARun().pctByMember()).containsExactly(Map.entry("m1", 0.0));
  }

  @Test
  void countsAProcessOnTheOtherThreadOfTheCore() {
    machine.run("20", 2, 100);

    assertThat(afterARun().pctByMember().get("m1")).isCloseTo(50, within(0.2));
  }

  @Test
  void hasNoFigureIfTheGeneratorHadNoRoomElsewhere() {
    machine.allow("self", "1-3");
    machine.run("20", 1, 100);
    machine.run("self", 2, 60);

    assertThat(afterARun().pctByMember()).isEmpty();
  }

  @Test
  void hasNoFigureForAMemberThatIsNotPinned() {
    machine.allow("10", "0-5");

    assertThat(afterARun().pctByMember()).isEmpty();
  }

  @Test
  void hasNoFigureIfAMemberOnTheCoreHasEnded() throws IOException {
    OthersOnCores probe = afterARun();
    Files.delete(root.resolve("proc/11/stat"));

    assertThat(probe.pctByMember()).isEmpty();
  }
}
