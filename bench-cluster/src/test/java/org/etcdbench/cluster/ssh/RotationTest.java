package org.etcdbench.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.HostSetup;
import org.junit.jupiter.api.Test;

class RotationTest {
  private static List<Integer> hosts(int count) {
    return IntStream.rangeClosed(1, count).boxed().toList();
  }

  @Test
  void visitsAllSevenHostsWithThreeMembersInThreeRepetitions() {
    Rotation rotation = new Rotation(HostSetup.Order.ROTATE, 3);

    assertThat(
            IntStream.rangeClosed(1, 3).mapToObj(run -> rotation.of(hosts(7), run).subList(0, 3)))
        .containsExactly(List.of(1, 2, 3), List.of(4, 5, 6), List.of(7, 1, 2));
  }

  @Test
  void usesEveryHostEquallyOftenAtEverySizeInAsManyRepetitionsAsThereAreHosts() {
    for (int count = 1; count <= 9; count++) {
      for (int smallest = 1; smallest <= count; smallest++) {
        for (int size = smallest; size <= count; size++) {
          List<Integer> used = new ArrayList<>();
          for (int run = 1; run <= count; run++) {
            used.addAll(
                new Rotation(HostSetup.Order.ROTATE, smallest)
                    .of(hosts(count), run)
                    .subList(0, size));
          }
          assertThat(hosts(count).stream().map(host -> Collections.frequency(used, host)))
              .as("%d of %d hosts, in steps of %d", size, count, smallest)
              .containsOnly(size);
        }
      }
    }
  }

  @Test
  void keepsAFixedOrder() {
    assertThat(new Rotation(HostSetup.Order.FIXED, 3).of(hosts(7), 2)).isEqualTo(hosts(7));
  }
}
