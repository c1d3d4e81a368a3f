package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.Streams;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.RefusedChange;
import org.etcdbench.diagnose.fault.UnstartedMember;
import org.etcdbench.diagnose.log.result.LogFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdditionLinesTest {
  private static final String ID = "b2b2b2b2b2b2b2b2";
  private static final String PEER = "\"remote-peer-id\":\"" + ID + "\"";

  private static String line(double sec, String event) {
    String added = "\"added-peer-id\":\"" + ID + "\",\"added-peer-is-learner\":";
    return switch (event) {
      case "voter", "learner" ->
          Lines.leveled("info", sec, "added member", added + event.equals("learner"));
      case "refused" ->
          Lines.json(sec, "rejecting member add request; not enough healthy members", "");
      case "behind" ->
          Lines.leveled("error", sec, "rejecting promote learner: learner is not ready", "");
      case "probe" -> Lines.json(sec, "prober detected unhealthy status", PEER);
      case "active", "inactive" -> Lines.leveled("info", sec, "peer became " + event, PEER);
      case "promote", "removed" -> Lines.leveled("info", sec, event + " member", PEER);
      case "lost", "elected" -> Lines.raft(sec, event + " leader a1", 2);
      case "start" -> Lines.info(sec, "starting etcd server");
      case "ready" -> Lines.ready(sec);
      default -> throw new IllegalArgumentException(event);
    };
  }

  private static byte[] log(int fromSec, String events) {
    return Lines.log(
        Streams.mapWithIndex(
                Stream.of(events.split(" ")), (event, i) -> line(fromSec + 2.0 * i, event))
            .toArray(String[]::new));
  }

  private static List<LogFault> faults(byte[]... logs) throws Exception {
    return Lines.analyze(logs).faults().stream()
        .filter(one -> one.code().equals("membership"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "voter probe, VOTER",
    "voter lost, QUORUM_LOST",
    "voter lost elected probe, VOTER",
    "learner lost probe, LEARNER",
    "voter probe start voter ready, VOTER"
  })
  void aMemberThatNeverConnectsIsNamed(String events, UnstartedMember expected) throws Exception {
    assertThat(faults(log(0, events)))
        .extracting(LogFault::advice, LogFault::critical)
        .containsExactly(tuple(expected.advice(), expected == UnstartedMember.QUORUM_LOST));
  }

  @ParameterizedTest
  @CsvSource({
    "refused, ADDITION",
    "voter active refused, ADDITION",
    "refused start voter promote ready, ADDITION",
    "learner active refused promote, ADDITION",
    "behind start promote ready, PROMOTION"
  })
  void aRefusalStandsUntilThatChangeSucceeds(String events, RefusedChange expected)
      throws Exception {
    assertThat(faults(log(0, events)))
        .extracting(LogFault::summary)
        .containsExactly(expected.symptom().title());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "voter",
        "voter lost probe active",
        "voter probe removed",
        "voter inactive probe",
        "start voter ready probe lost",
        "refused learner behind probe active promote"
      })
  void anAdditionThatSucceededOrWasUndoneIsNoFault(String events) throws Exception {
    assertThat(faults(log(0, events))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"refused, voter", "behind, promote", "voter probe, active"})
  void aLaterSuccessInAnotherLogCountsInEitherOrderOfFiles(String failure, String success)
      throws Exception {
    assertThat(faults(log(0, failure), log(60, success))).isEmpty();
    assertThat(faults(log(60, success), log(0, failure))).isEmpty();
  }

  @Test
  void anEarlierSuccessInAnotherLogEndsNothing() throws Exception {
    assertThat(faults(log(60, "refused"), log(0, "voter"))).hasSize(1);
  }

  @Test
  void aVoterThatIsAddedRightAfterAStartIsNew() throws Exception {
    byte[] log =
        Lines.log(
            line(0, "start"),
            line(1, "voter"),
            line(1.01, "ready"),
            line(1.05, "voter"),
            line(3, "lost"));

    assertThat(faults(log)).extracting(LogFault::critical).containsExactly(true);
  }
}
