package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseChecksTest {
  private static ClusterSnapshot cluster(String version) {
    return ClusterSnapshot.of(
        List.of(
            ResultParts.member("m1", "http://m1", "1")
                .with(MemberStatus::version, version)
                .with(MemberStatus::leader, true)
                .with(MemberStatus::raftTerm, 1)
                .with(MemberStatus::raftIndex, 1)
                .with(MemberStatus::raftAppliedIndex, 1)
                .build()));
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.23, false, true",
    "3.5.1, false, true",
    "3.5.15, false, true",
    "3.5.16, true, true",
    "3.5.18, true, true",
    "3.5.19, false, true",
    "3.5.21, false, true",
    "3.5.22, false, false",
    "3.5.160, false, false",
    "3.6.0, false, false"
  })
  void knowsTheReleasesWithACompactionFault(
      String version, boolean delaysRequests, boolean omitsPauses) {
    List<Finding.Code> codes =
        DatabaseChecks.compaction(cluster(version), false).stream().map(Finding::code).toList();

    assertThat(codes.contains(Finding.Code.COMPACTION_BUG)).isEqualTo(delaysRequests);
    assertThat(codes.contains(Finding.Code.COMPACTION_PAUSES_INCOMPLETE)).isEqualTo(omitsPauses);
  }

  @Test
  void offersTheVersionForCompactingTestsOnlyForManagedMembers() {
    assertThat(DatabaseChecks.compaction(cluster("3.5.16"), true).get(0).message())
        .contains("--etcd-version " + EtcdBinaries.COMPACTING_VERSION);
    assertThat(DatabaseChecks.compaction(cluster("3.5.16"), false).get(0).message())
        .doesNotContain("--etcd-version");
  }
}
