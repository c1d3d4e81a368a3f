package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.scaleout.Advice.Effort;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.Advice.Rank;
import org.etcdbench.report.scaleout.Forecast.Range;
import org.etcdbench.report.summary.Objective;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecommendationTest {
  private static Option option(
      String action, int members, Effort effort, double ms, Stream<String> targets) {
    Optional<Range> meanMs =
        Optional.of(effort == Effort.NONE ? Range.exactly(ms) : new Range(ms, ms / 1.5, ms * 1.5));
    return new Option(
        action,
        members,
        effort,
        meanMs,
        targets.map(text -> new TargetCheck(Slo.parse(text), meanMs, false)).toList(),
        Rank.OTHER);
  }

  private static String ranked(List<Option> options, Rank rank) {
    return new Advice("", new Recommendation(options).ranked())
        .ranked(rank)
        .map(Option::action)
        .orElse("none");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the most failures among the fastest, 30, 5, 12, 4, , disks, three",
    "fewer members if better disks are not enough, 30, 9, 12, 4, , three, none",
    "five if they are about as fast as three, 30, 5, 5.5, 4, , disks, five",
    "nothing if every gain is within the intervals, 5, 4, 4.5, 3.5, , none, none",
    "not an option that is only within the interval of the best, 90, 20, 29, 20, , disks, three",
    "a slower option that meets the target, 30, 5, 12, 4, mean<20ms, disks, five",
    "no change if the target is met now, 30, 5, 12, 4, mean<50ms, now, none",
    "the only option that meets the target, 30, 5, 12, 4, mean<7ms, three, none",
    "nothing if no option meets the target, 30, 5, 12, 4, mean<5ms, none, none"
  })
  void recommends(
      String name,
      double nowMs,
      double disksMs,
      double fiveMs,
      double threeMs,
      @Nullable String target,
      String recommended,
      String withoutHardware) {
    List<Option> options =
        List.of(
            option("now", 7, Effort.NONE, nowMs, Stream.ofNullable(target)),
            option("disks", 7, Effort.HARDWARE, disksMs, Stream.ofNullable(target)),
            option("five", 5, Effort.MEMBERSHIP, fiveMs, Stream.ofNullable(target)),
            option("three", 3, Effort.MEMBERSHIP, threeMs, Stream.ofNullable(target)));

    assertThat(ranked(options, Rank.RECOMMENDED)).as(name).isEqualTo(recommended);
    assertThat(ranked(options, Rank.BEST_WITHOUT_HARDWARE)).as(name).isEqualTo(withoutHardware);
  }

  @Test
  void prefersNoNewHardwareAmongEqualOptions() {
    List<Option> options =
        List.of(
            option("now", 5, Effort.NONE, 30, Stream.empty()),
            option("disk", 5, Effort.HARDWARE, 4, Stream.empty()),
            option("leader", 5, Effort.MEMBERSHIP, 5, Stream.empty()));

    assertThat(ranked(options, Rank.RECOMMENDED)).isEqualTo("leader");
  }

  @Test
  void neverChoosesAnEvenOrTinySizeOrADoubtfulGainOrAMissedTarget() {
    SplittableRandom random = new SplittableRandom(1);
    List<Option> chosen = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      List<String> targets =
          random.nextBoolean() ? List.of() : List.of("mean<" + random.nextInt(1, 40) + "ms");
      List<Option> options = new ArrayList<>();
      for (Effort effort :
          List.of(Effort.NONE, Effort.HARDWARE, Effort.MEMBERSHIP, Effort.MEMBERSHIP)) {
        options.add(
            option("", random.nextInt(1, 10), effort, random.nextDouble(1, 30), targets.stream()));
      }
      double nowMs = options.get(0).meanMs().orElseThrow().value();

      List<Option> ranked = new Recommendation(options).ranked();

      assertThat(ranked).filteredOn(Option::recommended).hasSizeLessThan(2);
      ranked.stream().filter(one -> one.rank() != Rank.OTHER).forEach(chosen::add);
      assertThat(ranked)
          .filteredOn(one -> one.rank() != Rank.OTHER && one.effort() != Effort.NONE)
          .allMatch(one -> one.meanMs().orElseThrow().high() < nowMs);
    }
    assertThat(chosen)
        .hasSizeGreaterThan(500)
        .allMatch(one -> one.members() >= 3 && one.members() % 2 == 1)
        .allMatch(one -> TargetCheck.worst(one.targets().stream()) == Objective.Verdict.MET);
  }
}
