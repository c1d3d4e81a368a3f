package org.etcdbench.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerTimeoutsTest {
  @ParameterizedTest
  @ValueSource(strings = {"3.3.27", "3.4.23", "3.5.37", "3.6.18", "3.7.5", "3.8.0", "3.9.1"})
  void applyBeforeTheBugAndFromItsFix(String version) {
    assertThat(PeerTimeouts.applyIn(version)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"3.5.0", "3.5.36", "3.6.0", "3.6.17", "3.7.4", "3.8.0-alpha.0", "", "3.6"})
  void areNotAssumedForAnAffectedOrUnknownVersion(String version) {
    assertThat(PeerTimeouts.applyIn(version)).isFalse();
  }
}
