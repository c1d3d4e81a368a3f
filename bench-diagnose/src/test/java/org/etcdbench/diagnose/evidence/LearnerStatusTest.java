package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.resource;

import java.util.List;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnerStatusTest {
  private static String leader(int index) {
    return "a:2379, a1, 3.5.30, 20 MB, true, false, 2, %s, %1$s, \n".formatted(index);
  }

  private static String learner(int term, int index) {
    return "d:2379, d4, 3.5.30, 20 MB, false, true, %s, %s, %2$s, \n".formatted(term, index);
  }

  @Test
  void aLearnerThatHasCaughtUpIsANoteWithoutAMemberList() throws Exception {
    List<Problem> problems = diagnose(resource("talos-learner.txt")).problems();

    assertThat(problems)
        .extracting(Problem::code, Problem::severity, Problem::members)
        .containsExactly(tuple("membership", Severity.NOTE, List.of("192.0.2.12")));
    assertThat(problems.get(0).evidence())
        .extracting(Evidence::signal, Evidence::value)
        .containsExactly(tuple(Signal.LEARNERS, 1.0), tuple(Signal.VOTERS, 1.0));
    assertThat(problems.get(0).advice()).endsWith("etcdctl member promote 8b42d6e0a9c7f315");
  }

  @Test
  void theToleratedFailuresCountListedVotersWithoutAStatus() throws Exception {
    String list =
        """
        a1, started, a, http://a:2380, http://a:2379, false
        b2, started, b, http://b:2380, http://b:2379, false
        c3, started, c, http://c:2380, http://c:2379, false
        d4, started, d, http://d:2380, http://d:2379, true
        """;

    assertThat(diagnose(list + leader(900) + learner(2, 890)).problems().get(0).sentences())
        .last()
        .asString()
        .contains("3 voters", "1 failure");
  }

  @ParameterizedTest
  @CsvSource({"900, 2, 800", "90000, 2, 88000", "900, 1, 900", "900, 2, 3000"})
  void aLearnerIsOnlyNamedIfNothingShowsThatItHasCaughtUp(int leaderIndex, int term, int index)
      throws Exception {
    ClusterDiagnosis diagnosis = diagnose(leader(leaderIndex) + learner(term, index));

    assertThat(diagnosis.problems()).isEmpty();
    assertThat(diagnosis.facts()).anyMatch(fact -> fact.startsWith("d:2379 is a learner"));
  }

  @Test
  void aPromotedLearnerIsNotReported() throws Exception {
    assertThat(
            diagnose(leader(900) + learner(2, 900) + "Member d4 promoted in cluster c1\n")
                .problems())
        .isEmpty();
  }
}
