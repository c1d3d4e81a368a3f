package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.run.load.LoadFiles;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.junit.jupiter.api.Test;

class WarmupRoomTest {
  private static final Scenario PUT =
      new ScenarioBuilder().operation(Operation.PUT).load(new ClosedLoad(500, 500)).build();
  private static final List<Scenario> THREE = Collections.nCopies(3, PUT);

  private static WarmupRoom room(long limit) {
    return new WarmupRoom(Optional.of(new OpenFiles(100, limit)), true, false);
  }

  @Test
  void keepsTheLoadsUnderAnAmpleLimit() {
    assertThat(room(20_000).together(THREE)).isEqualTo(THREE);
  }

  @Test
  void fitsBothEndsOfAllLoadsIntoTheFilesOfOne() {
    List<Scenario> fitted = room(1024).together(THREE);

    long files =
        fitted.stream()
            .map(load -> LoadFiles.of(load, false))
            .mapToLong(need -> need.files() + need.connections())
            .sum();
    assertThat(files).isLessThanOrEqualTo(new OpenFiles(100, 1024).free());
    assertThat(fitted).allMatch(load -> load.clients().equals(PUT.clients()));
  }

  @Test
  void takesTurnsIfTheLoadsDoNotFitTogether() {
    assertThat(room(165).fitsTogether(THREE)).isFalse();
    assertThat(room(165).alone(PUT).load().conns()).isEqualTo(1);
  }
}
