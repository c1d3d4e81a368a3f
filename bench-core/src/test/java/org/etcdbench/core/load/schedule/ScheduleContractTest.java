package org.etcdbench.core.load.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.testing.Allocations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of every schedule, for all arrival patterns and rates. */
class ScheduleContractTest {
  private static final long SEED = 20_240_229;
  private static final int FIRST = 2_000;

  static Stream<Arguments> shapes() {
    return Stream.of(Arrival.values())
        .flatMap(arrival -> Loads.RATES.stream().map(rate -> Arguments.of(arrival, rate)));
  }

  private static long end(IndexedSchedule schedule) {
    return schedule.size().orElse(Schedule.MAX_REQUESTS);
  }

  /** The first indexes, and some around far powers of two where blocks of arrivals meet. */
  private static LongStream indexes(IndexedSchedule schedule) {
    LongStream far =
        LongStream.of(16, 20, 30, 40, 49)
            .map(power -> 1L << power)
            .flatMap(index -> LongStream.range(index - 20, index + 20));
    long end = end(schedule);
    return LongStream.concat(LongStream.range(0, FIRST), far).filter(index -> index < end);
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void isMonotonic(Arrival arrival, Rate rate) {
    IndexedSchedule schedule = Loads.schedule(rate, arrival, SEED);
    long[] instants = indexes(schedule).map(schedule::intendedNs).toArray();

    assertThat(instants).isSorted().isNotEmpty();
    assertThat(instants[0]).isNotNegative();
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void theCursorMatchesIndexedAccess(Arrival arrival, Rate rate) {
    IndexedSchedule schedule = Loads.schedule(rate, arrival, SEED);
    Cursor cursor = schedule.cursor();

    long count = Math.min(FIRST, end(schedule));
    for (long index = 0; index < count; index++) {
      assertThat(cursor.hasNext()).isTrue();
      assertThat(cursor.peekNs()).as("index %d", index).isEqualTo(schedule.intendedNs(index));
      cursor.advance();
    }
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void isTheSameForTheSameSeed(Arrival arrival, Rate rate) {
    IndexedSchedule one = Loads.schedule(rate, arrival, SEED);
    IndexedSchedule same = Loads.schedule(rate, arrival, SEED);

    assertThat(same.size()).isEqualTo(one.size());
    indexes(one)
        .forEach(index -> assertThat(same.intendedNs(index)).isEqualTo(one.intendedNs(index)));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void isStripedOverGenerators(Arrival arrival, Rate rate) {
    IndexedSchedule whole = Loads.schedule(rate, arrival, SEED);
    int n = 7;
    List<Cursor> cursors = cursors(whole, n);

    long count = Math.min(FIRST, end(whole));
    for (long index = 0; index < count; index++) {
      IndexedSchedule share = whole.share((int) (index % n), n);
      Cursor cursor = cursors.get((int) (index % n));
      assertThat(share.intendedNs(index / n)).isEqualTo(whole.intendedNs(index));
      assertThat(cursor.peekNs()).isEqualTo(whole.intendedNs(index));
      cursor.advance();
    }
  }

  private static List<Cursor> cursors(IndexedSchedule whole, int n) {
    return LongStream.range(0, n).mapToObj(i -> whole.share((int) i, n).cursor()).toList();
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void losesNoRequestToTheStripes(Arrival arrival, Rate rate) {
    IndexedSchedule whole = Loads.schedule(rate, arrival, SEED);
    long ns = whole.intendedNs(Math.min(FIRST, end(whole)) - 1);
    long due = 0;
    long size = 0;
    for (int i = 0; i < 3; i++) {
      IndexedSchedule share = whole.share(i, 3);
      due += share.dueBefore(ns);
      size += end(share);
    }

    assertThat(due).isEqualTo(whole.dueBefore(ns));
    assertThat(size).isEqualTo(end(whole));
  }

  @Test
  void aShareCanBeSubdivided() {
    IndexedSchedule whole = Loads.poisson(1000, SEED);
    IndexedSchedule part = whole.share(1, 3).share(2, 4);

    assertThat(part.intendedNs(5)).isEqualTo(whole.intendedNs(1 + 3 * (2 + 4 * 5)));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void endsWithItsPhases(Arrival arrival, Rate rate) {
    IndexedSchedule schedule = Loads.schedule(rate, arrival, SEED);
    if (rate instanceof Rate.Phases phases) {
      long size = schedule.size().orElseThrow();
      Cursor cursor = schedule.cursor();
      for (long index = 0; index < size; index++) {
        cursor.advance();
      }

      assertThat(cursor.hasNext()).isFalse();
      assertThatThrownBy(cursor::peekNs).isInstanceOf(NoSuchElementException.class);
      assertThatThrownBy(cursor::advance).isInstanceOf(NoSuchElementException.class);
      assertThat(schedule.dueBefore(phases.length().toNanos())).isEqualTo(size);
      assertThat(schedule.dueBefore(Long.MAX_VALUE)).isEqualTo(size);
    } else {
      assertThat(schedule.size()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void rejectsOutOfRangeAccess(Arrival arrival, Rate rate) {
    IndexedSchedule schedule = Loads.schedule(rate, arrival, SEED);

    assertThatThrownBy(() -> schedule.intendedNs(end(schedule)))
        .isInstanceOf(NoSuchElementException.class);
    assertThatThrownBy(() -> schedule.share(3, 3))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("generator must be 0..2, got: 3");
    assertThatThrownBy(() -> schedule.share(0, 0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("generators must be 1..1000000, got: 0");
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void walksWithoutAllocating(Arrival arrival, Rate rate) {
    IndexedSchedule schedule = Loads.schedule(rate, arrival, SEED);
    Cursor cursor = schedule.cursor();
    long steps = Math.min(50_000, end(schedule));
    Runnable walk =
        () -> {
          for (long i = 0; i < steps && cursor.hasNext(); i++) {
            cursor.advance();
          }
        };
    Allocations.bytesOf(() -> {});

    assertThat(Allocations.bytesOf(walk)).isLessThan(Math.max(steps / 10, 1_000));
  }

  @Test
  void poissonArrivalsDependOnTheSeed() {
    SplittableRandom seeds = new SplittableRandom(3);
    assertThat(LongStream.range(0, 100).map(i -> Loads.poisson(1, seeds.nextLong()).intendedNs(9)))
        .doesNotHaveDuplicates();
    assertThat(Loads.poisson(1, 0).intendedNs(9)).isNotEqualTo(Loads.poisson(1, 1).intendedNs(9));
  }
}
