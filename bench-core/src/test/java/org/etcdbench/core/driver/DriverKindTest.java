package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.scenario.DriverKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DriverKindTest {

  @ParameterizedTest
  @EnumSource(names = "OTHER", mode = EnumSource.Mode.EXCLUDE)
  void isFoundByItsNameAndDescribesItself(DriverKind kind) {
    assertThat(DriverKind.parse(kind.label())).isEqualTo(kind);
    assertThat(Drivers.detail(kind))
        .isNotBlank()
        .doesNotContain("unknown version")
        .doesNotContain("\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"fast", "jetcd2", ""})
  void namesAllDriversWhenThereIsNone(String label) {
    assertThatThrownBy(() -> DriverKind.parse(label))
        .hasMessage("unknown driver '" + label + "'; available drivers: lean, jetcd, loopback");
  }

  @Test
  void needsATimeout() {
    assertThatThrownBy(() -> DriverSamples.settings(Duration.ZERO))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("timeout must be > 0, got: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:2379", "http://localhost", "ftp://a:1", "http://:1", "a"})
  void refusesEndpointsThatAreNoUrls(String url) {
    assertThatThrownBy(() -> new Endpoint("m1", URI.create(url)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "an endpoint must be a URL of the form http://host:port or https://host:port, got: "
                + url);
  }
}
