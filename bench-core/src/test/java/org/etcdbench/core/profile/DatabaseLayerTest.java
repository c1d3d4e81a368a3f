package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseLayerTest {
  private static final String PUT = "scenarios: [{ operation: put }]\n";

  @Test
  void makesOneTestForEachCombinationWithTheSizeVaryingFastest() throws ProfileException {
    assertThat(TestProfiles.plan(PUT, "db-size=256MiB,1.5Gi", "db-free=0%,25%").scenarios())
        .extracting(Scenario::database)
        .containsExactly(
            new Database(256L << 20, 1, 0, 1024),
            new Database(1536L << 20, 1, 0, 1024),
            new Database(256L << 20, 1, 25, 1024),
            new Database(1536L << 20, 1, 25, 1024));
  }

  @Test
  void leavesTheIdOfATestWithoutADatabaseAsItWas() throws ProfileException {
    assertThat(TestProfiles.ids(PUT)).containsExactly("m3-put-leader-c1x1-k8-v256-n10000-lean");
    assertThat(TestProfiles.ids(PUT, "db-size=1024MiB", "db-history=3"))
        .containsExactly("m3-put-leader-c1x1-k8-v256-n10000-d1GiB-h3-f0-s1024-lean");
  }

  @Test
  void givesTheRowsOfAMixItsDatabase() throws ProfileException {
    assertThat(
            TestProfiles.plan("scenarios: [{ mix: { put: 50, range: 50 }, db-size: 1GiB }]")
                .scenarios()
                .get(0)
                .parts())
        .extracting(Scenario::database)
        .containsExactly(new Database(1L << 30), new Database(1L << 30));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db-size=1MiB|db-size must be 8MiB..1024GiB, got: 1MiB",
        "db-size=500m|db-size must be a size like 256MiB or 2GiB, got: '500m'",
        "db-free=0.25|db-free must be a whole percentage like 25%, got: '0.25'",
        "db-free=95%|db-free must be 0%..90%, got: 95%",
        "db-history=0|db-history must be 1..10000, got: 0",
        "db-history=2|require db-size",
        "db-size=8MiB db-history=1000|is more than 5% of db-size 8MiB",
        "db-size=1GiB driver=loopback|remove db-size"
      })
  void namesWhatIsWrong(String overrides, String message) {
    assertThat(TestProfiles.problems(PUT, overrides.split(" ", -1)))
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void raisesTheQuotaOnlyIfTheDefaultIsTooSmallAndTheUserSetNone() throws ProfileException {
    assertThat(TestProfiles.plan(PUT, "db-size=4GiB").etcdArgs()).isEmpty();
    assertThat(TestProfiles.plan(PUT, "db-size=1GiB,16GiB").etcdArgs())
        .containsExactly("--quota-backend-bytes=" + (24L << 30));
    assertThat(
            TestProfiles.plan(PUT, "db-size=16GiB", "etcd.args=--quota-backend-bytes=5").etcdArgs())
        .containsExactly("--quota-backend-bytes=5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"db-size: 1GiB\n" + PUT, "scenarios: [{ operation: put, db-size: 1GiB }]"})
  void isRefusedForAnExistingCluster(String text) {
    assertThatThrownBy(() -> Profiles.access("p.yaml", text, List.of()))
        .hasMessageContaining("db-size applies only to managed members");
  }
}
