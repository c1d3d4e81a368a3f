package org.etcdbench.diagnose.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Verdict;
import org.junit.jupiter.api.Test;

class JoinCheckTest {
  private static MemberStatus member(long bytes, long inUse) {
    return ResultParts.member("m2", "http://m2:2379", "1")
        .with(MemberStatus::dbSizeBytes, bytes)
        .with(MemberStatus::dbSizeInUseBytes, inUse)
        .build();
  }

  @Test
  void estimatesTheJoinTime() {
    Check check = JoinCheck.of(member(412_000_000, 400_000_000), 412_000_000, 4);

    assertThat(check.verdict()).isEqualTo(Verdict.PASS);
    assertThat(check.found())
        .isEqualTo(
            "a new member needs about 15 s to join; read a 412 MB database from m2 in 4.0 s (103 MB/s)");
  }

  @Test
  void warnsOfADatabaseThatKubeadmWouldNotWaitFor() {
    Check check = JoinCheck.of(member(8_000_000_000L, 1_000_000_000L), 8_000_000_000L, 70);

    assertThat(check.verdict()).isEqualTo(Verdict.WARN);
    assertThat(check.found())
        .startsWith("a new member needs about 147 s to join")
        .endsWith("; 7000 MB of the database is free space, so defragment first");
  }

  @Test
  void warnsOfAJoinThatOnlyAnOlderKubeadmWouldNotWaitFor() {
    Check check = JoinCheck.of(member(2_000_000_000L, 2_000_000_000L), 2_000_000_000L, 20);

    assertThat(check.verdict()).isEqualTo(Verdict.WARN);
    assertThat(check.found()).contains("47 s", "1.29");
  }

  @Test
  void doesNotMindFreeSpaceOfASmallDatabase() {
    Check check = JoinCheck.of(member(20_000_000, 1_000_000), 20_000_000, 0.1);

    assertThat(check.verdict()).isEqualTo(Verdict.PASS);
    assertThat(check.found()).doesNotContain("defragment");
  }

  @Test
  void statesNoTransferRateForATinyDatabase() {
    assertThat(JoinCheck.of(member(20_000, 20_000), 20_000, 0.02).found())
        .endsWith("read a database of less than 1 MB from m2");
  }
}
