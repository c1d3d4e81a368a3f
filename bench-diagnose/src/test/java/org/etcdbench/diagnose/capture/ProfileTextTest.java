package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the profile generated from a one-minute capture. */
class ProfileTextTest {
  private static final WriteTotals WRITES = new WriteTotals(1980, 40, 900_000, 1980);

  private final KeySet leases = Sets.of("/registry/leases", 100, 0, 600, 0, 870);
  private final KeySet pods = Sets.of("/registry/pods", 50, 30, 120, 24, 10_000);
  private final KeySet secrets = Sets.of("/registry/secrets", 1204, 0, 0, 0, 3000);

  private static ClientCalls calls(double ranges, double puts, double txns) {
    return new ClientCalls(ranges, puts, txns, 0.25, 12, new ClientCalls.Sent(0, 0, 0, 0), true);
  }

  private static CapturedActivity activity(
      String place, List<KeySet> sets, @Nullable WriteTotals writes, @Nullable ClientCalls calls) {
    return new CapturedActivity(
        "3 members of etcd 3.5.16",
        place,
        Instant.parse("2026-12-24T10:00:00Z"),
        Duration.ofSeconds(60),
        sets,
        writes,
        calls,
        List.of("m3 does not answer"),
        false);
  }

  private static String text(CapturedActivity activity) {
    return ProfileText.of(activity, LoadShares.of(activity));
  }

  private static JsonNode profile(String text) throws Exception {
    return new YAMLMapper().readTree(text);
  }

  private static List<String> calls(JsonNode profile) {
    List<String> calls = new ArrayList<>();
    profile.at("/scenarios/0/mix").forEach(call -> calls.add(call.toString()));
    return calls;
  }

  @Test
  void hasTheRatesAndSizesOfWhatWasSeen() throws Exception {
    CapturedActivity activity =
        activity("etcd-1", List.of(leases, pods, secrets), WRITES, calls(5, 0, 12.5));

    JsonNode profile = profile(text(activity));

    assertThat(calls(profile))
        .containsExactly(
            "{\"keys\":\"registry-leases\",\"operation\":\"txn\",\"rate\":10,"
                + "\"key-size\":23,\"key-space\":100,\"value-size\":870}",
            "{\"keys\":\"registry-pods\",\"operation\":\"txn\",\"rate\":2,"
                + "\"key-size\":21,\"key-space\":56,\"value-size\":10000}",
            "{\"keys\":\"registry-pods\",\"operation\":\"create\",\"rate\":0.4}",
            "{\"keys\":\"registry-pods\",\"operation\":\"remove\",\"rate\":0.4}",
            "{\"keys\":\"registry-leases\",\"operation\":\"range\",\"rate\":3.88}",
            "{\"keys\":\"registry-pods\",\"operation\":\"range\",\"rate\":1.12}");
    assertThat(profile.at("/description").asText())
        .isEqualTo(
            "workload of the cluster at etcd-1, captured on 2026-12-24 from 10:00 to 10:01 UTC");
  }

  @Test
  void marksEachFigureAsMeasuredSampledOrAssumed() {
    assertThat(text(activity("etcd-1", List.of(leases, pods, secrets), WRITES, calls(5, 0, 12.5))))
        .contains(
            "# m3 does not answer\n",
            "# /registry/leases: 100 keys, 10 updates/s (measured)\n",
            "mean 870 (600 writes, measured); median 870, p90 870, largest 870 (100 keys, sampled)",
            "# Not reproduced by this profile: 12 watches, 0.25 new leases/s (measured)\n",
            "# 5 reads/s (measured); the keys read and the number of keys per read are assumed\n",
            "# Omitted because no writes were observed: /registry/secrets (1,204 keys, about 3.5 MiB)\n");
  }

  @Test
  void apportionsCountersWhenWritesCannotBeWatched() throws Exception {
    KeySet unwatched = Sets.of("/registry/leases", 100, 0, 0, 0, 870);
    CapturedActivity activity =
        activity("etcd-1", List.of(unwatched, secrets), null, calls(13.04, 1.304, 0));

    assertThat(calls(profile(text(activity))))
        .containsExactly(
            "{\"keys\":\"registry-secrets\",\"operation\":\"put\",\"rate\":1.2,"
                + "\"key-size\":24,\"key-space\":1204,\"value-size\":3000}",
            "{\"keys\":\"registry-leases\",\"operation\":\"put\",\"rate\":0.1,"
                + "\"key-size\":23,\"key-space\":100,\"value-size\":870}",
            "{\"keys\":\"registry-secrets\",\"operation\":\"range\",\"rate\":12}",
            "{\"keys\":\"registry-leases\",\"operation\":\"range\",\"rate\":1}");
  }

  @Test
  void assumesTransactionsForKubernetesKeysWithoutMetrics() {
    KeySet users = Sets.of("/users/*", 100, 0, 60, 0, 10);

    assertThat(text(activity("etcd-1", List.of(leases, users), WRITES, null)))
        .contains("keys: registry-leases, operation: txn, rate: 10,")
        .contains("keys: users, operation: put, rate: 1,")
        .contains("# The choice of put or txn for each prefix is assumed\n");
  }

  @Test
  void putsTheSmallestOfManyKindsTogether() throws Exception {
    List<KeySet> sets = new ArrayList<>(List.of(leases));
    for (int i = 0; i < 30; i++) {
      sets.add(Sets.of("/registry/kind" + i, 10, 0, 6 + i, 0, 100));
    }

    String text = text(activity("etcd-1", sets, WRITES, null));
    List<String> calls = calls(profile(text));

    assertThat(calls).hasSize(LoadShares.MAX_SETS + 1);
    // Each merged set has 6 to 21 writes per minute.
    assertThat(calls.get(LoadShares.MAX_SETS))
        .contains("\"keys\":\"others-16-prefixes\"", "\"rate\":3.6", "\"key-space\":160");
    assertThat(text).doesNotContain("Omitted");
  }

  @Test
  void staysValidWithUnusualHostAndKeyNames() throws Exception {
    KeySet yes = Sets.of("/yes", 1, 0, 60, 0, 10);
    KeySet number = Sets.of("#123456", 1, 0, 59, 0, 10);
    KeySet power = Sets.of("#12e456", 1, 0, 59, 0, 10);
    KeySet same = Sets.of("/registry-pods/*", 1, 0, 58, 0, 10);

    JsonNode profile =
        profile(
            text(
                activity(
                    "a\": {b} # 'c\n- d", List.of(yes, number, power, same, pods), WRITES, null)));

    assertThat(profile.at("/description").asText()).contains("a\": {b} # 'c\n- d, captured on");
    assertThat(profile.at("/scenarios/0/mix").findValues("keys"))
        .allMatch(JsonNode::isTextual)
        .extracting(JsonNode::asText)
        .containsExactly(
            "registry-pods",
            "registry-pods",
            "registry-pods",
            "yes",
            "keys-123456",
            "keys-12e456",
            "registry-pods-2");
  }

  @Test
  void imitatesTheApiServersThatKeepAKeyAndLetsTheirEventsExpire() throws Exception {
    KeySet servers = Sets.of("/registry/masterleases", 2, 0, 12, 0, 130);
    KeySet events = Sets.of("/registry/events", 100);
    IntStream.range(0, 120)
        .forEach(
            i -> events.changed(new byte[20], new KeyChange(KeyChange.Kind.CREATED, 1000, true)));

    JsonNode profile =
        profile(
            text(
                activity(
                    "etcd-1", List.of(leases, servers, events), WRITES, calls(2.94, 0, 12.2))));

    assertThat(profile.at("/api-servers").asInt()).isEqualTo(2);
    assertThat(profile.findValuesAsText("operation")).containsExactly("txn", "create-leased");
    assertThat(profile.findValuesAsText("rate")).containsExactly("10", "2");
  }

  @Test
  void leavesTheCompactionKeyToTheApiServersAndMakesTinyValuesWatchable() throws Exception {
    KeySet servers = Sets.of("/registry/masterleases", 2, 0, 12, 0, 130);
    KeySet tiny = Sets.of("/registry/flags", 5, 0, 60, 0, 3);
    KeySet compaction = new KeySet("#d5fcbd");
    byte[] key = "compact_rev_key".getBytes(StandardCharsets.UTF_8);
    compaction.addKey(key);
    compaction.changed(key, new KeyChange(KeyChange.Kind.UPDATED, 5, false));

    JsonNode profile =
        profile(
            text(
                activity(
                    "etcd-1", List.of(servers, tiny, compaction), WRITES, calls(2.94, 0, 1.2))));

    assertThat(profile.findValuesAsText("keys")).containsExactly("registry-flags");
    assertThat(profile.findValuesAsText("value-size")).containsExactly("24");
  }

  @Test
  void undeletedKeysCreatedByTransactionsAreNotPut() throws Exception {
    KeySet growing = Sets.of("/registry/jobs", 10, 60, 0, 0, 100);

    JsonNode profile = profile(text(activity("etcd-1", List.of(growing), WRITES, calls(0, 0, 1))));

    assertThat(profile.findValuesAsText("operation")).containsExactly("txn");
  }
}
