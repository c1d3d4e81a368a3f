package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class PeerRoundTripsTest {
  @Test
  void knowsHowMuchEtcdsAverageLagsOnAYoungMember() {
    // Each probe has weight 1/8. The first report covers one probe, and the second eight.
    assertThat(PeerRoundTrips.settledShare(1)).isEqualTo(0.125);
    assertThat(PeerRoundTrips.settledShare(2)).isCloseTo((0.125 + 0.656) / 2, within(0.001));
    assertThat(PeerRoundTrips.settledShare(10_000)).isCloseTo(1, within(0.001));
  }
}
