package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.testing.RecordBuilder;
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

  @ParameterizedTest
  @CsvSource({
    "PUT, 4096, true, -XX:+UseTransparentHugePages, 2",
    "PUT, 4095, true, -XX:+UseTransparentHugePages, 1",
    "RANGE, 4096, true, -XX:+UseTransparentHugePages, 1",
    "PUT, 4096, false, -XX:+UseTransparentHugePages, 1",
    "PUT, 4096, true, -XX:+AlwaysPreTouch, 1"
  })
  void theSecondRevisionChangesOnlyLargeWritesToLocalMembersBesideHugePages(
      Operation operation, int valueBytes, boolean local, String jvmArg, int expected) {
    Environment environment =
        RecordBuilder.copyOf(OLDER.environment())
            .with(Environment::methodRevision, 2)
            .with(Environment::memberSetup, local ? SetupSamples.flags() : MemberSetup.FOREIGN)
            .with(Environment::jvmArgs, List.of(jvmArg))
            .build();
    Scenario test =
        RecordBuilder.copyOf(
                operation == Operation.PUT
                    ? ResultSamples.put(3)
                    : ResultSamples.range(3, Consistency.LINEARIZABLE))
            .with(Scenario::data, Scenarios.data(8, valueBytes, 1000, KeyOrder.UNIFORM, 1))
            .build();

    assertThat(MethodRevisions.KNOWN.of(environment, test)).isEqualTo(expected);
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
