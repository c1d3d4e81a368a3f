package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that each driver measures a server stall at its full length over real sockets. {@link
 * OpenLoopTest} covers this in simulated time.
 */
@TimingTest
class OpenLoadTruthIT {
  private static final Duration LENGTH = Duration.ofSeconds(3);
  private static final Duration FROM = Duration.ofSeconds(1);
  private static final Duration STALL = Duration.ofSeconds(1);
  private static final int PER_SEC = 500;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"LOOPBACK", "OTHER"})
  void showsAStallToAllRequestsThatWereDueInIt(DriverKind kind) throws Exception {
    StalledServer server = new StalledServer(PER_SEC, LENGTH, FROM, STALL, 10_000);

    StalledServer.Measured measured = server.measure(kind);

    OutcomeResult ok = assertNothingIsLost(measured);
    assertThat(ok.response().percentileNs(99)).isBetween(p99(server, 0.9), p99(server, 1.1));
    assertThat(ok.service().percentileNs(99)).isBetween(p99(server, 0.9), p99(server, 1.1));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"LOOPBACK", "OTHER"})
  void includesAStallInTheLatencyOfQueuedRequests(DriverKind kind) throws Exception {
    StalledServer server = new StalledServer(PER_SEC, LENGTH, FROM, STALL, 8);

    StalledServer.Measured measured = server.measure(kind);

    OutcomeResult ok = assertNothingIsLost(measured);
    assertThat(ok.response().percentileNs(99)).isBetween(p99(server, 0.9), p99(server, 1.1));
    // Service time, which most tools report, shows the stall only for requests in flight.
    assertThat(ok.service().percentileNs(99)).isLessThan(p99(server, 0.5));
    assertThat(measured.result().generator().openSchedule().orElseThrow().waited())
        .isGreaterThan(PER_SEC / 2);
  }

  private static double p99(StalledServer server, double factor) {
    return server.trueResponse(0.99).toNanos() * factor;
  }

  private static OutcomeResult assertNothingIsLost(StalledServer.Measured measured) {
    LoopResult result = measured.result();
    assertThat(result.stopped()).isEmpty();
    assertThat(result.unanswered()).isZero();
    assertThat(result.recording().outcomes())
        .extracting(OutcomeResult::outcome)
        .containsExactly(Outcome.OK);
    OutcomeResult ok = result.recording().outcomes().get(0);
    assertThat(ok.count()).isEqualTo(PER_SEC * LENGTH.toSeconds());
    assertThat(ok.count()).isEqualTo(measured.truth().requests());
    // No request can be faster than the server's fastest response.
    Latency service = ok.service();
    assertThat(service.minNs()).isGreaterThanOrEqualTo(measured.truth().held().getMinValue());
    return ok;
  }
}
