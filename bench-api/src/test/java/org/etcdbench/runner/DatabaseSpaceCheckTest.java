package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseSpaceCheckTest {
  private static final OptionalLong GIB_16 = OptionalLong.of(16L << 30);
  private static final OptionalLong PLENTY = OptionalLong.of(1L << 50);

  private static Plan plan(String... overrides) {
    return new RunProfile(
            "storage", BuiltInProfiles.text("storage").orElseThrow(), List.of(), Set.of())
        .withOverrides(List.of(overrides))
        .plan(MemberNames.ours());
  }

  @Test
  void countsTheMemberThatJoinsAgainstTheMemory() {
    DatabaseSpaceCheck room = new DatabaseSpaceCheck(GIB_16, PLENTY, PLENTY, true);

    room.require(plan("db-size=3GiB"));
    assertThatThrownBy(() -> room.require(plan("db-size=1GiB,4GiB")))
        .hasMessageContainingAll(
            "db-size 4GiB needs 16.4 GiB of memory for 4 members", "only 16.0 GiB");
  }

  @Test
  void countsTheBuiltFilesAndTheDefragmentedCopyAgainstTheDisk() {
    new DatabaseSpaceCheck(PLENTY, GIB_16, PLENTY, false).require(plan("db-size=3GiB"));

    assertThatThrownBy(
            () ->
                new DatabaseSpaceCheck(PLENTY, GIB_16, GIB_16, true).require(plan("db-size=3GiB")))
        .hasMessageContainingAll("needs 18.0 GiB of disk space", "--work-dir");
    assertThatThrownBy(
            () ->
                new DatabaseSpaceCheck(PLENTY, PLENTY, GIB_16, false).require(plan("db-size=9GiB")))
        .hasMessageContaining("ETCD_BENCH_CACHE");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcd.args=--quota-backend-bytes=2147483648|of quota",
        "value-size=64KiB|does not fit in db-size 256MiB with 10% free"
      })
  void refusesWhatTheQuotaOrTheSizeCannotHold(String override, String message) {
    assertThatThrownBy(
            () -> new DatabaseSpaceCheck(PLENTY, PLENTY, PLENTY, true).require(plan(override)))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContaining(message);
  }

  @Test
  void refusesACacheLimitThatIsNotASize() {
    Site local = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);

    assertThat(DatabaseCacheSettings.of(local, Map.of(DatabaseCacheSettings.VARIABLE, "Off")))
        .isEmpty();
    assertThatThrownBy(
            () -> DatabaseCacheSettings.of(local, Map.of(DatabaseCacheSettings.VARIABLE, "lots")))
        .hasMessage("ETCD_BENCH_DB_CACHE must be a size like 8GiB, or off, got: 'lots'");
  }
}
