package org.etcdbench.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.result.HostUse;
import org.junit.jupiter.api.Test;

class HostUsageTest {
  private static final HostUsage USAGE =
      new HostUsage(Map.of("eth0", 125e6), Set.of(23_791), 2, 0.1);

  private static HostSample sample(String text) {
    return HostSample.parse(text.lines().toList()).orElseThrow();
  }

  private static final HostSample FIRST =
      sample(
          """
          uptime 100.00
          cpu  1000 0 500 8000 100 0 0 10 0 0
          disk 2000 300 100
          net lo 0 0
          net eth0 1000 5000
          net eth1 0 0
          """);

  private static final HostSample LAST =
      sample(
          """
          uptime 102.00
          cpu  1200 0 540 8100 120 0 0 50 70 0
          disk 6000 1300 600
          net lo 900000000 900000000
          net eth0 2001000 20005000
          net eth1 10 10
          """);

  private static HostSample during(String sockets) {
    return sample("uptime 101\ncpu 0 0 0 0 0 0 0 0\n" + sockets);
  }

  @Test
  void computesRatesFromTheHostsOwnClockAndItsBusiestInterface() {
    assertThat(USAGE.of(List.of(FIRST, LAST)))
        .contains(
            new HostUse(
                60,
                10,
                new HostUse.Disk(25, 1_024_000),
                new HostUse.Network(10e6, 1e6, 125e6),
                null,
                0.1));
  }

  @Test
  void countsABacklogOnlyWhenDataWaitsForMostPeers() {
    HostSample both =
        during(
            """
            tcp 0100000A:5CEF 0200000A:9000 00010000:00000000
            tcp 0100000A:9001 0300000A:5CEF 00010000:00000100
            tcp 0100000A:5CEE FE00000A:9002 00000200:00009000
            """);
    HostSample one = during("tcp 0100000A:5CEF 0200000A:9000 00020000:00000000");

    HostUse use = USAGE.of(List.of(FIRST, both, one, LAST)).orElseThrow();

    assertThat(use.queues()).isEqualTo(new HostUse.Queues(131_072, 256, 128, 50));
    assertThat(use.sendQueueMs().orElseThrow()).isCloseTo(13.1328, within(1e-9));
  }

  @Test
  void knowsNothingFromOneSampleOrFromMalformedOutput() {
    assertThat(USAGE.of(List.of(FIRST))).isEmpty();
    assertThat(USAGE.of(List.of(FIRST, FIRST))).isEmpty();
    assertThat(HostSample.parse(List.of("uptime 1", "cpu 1 2"))).isEmpty();
    assertThat(HostSample.parse(List.of("uptime x"))).isEmpty();
  }
}
