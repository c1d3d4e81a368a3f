package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalLong;
import org.etcdbench.core.plan.Plan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceCheckTest {

  private static final long GIB = 1L << 30;
  private static final ResourceCheck MACHINE =
      new ResourceCheck(true, OptionalLong.of(100 * GIB), OptionalLong.of(16 * GIB), GIB / 2);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operation: range, key-space: 500GB | of disk space for 3 members, but only 100.0 GiB is free",
        "operation: range, key-space: 100_000_000, value-size: 1 | of memory for 3 members, but only 16.0 GiB",
        "operation: range, key-space: 10GB, value-size: 100KiB | only 8.0 GiB is allowed by the quota",
        "operation: put, clients: 1000, value-size: 1MiB | of Java heap",
        "operation: put, rate: 300, max-in-flight: 10000, value-size: 1MiB | of Java heap"
      })
  void refusesWhatCannotFit(String test, String why) {
    Plan plan = TestProfiles.plan("scenarios: [{ " + test + " }]");

    assertThatThrownBy(() -> MACHINE.require(plan))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operation: range, key-space: 2GB",
        "operation: put, rate: 5, max-in-flight: 10000, value-size: 1MiB"
      })
  void acceptsWhatFits(String test) {
    assertThatCode(() -> MACHINE.require(TestProfiles.plan("scenarios: [{ " + test + " }]")))
        .doesNotThrowAnyException();
  }
}
