package org.etcdbench.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.junit.jupiter.api.Test;

class DownAdviceTest {
  /** Three voters, and the learners m4 and m5. */
  private static final List<ListedMember> LISTED =
      Stream.of(1, 2, 3, 4, 5)
          .map(n -> new ListedMember("a" + n, "m" + n, List.of(), n > 3))
          .toList();

  private static MemberStatus up(int n, String... errors) {
    return ResultParts.member("m" + n, "http://m" + n, "a" + n)
        .with(MemberStatus::learner, n > 3)
        .with(MemberStatus::errors, List.of(errors))
        .build();
  }

  private static String advice(List<MemberStatus> statuses, String... down) {
    return String.join("\n", new DownAdvice(LISTED, statuses, false).about(List.of(down)));
  }

  @Test
  void backsUpAndRemovesThroughARespondingVoter() {
    MemberStatus silent = MemberStatus.silent("m3", "http://m3", "refused");

    assertThat(advice(List.of(silent, up(4), up(1)), "a3"))
        .containsSubsequence(
            "even with --allow-unreachable",
            "etcd-bench diagnose --cluster-members --endpoints=http://m4",
            "etcdctl --endpoints=http://m1 snapshot save",
            "etcdctl --endpoints=http://m1 member remove a3");
  }

  @Test
  void suggestsNoRemovalWithoutAQuorum() {
    assertThat(advice(List.of(up(1)), "a2", "a3")).contains("m2 and m3").doesNotContain("etcdctl");
    assertThat(advice(List.of(up(1, "etcdserver: no leader")), "a3")).doesNotContain("etcdctl");
  }

  @Test
  void doesNotCountLearnersTowardTheQuorum() {
    assertThat(advice(List.of(up(1)), "a3", "a4", "a5"))
        .containsOnlyOnce("snapshot save")
        .contains("remove a3", "remove a4", "remove a5");
  }

  @Test
  void asksForTheAccessOptionsOfASecuredCluster() {
    assertThat(new DownAdvice(LISTED, List.of(up(1)), true).about(List.of("a3")))
        .last()
        .asString()
        .contains("TLS");
  }
}
