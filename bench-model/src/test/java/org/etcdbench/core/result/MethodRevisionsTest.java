package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MethodRevisionsTest {
  /** Revision 2 changed the tests of 3 members, and revision 3 those of 7. */
  private static final MethodRevisions REVISIONS =
      new MethodRevisions(
          List.of((where, test) -> test.members() == 3, (where, test) -> test.members() == 7));

  private static final BenchResult OLDER = SetupSamples.local(SetupSamples.USUAL_MS);

  @ParameterizedTest
  @CsvSource({"1, 3, 1", "2, 3, 2", "3, 3, 2", "2, 7, 1", "3, 7, 3", "3, 5, 1", "4, 5, 4"})
  void aTestHasTheLatestRevisionThatMayHaveChangedIt(int recorded, int members, int expected) {
    Environment environment = SetupSamples.measuredBy(recorded, OLDER).environment();

    assertThat(REVISIONS.of(environment, ResultSamples.put(members))).isEqualTo(expected);
  }

  @Test
  void aResultWithoutARevisionHasTheFirst() {
    List<ScenarioResult> tests = OLDER.scenarios();

    assertThat(REVISIONS.between(OLDER, SetupSamples.measuredBy(1, OLDER), tests)).isEmpty();
    assertThat(REVISIONS.between(OLDER, SetupSamples.measuredBy(3, OLDER), tests))
        .contains(new Mismatch("method_revision", "1", "2"));
  }

  @Test
  void neitherARevisionNorADriversDescriptionChangesAFingerprint() {
    for (BenchResult other :
        List.of(SetupSamples.measuredBy(2, OLDER), SetupSamples.reworded("in new words", OLDER))) {
      assertThat(Fingerprint.of(other)).isEqualTo(Fingerprint.of(OLDER));
      assertThat(Fingerprint.of(other, other.scenarios().get(0)))
          .isEqualTo(Fingerprint.of(OLDER, OLDER.scenarios().get(0)));
    }
  }
}
