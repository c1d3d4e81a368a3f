package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.run.load.ReceivedRequests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitCheckTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "jetcd with get(),                    100,   0,   0, false",
    "a socket that blocks in native code,   0, 100,   0, false",
    "a cache with half of its calls hits,  50,   0,  50, false",
    "a future that is dropped,              2,   8,  90, true",
    "the same on a busy machine,            5,  80,  15, true",
    "too few calls to tell,                 0,   0,  19, false"
  })
  void warnsOnlyIfCallsRarelyWait(String code, int parked, int offCpu, int busy, boolean warns) {
    WaitCheck check = new WaitCheck("mine");
    IntStream.range(0, parked).forEach(i -> check.addBlocking(true, 500_000));
    IntStream.range(0, offCpu).forEach(i -> check.addBlocking(false, 80_000));
    IntStream.range(0, busy).forEach(i -> check.addBlocking(false, 1_000));

    assertThat(check.finding("advice", Optional::empty).isPresent()).as(code).isEqualTo(warns);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a request for each call,  100,   0, REQUESTS_NOT_AWAITED",
    "for half of the calls,     50,   0, REQUESTS_NOT_AWAITED",
    "for fewer,                 49,   0, CODE_DID_NOT_WAIT",
    "only those of others,     300, 600, CODE_DID_NOT_WAIT",
    "none,                       0,   0, CODE_SENT_NOTHING"
  })
  void theReceivedRequestsDecideTheFinding(
      String members, long requests, long ofOthers, Finding.Code expected) {
    WaitCheck check = new WaitCheck("mine");
    IntStream.range(0, 100).forEach(i -> check.addBlocking(false, 1_000));

    assertThat(check.finding("", () -> Optional.of(new ReceivedRequests(100, requests, ofOthers))))
        .as(members)
        .map(Finding::code)
        .contains(expected);
    assertThat(check.finding("", Optional::empty))
        .map(Finding::code)
        .contains(Finding.Code.CODE_DID_NOT_WAIT);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a future that completes later,           false,   1000, none,    false",
    "one that completes while preempted,      true,  300000, none,    false",
    "one whose value is a completed future,   false,   1000, done,    false",
    "one whose value is a pending future,     false,   1000, pending, true",
    "a stage that is complete from the start, true,    1000, none,    true"
  })
  void asynchronousCodeWaitsIfItsStageDoes(
      String code, boolean doneAtOnce, long offCpuNs, String value, boolean warns) {
    Map<String, Object> values =
        Map.of(
            "none",
            "response",
            "done",
            CompletableFuture.completedFuture("response"),
            "pending",
            new CompletableFuture<>());
    WaitCheck check = new WaitCheck("mine");
    IntStream.range(0, 100).forEach(i -> check.addAsync(doneAtOnce, offCpuNs, values.get(value)));

    assertThat(check.finding("", Optional::empty).isPresent()).as(code).isEqualTo(warns);
  }

  @Test
  void codeThatBeginsToWaitLaterGetsNoFinding() {
    WaitCheck check = new WaitCheck("mine");
    IntStream.range(0, 1000).filter(WaitCheck::samples).forEach(i -> check.addBlocking(i > 200, 0));

    assertThat(check.finding("", Optional::empty)).isEmpty();
  }
}
