package org.etcdbench.core.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class WriteWaysTest {
  private final KeySet leases = Sets.of("/registry/leases", 100, 0, 600, 0, 870);
  private final KeySet pods = Sets.of("/registry/pods", 50, 30, 120, 30, 10_000);
  private final KeySet users = Sets.of("/users/*", 2000, 0, 1200, 0, 100);
  private final List<KeySet> all = List.of(leases, pods, users);

  @Test
  void takesAllForTransactionsWhereNobodyPuts() {
    assertThat(WriteWays.of(all, 0).values()).containsOnly(Writers.TXN);
  }

  @Test
  void takesAllForPutsWhereMembersCountAsManyPutsAsKeysWereWritten() {
    assertThat(WriteWays.of(all, 1945).values()).containsOnly(Writers.PUT);
  }

  @Test
  void findsTheKeysWhoseWritesAddUpToThePuts() {
    assertThat(WriteWays.of(all, 1203))
        .containsEntry(users, Writers.PUT)
        .containsEntry(leases, Writers.TXN)
        .containsEntry(pods, Writers.TXN);
    assertThat(WriteWays.of(all, 1230))
        .containsEntry(users, Writers.PUT)
        .containsEntry(leases, Writers.TXN)
        .containsEntry(pods, new Writers(1, false));
  }

  /** Counters run ahead when a member is slow to serve its metrics. */
  @Test
  void findsThemWhereCountersSawSomeMore() {
    assertThat(WriteWays.of(List.of(leases, users), 1270))
        .containsEntry(users, Writers.PUT)
        .containsEntry(leases, Writers.TXN);
  }

  @Test
  void sharesOutThePutsThatAddUpToNoKeys() {
    assertThat(WriteWays.of(List.of(pods), 60).get(pods).txnShare())
        .as("30 of the 60 puts created pods, so 30 of 120 updates were puts")
        .isCloseTo(0.75, Offset.offset(1e-9));
  }

  @Test
  void takesASingleWriteForWhatItWas() {
    List<KeySet> one = List.of(Sets.of("/a/b", 1, 0, 1, 0, 10));

    assertThat(WriteWays.of(one, 1).values()).containsOnly(Writers.PUT);
    assertThat(WriteWays.of(one, 0).values()).containsOnly(Writers.TXN);
  }

  @Test
  void hasNothingToSayOfNoWrites() {
    assertThat(WriteWays.of(List.of(), 0)).isEmpty();
  }
}
