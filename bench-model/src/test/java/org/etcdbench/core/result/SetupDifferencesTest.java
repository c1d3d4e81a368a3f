package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class SetupDifferencesTest {
  private static final ResultSummary SAMPLE = ResultSummary.of(ResultSamples.twoSizes());

  private final List<ResultSummary> history = new ArrayList<>();

  private static ResultSummary result(String id, String profile, String... members) {
    return RecordBuilder.copyOf(SAMPLE)
        .with(ResultSummary::id, id)
        .with(ResultSummary::profile, ResultParts.profile(profile, "", List.of()))
        .with(
            ResultSummary::environment,
            RecordBuilder.copyOf(ResultSamples.ofExistingCluster())
                .with(Environment::memberSetup, MemberSetup.FOREIGN)
                .build())
        .with(ResultSummary::memberIds, List.of(members))
        .build();
  }

  private ResultSummary measured(String... members) {
    ResultSummary result = result("night-" + history.size(), "quick", members);
    history.add(result);
    return result;
  }

  private List<String> fromNewCluster(ResultSummary earlier) {
    return SetupDifferences.among(history).of(earlier, result("new", "quick", "new")).stream()
        .map(Mismatch::name)
        .toList();
  }

  @Test
  void memberIdsAreIgnoredOnceFiveResultsHaveDifferentOnes() {
    ResultSummary first = measured("a");
    List.of("b", "c", "d").forEach(this::measured);
    assertThat(fromNewCluster(first)).containsExactly(SetupDifferences.MEMBER_IDS);

    measured("e");
    assertThat(fromNewCluster(first)).isEmpty();
  }

  @Test
  void aClusterThatWasMeasuredTwiceStaysApart() {
    ResultSummary first = measured("a");
    List.of("b", "c", "d", "e").forEach(this::measured);
    ResultSummary lasting = measured("x", "y");
    measured("y", "z");

    assertThat(fromNewCluster(first)).isEmpty();
    assertThat(fromNewCluster(lasting)).containsExactly(SetupDifferences.MEMBER_IDS);
  }

  @Test
  void copiesCountOnceAndOtherProfilesNotAtAll() {
    ResultSummary first = measured("a");
    List.of("b", "c", "d").forEach(this::measured);
    history.add(first);
    history.add(result("other", "writes", "e"));
    assertThat(fromNewCluster(first)).containsExactly(SetupDifferences.MEMBER_IDS);

    measured("e");
    assertThat(fromNewCluster(first)).isEmpty();
  }
}
