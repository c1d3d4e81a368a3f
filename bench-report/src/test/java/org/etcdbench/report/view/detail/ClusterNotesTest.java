package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class ClusterNotesTest {
  private static final long MIB = 1 << 20;

  private static MemberStatus member(String name, long applied, long mib, long inUseMib) {
    return ResultParts.member(name, "http://" + name + ":2379", "id-" + name)
        .with(MemberStatus::version, "3.6.4")
        .with(MemberStatus::raftIndex, 100)
        .with(MemberStatus::raftAppliedIndex, applied)
        .with(MemberStatus::dbSizeBytes, mib * MIB)
        .with(MemberStatus::dbSizeInUseBytes, inUseMib * MIB)
        .build();
  }

  private static String text(MemberStatus... after) {
    return text(List.of(), after);
  }

  private static String text(List<Finding> findings, MemberStatus... after) {
    ClusterSnapshot snapshot = ClusterSnapshot.of(List.of(after));
    RunResult run =
        ResultParts.run(List.of())
            .with(RunResult::before, snapshot)
            .with(RunResult::after, snapshot)
            .with(RunResult::findings, findings)
            .build();
    BenchResult empty = new ResultSamples().build();
    BenchResult result =
        RecordBuilder.copyOf(empty)
            .with(
                BenchResult::scenarios,
                List.of(
                    ResultParts.row(ResultSamples.put(3), List.of(run), new Verdict(List.of()))))
            .build();
    return String.join(" ", new ClusterNotes(result).lines());
  }

  @Test
  void saysNothingOfMembersThatAreAlike() {
    assertThat(text(member("m1", 100, 50, 10), member("m2", 100, 52, 11))).isEmpty();
  }

  @Test
  void callsItFragmentationWhereOnlyFilesDiffer() {
    assertThat(text(member("m1", 100, 50, 30), member("m2", 100, 90, 31)))
        .contains(
            "run 1: databases differ in size: m1 50.0 MiB (30.0 MiB in use), m2 90.0 MiB (31.0 MiB"
                + " in use); the sizes in use match, so defragmentation");
  }

  @Test
  void reportsDifferentSizesInUse() {
    assertThat(text(member("m1", 100, 50, 30), member("m2", 100, 90, 70)))
        .contains("the sizes in use also differ");
  }

  @Test
  void doesNotCallMembersBehindThatWereAskedAMomentEarlier() {
    assertThat(text(member("m1", 97, 50, 10), member("m2", 100, 50, 10))).isEmpty();
  }

  @Test
  void reportsLaggingMembersAndReclaimableSpace() {
    Finding lags = new Finding(Finding.Code.MEMBER_LAGS, "member m1 has applied entry 97 only");

    assertThat(text(List.of(lags), member("m1", 97, 200, 90), member("m2", 100, 200, 110)))
        .contains("m1 was 3 entries behind when the run ended")
        .contains("defragmenting m1 would free about 110.0 MiB of 200.0 MiB")
        .doesNotContain("defragmenting m2");
  }
}
