package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

class PredictionTest {
  private static final Result REFERENCE =
      EtcdBench.load(Path.of("..", "results", "reference", "20270105T195943Z-cluster-size"));

  @Test
  void predictsEachTestOfWritesToTheLeaderAtEachSize() {
    List<Prediction> predictions = REFERENCE.predict(ScaleOut.to(5, 7).sync(Duration.ofMillis(28)));

    assertThat(predictions).extracting(Prediction::members).containsExactly(5, 7, 5, 7);
    assertThat(predictions.get(0).meanLatencyMs().orElseThrow().value()).isLessThan(4);
    assertThat(predictions.get(1).meanLatencyMs().orElseThrow().value()).isBetween(28.0, 34.0);
  }

  @Test
  void refusesATargetForOptionsBeforeItMeasures() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> EtcdBench.local(3).options("p50<5ms"))
        .withMessageContaining("p50<5ms");
  }

  @Test
  @QuickSystemTest
  void judgesTargetsByTheWholeInterval() {
    Prediction slow = REFERENCE.predict(ScaleOut.to(7).sync(Duration.ofMillis(28))).get(0);

    assertThat(slow.toleratedFailures()).isEqualTo(3);
    assertThat(slow.p99LatencyMs().orElseThrow().value()).isBetween(29.0, 45.0);
    assertThat(slow.meets("p99<500ms")).isTrue();
    // the leader's own clients would meet these
    assertThat(slow.meets("p99<60ms")).isFalse();
    assertThat(slow.meets("mean<40ms")).isFalse();
    assertThat(slow.clients().orElseThrow().slowMembers()).hasSize(4);
    assertThatThrownBy(() -> slow.meets("mean<65ms")).isInstanceOf(InconclusiveException.class);
    assertThat(slow.measuredIn(REFERENCE)).isPresent();
  }

  @Test
  @QuickSystemTest
  void derivesTheSizeFromTheMembersThatLeave() {
    assertThat(REFERENCE.predict(ScaleOut.change().remove("m6", "m7")))
        .extracting(Prediction::members)
        .containsOnly(5);
  }

  @Test
  @QuickSystemTest
  void describesWhatItPredictsFrom() {
    Prediction light = REFERENCE.predict(ScaleOut.to(5)).get(0);
    Prediction.Estimate mean = light.meanLatencyMs().orElseThrow();

    assertThat(light.from().name()).isEqualTo("put");
    assertThat(mean.value()).isStrictlyBetween(mean.low(), mean.high());
    assertThat(light.withheld()).isEmpty();
    assertThat(light.newMembers()).isEmpty();
    assertThat(light.remarks()).isNotEmpty();
  }

  @Test
  @QuickSystemTest
  void aPredictionHasOnlyTheRemarksOfItsSize() {
    List<Prediction> both = REFERENCE.predict(ScaleOut.to(4, 7).sync(Duration.ofMillis(28)));

    assertThat(both.get(0).remarks()).isEqualTo(remarksAlone(4));
    assertThat(both.get(1).remarks()).isEqualTo(remarksAlone(7)).isNotEqualTo(remarksAlone(4));
  }

  private List<String> remarksAlone(int members) {
    return REFERENCE.predict(ScaleOut.to(members).sync(Duration.ofMillis(28))).get(0).remarks();
  }

  @Test
  @QuickSystemTest
  void aQuorumOfDistantMembersAddsItsRoundTrip() {
    ScaleOut distant = ScaleOut.to(7).roundTrip(Duration.ofMillis(20));

    assertThat(REFERENCE.predict(distant).get(0).meanLatencyMs().orElseThrow().value())
        .isBetween(20.0, 24.0);
  }

  @Test
  @QuickSystemTest
  void replacingAMinorityWithSlowMembersKeepsWritesFast() {
    Prediction replaced =
        REFERENCE.predict(ScaleOut.change().replace("m7").sync(Duration.ofMillis(28))).get(0);

    assertThat(replaced.members()).isEqualTo(7);
    assertThat(replaced.meanLatencyMs().orElseThrow().value()).isLessThan(10);
  }

  @Test
  @QuickSystemTest
  void withholdsAPredictionIfTheStatedLinkOrCpusContradictTheMeasurement() {
    ScaleOut five = ScaleOut.to(5);

    assertThat(saturated(five.linkBitsPerSec(1e9)).throughputPerSec()).isPresent();
    // the measured 800 writes/s need 4 Mbit/s, and were limited by a quota of 0.12 CPU
    assertThat(saturated(five.linkBitsPerSec(1e6)).withheld()).isPresent();
    assertThat(saturated(five.cpus(4)).withheld()).isPresent();
  }

  private Prediction saturated(ScaleOut change) {
    return REFERENCE.predict(change).get(1);
  }

  @Test
  void refusesAnUnknownMember() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> REFERENCE.predict(ScaleOut.change().leader("m8")));
  }
}
