package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** 3,000 writes/s of 16 KiB fill the default quota of 8 GiB in 175 s. */
class QuotaWarningTest {
  private static final Site MANAGED = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);

  private static Optional<String> warning(String... overrides) {
    Plan plan =
        TestProfiles.plan(
            "{ measurement: { iterations: 1, time: 180s }, scenarios: [{ operation: put, rate: 3000, value-size: 16KiB }] }",
            overrides);
    return QuotaWarning.of(new Job("mine", plan, MANAGED));
  }

  @Test
  void warnsOfAFixedRateThatMustFillTheQuota() {
    assertThat(warning()).get().asString().contains("8.2 GiB", "8.0 GiB");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "measurement.time=170s",
        "operation=range",
        "compact-interval=10s",
        "etcd.args=--quota-backend-bytes=17179869184",
        "etcd.args=--auto-compaction-retention=1m"
      })
  void isSilentIfTheWritesMayFit(String override) {
    assertThat(warning(override)).isEmpty();
  }
}
