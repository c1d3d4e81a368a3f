package org.etcdbench.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.junit.jupiter.api.Test;

class SyncTimesTest {
  private final List<ClusterException> failures = new ArrayList<>();

  /** Each host returns its times in order, and then fails. */
  private Collection<Double> measure(List<List<Double>> timesMs) throws InterruptedException {
    List<Iterator<Double>> hosts = timesMs.stream().map(List::iterator).toList();
    return SyncTimes.measureMs(
            hosts,
            host -> {
              if (!host.hasNext()) {
                throw new ClusterException("lost");
              }
              return host.next();
            },
            failures::add)
        .values();
  }

  @Test
  void clearsADiskThatStalledButNotOneThatStaysSlow() throws InterruptedException {
    assertThat(
            measure(List.of(List.of(9.5, 5.3, 1.5), List.of(1.4), List.of(13.0, 12.0, 14.0, 12.5))))
        .containsExactly(1.5, 1.4, 12.0);
    assertThat(failures).isEmpty();
  }

  @Test
  void reportsAHostThatFailsDuringTheConfirmationOnce() throws InterruptedException {
    assertThat(measure(List.of(List.of(9.5), List.of(1.4)))).containsExactly(1.4);
    assertThat(failures).hasSize(1);
  }
}
