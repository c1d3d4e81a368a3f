package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseRoomTest {
  private static final long GIB = 1L << 30;
  private static final List<Criterion> TARGET = List.of(Criterion.of(Slo.parse("p99<200ms")));
  private static final Duration CONFIRMATION = Duration.ofMinutes(5);

  /** Both files have reached 7 GiB, but most of their pages are free again. */
  private static final DatabaseRoom ROOM =
      DatabaseRoom.of(List.of(member(GIB / 100), member(GIB / 2)));

  private static MemberStatus member(long inUseBytes) {
    return new MemberStatus(
        "m", "", "1", "3.5.16", false, false, 1, 1, 1, 7 * GIB, inUseBytes, List.of(), 1L, 8 * GIB);
  }

  private static Scenario test(String keys) throws ProfileException {
    return Profiles.parse(
            "p", "scenarios: [{ rate: 10, " + keys + " }]", List.of(), MemberNames.ours())
        .scenarios()
        .get(0);
  }

  private static Optional<Duration> fitted(String keys, double perSec) throws ProfileException {
    Proposal trial = new Proposal(perSec, CONFIRMATION, CONFIRMATION, TrialReason.CONFIRM);
    return ROOM.fit(trial, test(keys), TARGET).map(Proposal::longest);
  }

  @Test
  void theRoomIsThatOfTheFullestMemberWithItsFreePages() {
    assertThat(ROOM.freeBytes() / GIB).isCloseTo(7.1, within(0.001));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operation: put",
        "operation: range, value-size: 16KiB",
        "operation: put, value-size: 16KiB, compact-interval: 10s"
      })
  void aTrialThatFitsKeepsItsLength(String keys) throws ProfileException {
    assertThat(fitted(keys, 3000)).contains(CONFIRMATION);
  }

  @Test
  void aConfirmationOfLargeValuesIsShortenedToLeaveAMargin() throws ProfileException {
    long seconds = fitted("operation: put, value-size: 16KiB", 3000).orElseThrow().toSeconds();

    assertThat(seconds * 3000 * 16_384 / ROOM.freeBytes()).isBetween(0.4, 0.7);
  }

  @Test
  void aRateThatFillsTheRoomWithinTenSecondsDoesNotFit() throws ProfileException {
    assertThat(fitted("operation: put, value-size: 16KiB", 30_000)).isEmpty();
  }
}
