package org.etcdbench.core.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockWaitersTest {
  private static final int STREAM_LIMIT = 20;

  /** Unless the settings say otherwise, the load ends before its first renewal. */
  private static Optional<String> refusal(String settings, int connection) throws ProfileException {
    String profile =
        "{ members: 1, warmup: { iterations: 0 }, measurement: { iterations: 1, time: 5s }, scenarios: [{ operation: "
            + settings
            + " }] }";
    return LockWaiters.refusal(
        Profiles.parse("locks.yaml", profile, List.of(), MemberNames.ours()).scenarios().get(0),
        connection,
        STREAM_LIMIT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lock, load: 1/21",
        "lock, load: 1/21, driver: jetcd",
        "lock, load: 2/41",
        "lock, load: 1/22, key-space: 2",
        "lock, load: 1/20, ttl: 5s",
        "election, load: 1/21",
        "stm, load: 1/21, stm-locker: client",
        "stm, load: 1/21, stm-locker: rpc",
        "takeover, load: 1/20, driver: jetcd"
      })
  void refusesALoadWhoseWaitersTakeEveryStream(String settings) throws ProfileException {
    assertThat(refusal(settings, 0)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lock, load: 1/20",
        "lock, load: 2/40",
        "lock, load: 1/19, ttl: 5s",
        "lock, load: 1/20, ttl: 5s, driver: jetcd",
        "lock, load: 1/60, key-space: 1000",
        "lock, conns: 1, rate: 5",
        "stm, load: 1/20, stm-locker: client, measurement: { time: 5m }",
        "stm, load: 1/300, stm-locker: client, measurement: { total: 20 }",
        "stm, load: 1/300",
        "takeover, load: 1/19, driver: jetcd",
        "takeover, load: 1/30",
        "keep-alive, load: 1/300",
        "put, load: 1/300"
      })
  void acceptsALoadThatLeavesAStream(String settings) throws ProfileException {
    assertThat(refusal(settings, 0)).isEmpty();
  }

  @Test
  void acceptsALaterConnectionThatHasOneClientLess() throws ProfileException {
    assertThat(refusal("lock, load: 2/41", 1)).isEmpty();
  }

  @Test
  void advisesConnectionsThatLeaveAStreamForRenewals() throws ProfileException {
    assertThat(refusal("lock, load: 1/60, ttl: 5s", 0).orElseThrow())
        .contains("at most 20 concurrent streams", "59 clients", "at least 4 connections");
    assertThat(refusal("lock, load: 4/60, ttl: 5s", 0)).isEmpty();
  }
}
