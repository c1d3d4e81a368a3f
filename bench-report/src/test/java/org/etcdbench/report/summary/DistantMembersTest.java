package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CommandSamples.on;
import static org.etcdbench.report.summary.CommandSamples.profile;

import java.util.List;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.ClusterKind.Site;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DistantMembersTest {
  private static final long WINDOW_NS = 2_000_000_000L;
  private static final int DUE = 400;

  @Test
  void theTitleStatesTheDelay() {
    BenchResult result =
        on(
            new ClusterKind(Site.LOCAL, false, false, null),
            profile("zones"),
            new PeerDelayResult(100, 0, 100.1, 1));

    assertThat(Summary.of(result).title())
        .isEqualTo("etcd 3.6.4, 3 members, peer delay 100ms, simulated");
  }

  @Test
  void requestsStillInFlightAfterTheWindowAreNoBacklog() {
    assertThat(answer(200, 40)).contains("kept up with 200 writes/s");
  }

  @Test
  void moreLateRequestsThanTheirLatencyExplainsAreABacklog() {
    assertThat(answer(5, 40)).contains("did not keep up with 200 writes/s");
  }

  @Test
  void aBriefStallAtTheEndOfAValidTestIsNoBacklog() {
    assertThat(answer(5, 16)).contains("kept up with 200 writes/s");
  }

  @Test
  void theAnswerFollowsTheThroughputIfTheResultSaysHowFarTheLoadFellBehind() {
    assertThat(answer(200, 60, 0L)).contains("kept up with 200 writes/s");
    assertThat(answer(200, 60, 20L)).contains("did not keep up with 200 writes/s");
  }

  /** The answer for two seconds at 200 requests/s, of which {@code late} end after the window. */
  private static String answer(double meanMs, int late) {
    return answer(meanMs, late, null);
  }

  private static String answer(double meanMs, int late, @Nullable Long behind) {
    ResultSamples samples = new ResultSamples();
    Histogram histogram = Latency.newHistogram();
    long ns = (long) (meanMs * 1e6);
    histogram.recordValueWithCount(ns, DUE);
    Latency latency = Latency.of(histogram, ns * DUE, ns, ns);
    IterationResult iteration =
        ResultParts.iteration(
                WINDOW_NS, List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
            .with(
                IterationResult::generator,
                OpenSamples.generator(
                    WINDOW_NS,
                    DUE,
                    new ScheduleResult(DUE, DUE, late, late, 0, 1, behind, null, null)))
            .build();
    return Summary.of(
            samples
                .row(
                    OpenSamples.put(DriverKind.LEAN, 200, Arrival.CONSTANT),
                    List.of(samples.run(1, List.of(iteration))))
                .build())
        .answer();
  }
}
