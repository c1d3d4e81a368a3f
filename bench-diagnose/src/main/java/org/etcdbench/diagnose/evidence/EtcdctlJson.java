package org.etcdbench.diagnose.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.fault.QuotaUse;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Observation.Alarms;
import org.etcdbench.diagnose.status.Observation.Hash;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Observation.Status;
import org.jspecify.annotations.Nullable;

/** Reads what etcdctl prints with {@code -w json}. */
record EtcdctlJson(Transcript transcript, ClientErrors errors) {
  /** Adds the rows of one value, and ignores the JSON of other programs. */
  void read(JsonNode value) throws EvidenceException {
    JsonNode added = value.path("member");
    if (added.has("ID") && added.has("peerURLs")) {
      transcript.add(
          new Observation.Change(
              id(added.path("ID")),
              MembershipChange.ADDED,
              added.path("isLearner").asBoolean(),
              clusterOf(value)));
    }
    List<Observation> rows = new ArrayList<>();
    for (JsonNode node : value.isArray() ? value : List.of(value)) {
      rows.addAll(rows(node));
    }
    if (!rows.isEmpty()) {
      transcript.beginOutput();
      for (Observation row : rows) {
        transcript.add(row);
      }
      transcript.endOutput();
    }
  }

  private List<Observation> rows(JsonNode node) {
    if (node.path("health").isBoolean() && node.has("endpoint")) {
      return List.of(
          errors.health(
              node.path("endpoint").asText(),
              node.path("health").asBoolean(),
              node.path("took").asText(),
              node.path("error").asText()));
    } else if (node.path("HashKV").has("hash")) {
      return List.of(
          hash(ClientErrors.withoutLogin(node.path("Endpoint").asText()), node.path("HashKV")));
    } else if (node.path("Status").has("dbSize")) {
      return List.of(
          status(ClientErrors.withoutLogin(node.path("Endpoint").asText()), node.path("Status")));
    } else if (isAlarmList(node)) {
      return alarms(node.path("alarms").valueStream().map(EtcdctlJson::alarm).toList());
    }
    return node.path("members")
        .valueStream()
        .filter(one -> one.has("ID") && one.has("peerURLs"))
        .<Observation>map(one -> member(one, clusterOf(node)))
        .toList();
  }

  /** Without alarms, only the header is left, as it is of the response to a write. */
  private boolean isAlarmList(JsonNode node) {
    return node.has("alarms")
        ? node.path("alarms").valueStream().allMatch(one -> one.has("alarm"))
            && (node.has("header") || !node.path("alarms").isEmpty())
        : node.size() == 1 && node.has("header") && transcript.expectsAlarms();
  }

  private List<Observation> alarms(List<ActiveAlarm> alarms) {
    return transcript.isDisarming()
        ? alarms.stream().<Observation>map(Observation.Disarmed::new).toList()
        : List.of(new Alarms(alarms));
  }

  private static Status status(String endpoint, JsonNode status) {
    String id = id(status.at("/header/member_id"));
    return new Status(
        new MemberState(
            endpoint,
            id,
            status.path("version").asText(),
            id.equals(id(status.path("leader"))),
            status.path("isLearner").asBoolean(),
            status.path("raftTerm").asLong(),
            status.path("raftIndex").asLong(),
            MemberState.ifSet(status.path("raftAppliedIndex").asLong()),
            MemberState.ifSet(status.at("/header/revision").asLong()),
            status.path("dbSize").asLong(),
            MemberState.ifSet(status.path("dbSizeInUse").asLong()),
            QuotaUse.quota(status.path("dbSizeQuota").asLong()),
            // etcd 3.3 reports no errors, and omits an unknown leader
            status.has("leader") || status.has("errors")
                ? String.join(", ", texts(status.path("errors")))
                : MemberState.NO_LEADER),
        clusterOf(status));
  }

  private static @Nullable String clusterOf(JsonNode response) {
    return Strings.emptyToNull(id(response.at("/header/cluster_id")));
  }

  private static Listed member(JsonNode member, @Nullable String clusterId) {
    return new Listed(
        new MemberEntry(
            id(member.path("ID")),
            member.path("name").asText(),
            texts(member.path("peerURLs")),
            texts(member.path("clientURLs")),
            member.path("isLearner").asBoolean()),
        true,
        clusterId);
  }

  private Hash hash(String endpoint, JsonNode hash) {
    // without hash_revision, which 3.6 added, the current revision was hashed unless --rev is given
    long last =
        hash.path("hash_revision")
            .asLong(transcript.prompt().revision().orElse(hash.at("/header/revision").asLong()));
    return new Hash(
        endpoint,
        Strings.emptyToNull(id(hash.at("/header/member_id"))),
        clusterOf(hash),
        hash.path("hash").asLong(),
        last > 0 ? new Observation.Revisions(hash.path("compact_revision").asLong(), last) : null);
  }

  /** The numbers are those of {@code AlarmType} in etcd's {@code rpc.proto}. */
  private static ActiveAlarm alarm(JsonNode alarm) {
    String kind = alarm.path("alarm").asText();
    return new ActiveAlarm(
        alarm.has("memberID") ? id(alarm.path("memberID")) : "0",
        Map.of("1", "NOSPACE", "2", "CORRUPT").getOrDefault(kind, kind));
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  /** IDs are decimal numbers, or hexadecimal strings with {@code --hex}. */
  private static String id(JsonNode id) {
    boolean decimal = id.isIntegralNumber() || id.asText().matches("\\d{17,20}");
    return decimal ? new BigInteger(id.asText()).toString(16) : id.asText();
  }
}
