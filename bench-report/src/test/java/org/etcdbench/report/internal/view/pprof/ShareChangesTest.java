package org.etcdbench.report.internal.view.pprof;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.report.internal.view.pprof.ShareChanges.Pair;
import org.etcdbench.report.internal.view.pprof.Shares.Stack;
import org.junit.jupiter.api.Test;

class ShareChangesTest {

  @Test
  void aHotSpotIsListedWithoutItsCallersOrTheFunctionsThatItDisplaced() {
    Shares before = shares(stack(500, "serve"), stack(450, "apply"), stack(50, "apply", "log"));
    Shares after = shares(stack(500, "serve"), stack(450, "apply"), stack(900, "apply", "log"));

    assertThat(ShareChanges.find(List.of(new Pair(before, after)))).containsExactly("log");
    assertThat(ShareChanges.find(List.of(new Pair(after, before)))).containsExactly("log");
  }

  @Test
  void independentHotSpotsAreAllListed() {
    Shares before = shares(stack(1000, "serve"), stack(1000, "apply"), stack(20, "gc"));
    Shares after =
        shares(stack(1000, "serve"), stack(1000, "apply"), stack(300, "gc"), stack(150, "log"));

    assertThat(ShareChanges.find(List.of(new Pair(before, after))))
        .containsExactlyInAnyOrder("gc", "log");
  }

  @Test
  void aLargeDifferenceInFewSamplesIsNotAChange() {
    Shares before = shares(stack(19, "serve"), stack(1, "gc"));
    Shares after = shares(stack(14, "serve"), stack(6, "gc"));

    assertThat(ShareChanges.find(List.of(new Pair(before, after)))).isEmpty();
  }

  @Test
  void manySamplesDoNotTurnTheVariationBetweenStartsIntoAChange() {
    Shares before = shares(stack(80_000, "serve"), stack(20_000, "gc"));
    Shares after = shares(stack(77_000, "serve"), stack(23_000, "gc"));

    assertThat(ShareChanges.find(List.of(new Pair(before, after)))).isEmpty();
  }

  @Test
  void aTestThatYieldsMoreSamplesIsNotAChange() {
    Pair writes = new Pair(shares(stack(1000, "put")), shares(stack(5000, "put")));
    Pair reads = new Pair(shares(stack(1000, "range")), shares(stack(1000, "range")));

    assertThat(ShareChanges.find(List.of(writes, reads))).isEmpty();
  }

  @Test
  void samplingNoiseAloneRarelyListsAFunction() {
    Random random = new Random(1);

    assertThat(IntStream.range(0, 200))
        .map(trial -> ShareChanges.find(List.of(new Pair(sampled(random), sampled(random)))))
        .filteredOn(found -> !found.isEmpty())
        .hasSizeLessThanOrEqualTo(2);
  }

  private static Shares sampled(Random random) {
    List<Stack> stacks = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      stacks.add(stack(1, "caller" + random.nextInt(5), "callee" + random.nextInt(50)));
    }
    return Shares.of(stacks);
  }

  private static Shares shares(Stack... stacks) {
    return Shares.of(List.of(stacks));
  }

  private static Stack stack(double samples, String... functions) {
    return new Stack(Set.of(functions), samples);
  }
}
