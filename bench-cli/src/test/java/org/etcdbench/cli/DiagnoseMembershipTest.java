package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.Diagnoses.incident;
import static org.etcdbench.cli.Diagnoses.line;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finished changes of membership are notes, and impossible member lists are warnings. */
class DiagnoseMembershipTest {
  private static final String LIST = "$ etcdctl member list\n";
  private static final String A = "a1, started, m1, http://a:2380, http://a:2379, false\n";
  private static final String B = "b2, started, m2, http://b:2380, http://b:2379, false\n";
  private static final String C = "c3, started, m3, http://c:2380, http://c:2379, false\n";
  private static final String LEARNER = C.replace("false", "true");
  private static final String HEALTHY =
      LIST
          + A
          + B
          + C
          + """
          $ etcdctl endpoint status --cluster
          http://a:2379, a1, 3.5.30, 20 MB, true, false, 4, 90, 90,
          http://b:2379, b2, 3.5.30, 20 MB, false, false, 4, 90, 90,
          http://c:2379, c3, 3.5.30, 20 MB, false, false, 4, 90, 90,
          """;

  @TempDir private Path directory;

  private String problems(String... files) throws IOException {
    return Diagnoses.problems(Diagnoses.json(directory, files));
  }

  private static String removed(double sec, String id) {
    return line(sec, "info", "skipped", "'local-member-id':'" + id + "'")
        + line(
            sec,
            "warn",
            "server error",
            "'error':'the member has been permanently removed from the cluster'")
        + line(sec, "warn", "data-dir used by this member must be removed", "");
  }

  private static String started(double sec) {
    return line(sec, "info", "configuring peer listeners", "");
  }

  private static String removal(double sec, String id) {
    return line(sec, "info", "removed member", "'removed-remote-peer-id':'" + id + "'")
        + line(sec, "info", "removed remote peer", "'removed-remote-peer-id':'" + id + "'");
  }

  /** Ten minutes in which a peer does not answer. */
  private static String outage(String id) {
    String fields = "'remote-peer-id':'" + id + "','error':'i/o timeout'";
    return IntStream.rangeClosed(1, 20)
        .mapToObj(
            i ->
                line(30 * i, "warn", "prober detected unhealthy status", fields)
                    + line(30 * i, "warn", "failed to reach the peer URL", ""))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "planned-removal.txt, note resolved",
    "finished-scale-out.txt, note resolved",
    "replaced-in-use.log, 'note late-heartbeats, note resolved'"
  })
  void aRecordedChangeGivesOnlyNotes(String name, String problems) throws IOException {
    assertThat(problems(incident(name))).isEqualTo(problems);
  }

  @Test
  void aRemovalIsANoteOnlyIfTheClusterWentOnWithoutTheMember() throws IOException {
    String down =
        HEALTHY.replaceFirst(
            "http://c:2379, c3.*", "Failed to get the status of endpoint http://c:2379 (EOF)");

    String withPeer =
        line(0, "info", "started remote peer", "'local-member-id':'d4','remote-peer-id':'a1'")
            + removed(0, "d4");

    assertThat(problems(withPeer, HEALTHY)).isEqualTo("note resolved");
    assertThat(problems(removed(0, "d4"), HEALTHY)).isEqualTo("critical membership-rejected");
    assertThat(problems(removed(0, "d4"), removal(0, "d4"))).isEqualTo("note resolved");
    assertThat(problems(removed(0, "d4"))).isEqualTo("critical membership-rejected");
    assertThat(problems(removed(0, "c3"), HEALTHY)).isEqualTo("critical membership-rejected");
    assertThat(problems(withPeer + down)).startsWith("critical membership-rejected");
  }

  @Test
  void aRemovedMemberThatRestartsIsCriticalUntilItIsReplaced() throws IOException {
    String again = started(2) + removed(2, "d4");
    String loop = removed(0, "d4") + again;

    assertThat(problems(loop + HEALTHY)).isEqualTo("critical membership-rejected");
    assertThat(problems(again + HEALTHY)).isEqualTo("critical membership-rejected");
    assertThat(problems(removed(0, "d4") + removed(10, "d4") + HEALTHY))
        .isEqualTo("critical membership-rejected");
    assertThat(
            problems(loop + started(60) + line(61, "info", "ready to serve client requests", "")))
        .isEqualTo("note resolved");
  }

  @Test
  void aLongOutageIsANoteOnlyIfThePeerThenJoinedOrWasRemoved() throws IOException {
    String added = line(0, "info", "added member", "'added-peer-id':'c3'");
    String active = line(601, "info", "peer became active", "'peer-id':'c3'");

    for (String finished :
        List.of(
            added + outage("c3") + active,
            added + outage("c3") + HEALTHY,
            outage("d4") + removal(601, "d4"),
            outage("d4") + HEALTHY)) {
      JsonNode json = Diagnoses.json(directory, finished);
      assertThat(Diagnoses.problems(json)).isEqualTo("note resolved");
      assertThat(json.path("unrecognized")).isEmpty();
    }
    assertThat(problems(outage("c3") + active)).isEqualTo("warning peers");
    assertThat(problems(outage("c3") + HEALTHY)).isEqualTo("warning peers");
    assertThat(problems(added + outage("c3"))).startsWith("warning membership");
    assertThat(problems(added.replace("c3", "d4") + outage("d4"), HEALTHY))
        .startsWith("warning membership");
  }

  @Test
  void aStaleEntryCountsAsAVoterThatIsDown() throws IOException {
    JsonNode json = Diagnoses.json(directory, incident("one-url-two-members.txt"));

    assertThat(Diagnoses.problems(json)).isEqualTo("warning membership");
    assertThat(json.at("/quorum/down").asInt()).isEqualTo(2);
    assertThat(json.path("notChecked").toString()).doesNotContain("cp2", "cp3");
  }

  @Test
  void onePeerUrlInTwoListsOrAPlaceholderIsNoProblem() throws IOException {
    String replacement = C.replace("c3", "3");

    assertThat(problems(LIST + A + B + C + LIST + replacement + A + B)).isEqualTo("note resolved");
    assertThat(problems(A + B + C + replacement + A + B)).isEqualTo("note resolved");
    assertThat(problems((A + B + C).replaceAll("//[abc]:", "//x.x.x.x:"))).isEmpty();
  }

  @Test
  void aVoterAsALearnerIsAProblemOnlyInAProvablyLaterList() throws IOException {
    String three = A + B + "b3, started, m4, http://d:2380, http://d:2379, false\n";
    String fifth = "d5, started, m5, http://e:2380, http://e:2379, false\n";
    String voter = three + C + fifth;
    String learner = three + LEARNER + fifth;
    String promotion = "$ etcdctl member promote c3\nMember c3 promoted in cluster c1\n";

    assertThat(problems(LIST + voter + LIST + learner)).isEqualTo("warning membership");
    assertThat(problems(LIST + voter + LIST + learner + LIST + voter))
        .isEqualTo("warning membership");
    assertThat(problems(promotion + LIST + learner)).isEqualTo("warning membership");
    assertThat(problems(LIST + learner + LIST + voter)).isEmpty();
    assertThat(problems(LIST + voter + LIST + learner + promotion)).isEmpty();
    assertThat(problems(LIST + voter, LIST + learner)).isEmpty();
    assertThat(problems(voter + learner)).isEmpty();
    assertThat(problems(LIST + voter.replace(", false", "") + LIST + learner)).isEmpty();
  }
}
