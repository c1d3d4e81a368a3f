package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientForecastTest {
  private static final Load ONE = new ClosedLoad(1, 1);
  private static final BenchResult THREE = new WriteSamples().row(ONE, 2, 1, 1, 1).build();
  private static final Forecast SLOW_MINORITY = predict(THREE, List.of(28.0), List.of());

  private static Forecast predict(BenchResult from, List<Double> syncMs, List<Double> roundTripMs) {
    return Forecaster.predict(
        from,
        MembershipPlan.of(List.of(5), NewMembers.of(syncMs, roundTripMs, OptionalDouble.empty())));
  }

  private static Forecast.Size size(Forecast forecast) {
    return forecast.tests().get(0).sizes().get(0);
  }

  private static Forecast.Clients clients(Forecast forecast) {
    return size(forecast).clients().orElseThrow();
  }

  private static double ms(Forecast.Figure figure) {
    return figure.predictedMs().value();
  }

  @Test
  void aSlowMinorityDelaysItsOwnClientsButNotThoseOfTheLeader() {
    Forecast.Clients clients = clients(SLOW_MINORITY);

    assertThat(size(SLOW_MINORITY).latencyMs().orElseThrow().value()).isLessThan(2.5);
    assertThat(clients.slowMembers()).containsExactly("new-1", "new-2");
    // the samples are of etcd 3.6, whose followers need at most 2.5 syncs and a commit
    assertThat(ms(clients.slowestWrites())).isBetween(2 * 28.0, 3 * 28.0);
    assertThat(ms(clients.writes()))
        .isCloseTo((3 * 2 + 2 * ms(clients.slowestWrites())) / 5, withinPercentage(10));
    assertThat(ms(clients.slowestReads())).isBetween(28.0, 3 * 28.0);
    assertThat(clients.causes().remedy()).contains("new-1 and new-2");
    assertThat(clients.causes().disksMs())
        .isCloseTo(ms(clients.writes()) - clients.writes().currentMs(), withinPercentage(2));
  }

  @Test
  void aDistantMemberAddsItsRoundTripForItsOwnClients() {
    Forecast.Clients clients = clients(predict(THREE, List.of(), List.of(0.2, 40.0)));

    assertThat(clients.slowMembers()).containsExactly("new-2");
    assertThat(ms(clients.slowestWrites())).isCloseTo(42, withinPercentage(2));
    assertThat(clients.causes().remedy()).contains("new-2").doesNotContain("new-1");
  }

  @Test
  void equalMembersGetNeitherANameNorARemedy() {
    Forecast.Clients clients = clients(predict(THREE, List.of(), List.of()));

    assertThat(clients.slowMembers()).isEmpty();
    assertThat(clients.causes().remedy()).isEmpty();
    assertThat(ms(clients.writes())).isBetween(2.0, 2.5);
  }

  @ParameterizedTest
  @CsvSource({
    "mean<10ms, MISSED",
    "mean<28ms, UNKNOWN",
    "mean<60ms, MET",
    "p99<30ms, MISSED",
    "p99<100ms, UNKNOWN",
    "p99<400ms, MET"
  })
  void aTargetMustBeMetOverAllMembers(String target, Objective.Verdict verdict) {
    assertThat(TargetCheck.verdict(SLOW_MINORITY, List.of(Slo.parse(target)))).isEqualTo(verdict);
  }

  @Test
  void warnsOfSlowMembersEvenIfAMisfitLeavesTheChangeAtTheLeaderOpen() {
    Forecast forecast =
        predict(new WriteSamples().row(ONE, 5, 1, 1, 1).build(), List.of(28.0), List.of());

    assertThat(size(forecast).latencyMs().orElseThrow().contains(5)).isTrue();
    assertThat(clients(forecast).slowMembers()).hasSize(2);
  }

  @Test
  void concurrentClientsGetAWarningInsteadOfFigures() throws IOException {
    BenchResult busy = new WriteSamples().row(new ClosedLoad(10, 10), 2.5, 1, 1, 1).build();
    Forecast forecast = predict(busy, List.of(28.0), List.of());
    StringBuilder text = new StringBuilder();

    new TerminalWriter(400, false)
        .writeSummary(ForecastView.of(new SavedForecast(forecast, List.of())), text);

    assertThat(size(forecast).clients()).isEmpty();
    assertThat(text).contains("writes to the leader", "Every client of a slow member");
  }

  @Test
  void aNewMemberIsNotConfusedWithACurrentOneOfItsName() {
    BenchResult named =
        new WriteSamples().named("m1", "new-1", "new-2").row(ONE, 2, 1, 1, 1).build();

    assertThat(ms(clients(predict(named, List.of(28.0), List.of())).writes()))
        .isEqualTo(ms(clients(SLOW_MINORITY).writes()));
  }

  @Test
  void aSavedPredictionIsReadBackUnchanged() throws IOException {
    SavedPredictions saved =
        SavedPredictions.parse(
            SavedPredictions.parse("[]").with(new SavedForecast(SLOW_MINORITY, List.of())));

    assertThat(clients(saved.leading(THREE).orElseThrow().forecast()))
        .isEqualTo(clients(SLOW_MINORITY));
  }
}
