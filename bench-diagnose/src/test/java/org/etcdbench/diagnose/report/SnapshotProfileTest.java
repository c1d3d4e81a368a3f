package org.etcdbench.diagnose.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.diagnose.rules.SnapshotSamples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotProfileTest {
  @Test
  void keepsTheSizeTheRevisionsAndTheFreeSpace() {
    SnapshotProfile profile =
        new SnapshotProfile(SnapshotSamples.of(100 << 10, 200 << 10, 1024, 100 << 20));

    assertThat(profile.text().lines())
        .contains("db-size: 400MiB", "db-value-size: 928", "db-history: 3", "db-free: 25%");
    assertThat(profile.optionsAfterShrinking())
        .hasValue("-p db-size=100MiB -p db-value-size=928 -p db-history=1 -p db-free=0%");
  }

  @Test
  void suggestsNoShrinkingThatFreesLittle() {
    assertThat(
            new SnapshotProfile(SnapshotSamples.of(100_000, 5000, 1024, 1 << 20))
                .optionsAfterShrinking())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, 20480, db-size: 8MiB",
    "1, 5000000, 200, 0, db-history: 10000",
    "10, 0, 100, 2000000000, db-free: 90%",
    "100, 900, 3000000, 0, db-value-size: 1048576"
  })
  void staysWithinTheLimitsOfAProfile(
      long keys, long oldRevisions, long revisionBytes, long freeBytes, String line) {
    assertThat(
            new SnapshotProfile(SnapshotSamples.of(keys, oldRevisions, revisionBytes, freeBytes))
                .text()
                .lines())
        .contains(line);
  }
}
