package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kubernetes quantities, anchors and merge keys mean what the long forms mean. */
class ProfileShorthandsTest {
  @TempDir Path directory;

  private Plan read(String text) throws IOException, ProfileException {
    return TestProfiles.read(
        Files.writeString(directory.resolve("p.yaml"), text.replace('~', '\n')), List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scenarios: [{operation: put, value-size: 4Ki, key-space: 2Gi}]|scenarios: [{operation: put, value-size: 4KiB, key-space: 2GiB}]",
        "scenarios: [{operation: put, value-size: 0.5Ki..2k}]|scenarios: [{operation: put, value-size: 512..2000}]",
        "scenarios: [{operation: put, key-size: &n 16, value-size: *n}]|scenarios: [{operation: put, key-size: 16, value-size: 16}]",
        "scenarios: [&a {operation: put, value-size: &s [1, 2]}, {operation: txn, <<: *a}, {operation: range, value-size: *s}]|scenarios: [{operation: [put, txn, range], value-size: [1, 2]}]",
        "x-a: &a {load: 1/2}~x-b: &b {load: 3/4, target: all}~scenarios: [{<<: [*a, *b], operation: put}]|scenarios: [{operation: put, load: 1/2, target: all}]"
      })
  void aShorthandGivesTheSameScenarios(String shorthand, String written) throws Exception {
    assertThat(read(shorthand).scenarios())
        .containsExactlyInAnyOrderElementsOf(read(written).scenarios());
  }

  @Test
  void millicoresAreThousandthsOfACpu() {
    assertThat(CpuShare.parse("500m")).isEqualTo(CpuShare.parse("0.5"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scenarios: [{operation: put, value-size: 500m}]|must be a number of bytes",
        "scenarios: [*none]|*none has no anchor",
        "scenarios: &s [*s]|*s has no anchor",
        "scenarios: [{<<: 5, operation: put}]|<< must name a map"
      })
  void aWrongShorthandIsRefused(String text, String why) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(why);
  }

  @Test
  void aliasesThatExpandExponentiallyAreRefused() {
    StringBuilder text = new StringBuilder("x-0: &a0 [1, 1]\n");
    for (int i = 1; i < 60; i++) {
      text.append("x-" + i + ": &a" + i + " [*a" + (i - 1) + ", *a" + (i - 1) + "]\n");
    }

    assertThatThrownBy(() -> read(text + "scenarios: *a59"))
        .hasMessageContaining("aliases expand to more than 50000 values");
  }
}
