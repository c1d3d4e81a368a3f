package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class WriteClassifierTest {
  private final KeySet leases = Sets.of("/registry/leases", 100, 0, 600, 0, 870);
  private final KeySet pods = Sets.of("/registry/pods", 50, 30, 120, 30, 10_000);
  private final KeySet users = Sets.of("/users/*", 2000, 0, 1200, 0, 100);
  private final List<KeySet> all = List.of(leases, pods, users);

  @Test
  void infersTransactionsWhenThereAreNoPuts() {
    assertThat(WriteClassifier.of(all, 0).values()).containsOnly(WriteMix.TXN);
  }

  @Test
  void infersPutsWhenThePutCountMatchesAllWrites() {
    assertThat(WriteClassifier.of(all, 1945).values()).containsOnly(WriteMix.PUT);
  }

  @Test
  void findsTheKeysWhoseWritesAddUpToThePuts() {
    assertThat(WriteClassifier.of(all, 1203))
        .containsEntry(users, WriteMix.PUT)
        .containsEntry(leases, WriteMix.TXN)
        .containsEntry(pods, WriteMix.TXN);
    assertThat(WriteClassifier.of(all, 1230))
        .containsEntry(users, WriteMix.PUT)
        .containsEntry(leases, WriteMix.TXN)
        .containsEntry(pods, new WriteMix(1, false));
  }

  /** Counters run ahead when a member is slow to serve its metrics. */
  @Test
  void toleratesSlightlyHigherCounters() {
    assertThat(WriteClassifier.of(List.of(leases, users), 1270))
        .containsEntry(users, WriteMix.PUT)
        .containsEntry(leases, WriteMix.TXN);
  }

  @Test
  void apportionsPutsThatMatchNoSets() {
    assertThat(WriteClassifier.of(List.of(pods), 60).get(pods).txnShare())
        .as("30 of the 60 puts created pods, so 30 of 120 updates were puts")
        .isCloseTo(0.75, Offset.offset(1e-9));
  }

  @Test
  void classifiesASingleWrite() {
    List<KeySet> one = List.of(Sets.of("/a/b", 1, 0, 1, 0, 10));

    assertThat(WriteClassifier.of(one, 1).values()).containsOnly(WriteMix.PUT);
    assertThat(WriteClassifier.of(one, 0).values()).containsOnly(WriteMix.TXN);
  }

  @Test
  void returnsNothingWithoutWrites() {
    assertThat(WriteClassifier.of(List.of(), 0)).isEmpty();
  }
}
