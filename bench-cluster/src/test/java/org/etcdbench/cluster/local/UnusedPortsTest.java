package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterators;
import java.io.IOException;
import java.net.BindException;
import org.junit.jupiter.api.Test;

class UnusedPortsTest {
  private static Ports offering(Integer... ports) {
    return new UnusedPorts(Iterators.cycle(ports)::next);
  }

  @Test
  void skipsPortsThatAnotherClusterAlreadyGot() throws IOException {
    Ports ports = offering(1, 1, 2, 2, 3, 1, 4);

    assertThat(ports.pick(2)).containsExactly(1, 2);
    assertThat(ports.pick(2)).containsExactly(3, 4);
  }

  @Test
  void reusesTheOldestPortsWhenTheRangeIsExhausted() throws IOException {
    Ports ports = offering(1, 2, 3, 4);

    assertThat(ports.pick(4)).containsExactly(1, 2, 3, 4);
    assertThat(ports.pick(2)).containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void failsIfTheRangeIsTooSmallForOneCluster() {
    assertThatThrownBy(() -> offering(1, 2).pick(3)).isInstanceOf(BindException.class);
  }
}
