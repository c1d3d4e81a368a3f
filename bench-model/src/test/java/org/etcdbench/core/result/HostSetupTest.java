package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostSetupTest {
  private static HostInfo host(
      String name, int machine, int cpus, double syncMs, double roundTripMs) {
    return new HostInfo(
        name,
        "10.0.0.1",
        null,
        machine,
        "x86_64",
        "6.1",
        "Xeon",
        cpus,
        (16L << 30) - name.hashCode(),
        "xfs",
        1L << 36,
        syncMs,
        0.2,
        Map.of("other", roundTripMs));
  }

  private static HostSetup setup(HostInfo... hosts) {
    return new HostSetup(HostSetup.Order.ROTATE, List.of(hosts));
  }

  @Test
  void seesNoDifferenceInOrdinaryNoise() {
    HostSetup setup = setup(host("h1", 1, 4, 0.4, 0.1), host("h2", 2, 4, 1.3, 0.5));

    assertThat(setup.differences()).isEmpty();
    assertThat(setup.sharing()).isEmpty();
    assertThat(setup.overview())
        .isEqualTo("4 CPUs (Xeon), 16 GiB; WAL sync 0.40 to 1.30 ms; round trip 0.10 to 0.50 ms");
  }

  @Test
  void namesTheHostsThatDifferEvenIfTheyAreTheMajority() {
    assertThat(
            setup(host("h1", 1, 4, 2, 0.2), host("h2", 2, 2, 28, 0.2), host("h3", 3, 4, 25, 12))
                .differences())
        .containsExactly(
            "CPU count (4 CPUs on h1, h3; 2 CPUs on h2)",
            "disk sync (up to 28.0 ms on h2, h3; 2.0 ms on the fastest host)",
            "round trip (12.0 ms on h3; 0.2 ms on the fastest host)");
  }

  @Test
  void namesHostsThatShareAMachine() {
    HostSetup setup = setup(host("h1", 0, 1, 1, 1), host("h2", 1, 1, 1, 1), host("h3", 1, 1, 1, 1));

    assertThat(setup.sharing())
        .contains("host h1 also runs the load generator; hosts h2, h3 are one machine");
    assertThat(
            setup.crowded(
                List.of(
                    new MemberHost("m1", "h1", null, null),
                    new MemberHost("m2", "h2", null, null))))
        .isFalse();
    assertThat(
            setup.crowded(
                List.of(
                    new MemberHost("m1", "h3", null, null),
                    new MemberHost("m2", "h2", null, null))))
        .isTrue();
  }

  @Test
  void describesThreeAndSevenHostsOfOneKindAlike() {
    assertThat(setup(host("h1", 1, 4, 1, 1)).hardware())
        .isEqualTo(setup(host("h2", 1, 4, 2, 1), host("h3", 2, 4, 1, 1)).hardware());
  }
}
