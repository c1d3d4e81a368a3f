package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.profile.TestProfiles.problems;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys {@code existing-keys}, {@code txn-puts} and {@code in-txn}. */
class KeySettingsTest {
  private static Scenario scenario(String keys) throws ProfileException {
    return TestProfiles.plan("scenarios: [{ " + keys + " }]").scenarios().get(0);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Test
  void aPrefixIsReadAsItIsWithoutALimitOrPrefill() throws ProfileException {
    Scenario list = scenario("operation: list, existing-keys: { prefix: /app/ }");
    Workload workload = new Workload(list, "/etcd-bench/run/");

    Request request = workload.newRequests().next(5, 0);

    assertThat(text(request.key())).isEqualTo("/app/");
    assertThat(request.page())
        .satisfies(page -> assertThat(text(page.end())).isEqualTo("/app0"))
        .returns(0, Request.Page::limit);
    assertThat(request.keysMayMiss()).isTrue();
    assertThat(workload.toPrefill()).isEmpty();
    assertThat(ScenarioWrites.count(list)).isZero();
  }

  @Test
  void existingKeysIdentifyARowInPlaceOfSizes() throws ProfileException {
    Scenario foo = scenario("operation: range, existing-keys: { key: foo }");

    assertThat(ScenarioKey.KEY_SET.of(foo)).contains("foo");
    assertThat(ScenarioKey.KEY_SIZE.of(foo)).isEmpty();
    assertThat(ScenarioKey.VALUE_SIZE.of(foo)).isEmpty();
    assertThat(foo.id())
        .isNotEqualTo(scenario("operation: range, existing-keys: { key: bar }").id());
  }

  @Test
  void transactionsWriteConsecutiveKeysAndCountEachOfThem() throws ProfileException {
    String keys = "key-size: 1, key-space: 5, warmup: { iterations: 0 }";
    String length = "measurement: { iterations: 1, total: 10 }";
    Scenario txn = scenario("operation: txn, txn-puts: 3, " + keys + ", " + length);
    Scenario put = scenario("operation: put, " + keys + ", " + length);

    assertThat(text(new Workload(txn, "/").newRequests().next(1, 0).key())).isEqualTo("/3/4/0");
    assertThat(ScenarioWrites.count(txn)).isEqualTo(30);
    assertThat(ScenarioWrites.bytes(txn)).isEqualTo(3 * ScenarioWrites.bytes(put));
  }

  private static Scenario mixWithList(String settings) throws ProfileException {
    return scenario(
        "in-txn: true, key-space: 1, mix: [{ operation: put, share: 50 },"
            + " { operation: list, share: 50, existing-keys: { prefix: '' }"
            + settings
            + " }]");
  }

  @Test
  void aMixReadsExistingKeysAndWritesOnlyUnderThePrefix() throws ProfileException {
    Scenario mix = mixWithList("");
    Workload workload = new Workload(mix, "/run/");

    List<Request> requests =
        LongStream.range(0, 10).mapToObj(i -> workload.newRequests().next(i, 0)).toList();

    assertThat(requests)
        .allMatch(Request::inTxn)
        .extracting(request -> request.operation().label() + " " + text(request.key()))
        .containsOnly("put /run/00000000", "list \0");
    assertThat(mix.kinds().get(1).listed()).isEmpty();
    assertThat(mix.methods()).containsExactly("Txn");
    assertThat(workload.toPrefill()).isEmpty();
  }

  @Test
  void aReadOfExistingKeysPrefillsTheSetThatItNames() throws ProfileException {
    Scenario mix = mixWithList(", keys: filled, key-space: 70");

    assertThat(new Workload(mix, "/run/").toPrefill())
        .singleElement()
        .returns("/run/filled/", set -> set.keys().prefix())
        .returns(70L, set -> set.keys().count());
    assertThat(ScenarioKey.KEY_SPACE.of(mix.kinds().get(1))).contains("70");
  }

  @Test
  void transactionsDistinguishAMix() throws ProfileException {
    assertThat(scenario("mix: { put: 100 }, in-txn: false"))
        .isEqualTo(scenario("mix: { put: 100 }"));
    assertThat(scenario("mix: { put: 100 }, in-txn: true").id())
        .isNotEqualTo(scenario("mix: { put: 100 }").id());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operation: put, existing-keys: { key: a }                   | applies only to range
          operation: history, existing-keys: { key: a }               | applies only to range
          operation: range, existing-keys: { prefix: a }              | range reads one key
          operation: range, existing-keys: { key: "" }                | the length of the key
          operation: range, existing-keys: { key: a }, key-space: 3   | do not apply
          operation: list, existing-keys: { end: a }                  | is missing
          operation: list, existing-keys: { key: a, prefix: b }       | mutually exclusive
          operation: list, existing-keys: { prefix: a, end: b }       | cannot have an end
          mix: { range: 100 }, existing-keys: { key: a }              | on each call
          mix: [{ operation: put, share: 100, existing-keys: { key: a } }] | applies only to range
          mix: [{ operation: list, share: 100, existing-keys: { prefix: a }, key-space: 3 }] | also set keys
          mix: [{ operation: list, share: 100, existing-keys: { prefix: a }, keys: b, value-size: 1MiB }] | would be larger
          mix: { list: 100 }, in-txn: true                            | in-txn applies only to put
          mix: { put: 100 }, in-txn: true, watchers: 1                | cannot be combined with existing-keys
          operation: put, in-txn: true                                | in-txn requires mix
          operation: put, txn-puts: 2                                 | applies only to txn
          operation: txn, txn-puts: 0                                 | txn-puts must be >= 1
          operation: txn, txn-puts: 3, key-space: 2                   | must not exceed key-space
          operation: txn, txn-puts: 100, value-size: 1MiB             | would be larger
          operation: txn, txn-puts: 2, key-order: uniform             | key-order sequential
          operation: txn, txn-puts: 2, watchers: 1                    | mix or watchers
          operation: put, rate: 5, measurement: { total: 10 }         | cannot be combined with rate
          """)
  void refuses(String keys, String reason) {
    assertThat(problems("scenarios: [{ " + keys + " }]"))
        .singleElement()
        .asString()
        .contains(reason);
  }
}
