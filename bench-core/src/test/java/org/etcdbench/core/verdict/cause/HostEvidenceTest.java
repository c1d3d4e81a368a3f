package org.etcdbench.core.verdict.cause;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HostEvidenceTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final HostUse IDLE = use(20, 1e5, null, new HostUse.Queues(100, 0, 0, 0), 0.1);
  private static final HostUse.Queues BACKLOG = new HostUse.Queues(500_000, 0, 0, 100);

  private final ResultSamples samples = new ResultSamples();

  private static HostUse use(
      double cpuPct,
      double sentBytesPerSec,
      @Nullable Double speed,
      HostUse.Queues queues,
      double roundTripMs) {
    return new HostUse(
        cpuPct, 0, null, new HostUse.Network(sentBytesPerSec, 0, speed), queues, roundTripMs);
  }

  /** Member m1 leads, and has all connections unless others are named. Writes take 40 ms. */
  private RunResult run(
      ObservationsBuilder metrics, List<String> pinned, int firstHost, HostUse... uses) {
    RunResult run = samples.run(PUT, 1, 40, 0);
    return RecordBuilder.copyOf(run)
        .with(RunResult::run, 1)
        .with(RunResult::pinned, pinned)
        .with(RunResult::observed, metrics.observations())
        .with(RunResult::findings, List.of())
        .build()
        .at(
            IntStream.range(0, uses.length)
                .mapToObj(i -> new MemberHost("m" + (i + 1), "h" + (firstHost + i), uses[i], null))
                .toList());
  }

  private Cause cause(HostUse... uses) {
    return cause(run(ObservationsBuilder.members(3), List.of("m1=1"), 1, uses));
  }

  private static Cause cause(RunResult... runs) {
    return Causes.of(ResultParts.row(PUT, List.of(runs), new Verdict(List.of()))).orElseThrow();
  }

  @Test
  void blamesNothingOnIdleHosts() {
    assertThat(cause(IDLE, IDLE, IDLE).kind()).isEqualTo(Cause.Kind.NONE);
  }

  @Test
  void namesTheLeadersLinkWhenItRunsAtItsSpeed() {
    Cause cause = cause(use(20, 117.5e6, 125e6, new HostUse.Queues(0, 0, 0, 0), 0.1), IDLE, IDLE);

    assertThat(cause.kind()).isEqualTo(Cause.Kind.LEADER_LINK);
    assertThat(cause.text())
        .isEqualTo(
            "limited by the leader's network link: h1 sent 940 Mbit/s, 94% of the link's speed; the leader sends every write to each of its 2 followers");
  }

  @Test
  void namesTheLeadersLinkByItsQueuesWhenItsSpeedIsUnknown() {
    assertThat(cause(use(20, 10e6, null, BACKLOG, 0.1), IDLE, IDLE).text())
        .startsWith(
            "limited by the leader's network link: h1 sent 80 Mbit/s, and data waited 50.0 ms");
  }

  @Test
  void doesNotBlameTheLinkForDistanceOrForFollowersThatDoNotRead() {
    HostUse notReading = use(20, 1e5, null, new HostUse.Queues(0, 0, 200_000, 0), 0.1);

    assertThat(cause(use(20, 10e6, null, BACKLOG, 45), IDLE, IDLE).kind())
        .isEqualTo(Cause.Kind.NONE);
    assertThat(cause(use(20, 10e6, null, BACKLOG, 0.1), notReading, IDLE).kind())
        .isEqualTo(Cause.Kind.NONE);
  }

  @Test
  void namesTheLinkToClientsWhenResponsesWait() {
    assertThat(
            cause(IDLE, use(20, 10e6, null, new HostUse.Queues(0, 300_000, 0, 0), 0.1), IDLE)
                .text())
        .startsWith("limited by the network between members and clients: h2 sent 80 Mbit/s");
  }

  @Test
  void namesTheHostWhoseCpusAreBusy() {
    HostUse busy = use(97, 1e5, null, new HostUse.Queues(0, 0, 0, 0), 0.1);

    assertThat(cause(busy, IDLE, IDLE).text())
        .isEqualTo("CPU-bound: CPU usage of the leader's host (h1) was 97%");
    assertThat(cause(IDLE, IDLE, busy).text()).isEqualTo("CPU-bound: CPU usage of h3 was 97%");
  }

  @Test
  void namesASlowDiskThatServesClientsInOnlySomeRuns() {
    List<String> all = List.of("m1=1", "m2=1", "m3=1");

    Cause cause =
        cause(
            run(ObservationsBuilder.members(3), all, 1, IDLE, IDLE, IDLE),
            run(ObservationsBuilder.members(3).syncs(2, 300, 30), all, 4, IDLE, IDLE, IDLE));

    assertThat(cause.label(cause.kind())).isEqualTo("disk of h5");
    assertThat(cause.text())
        .startsWith(
            "limited by a slow disk in 1 of 2 runs: h5 takes 30 ms to sync, against 1.0 ms");
  }

  @Test
  void doesNotBlameASlowFollowerThatNoWriteWaitsFor() {
    assertThat(
            cause(
                    run(
                        ObservationsBuilder.members(3).syncs(2, 300, 30),
                        List.of("m1=1"),
                        1,
                        IDLE,
                        IDLE,
                        IDLE))
                .kind())
        .isEqualTo(Cause.Kind.NONE);
  }
}
