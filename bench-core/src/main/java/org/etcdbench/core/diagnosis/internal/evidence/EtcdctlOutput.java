package org.etcdbench.core.diagnosis.internal.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.diagnosis.internal.HashRules;
import org.etcdbench.core.diagnosis.internal.MemberState;
import org.etcdbench.core.diagnosis.internal.StatusRules;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * Reads {@code endpoint status}, {@code health} and {@code hashkv}, {@code member list} and {@code
 * alarm list} of etcdctl 3.3 to 3.7, as tables, text or JSON. The columns are those of its {@code
 * printer.go}.
 */
final class EtcdctlOutput {
  private static final List<String> STATUS_3_3 =
      List.of("endpoint", "id", "version", "db size", "is leader", "raft term", "raft index");
  private static final List<String> STATUS_3_4 =
      List.of(
          "endpoint",
          "id",
          "version",
          "db size",
          "is leader",
          "is learner",
          "raft term",
          "raft index",
          "raft applied index",
          "errors");
  private static final List<String> STATUS_3_6 =
      List.of(
          "endpoint",
          "id",
          "version",
          "storage version",
          "db size",
          "in use",
          "percentage not in use",
          "quota",
          "is leader",
          "is learner",
          "raft term",
          "raft index",
          "raft applied index",
          "errors");
  private static final List<String> MEMBERS =
      List.of("id", "status", "name", "peer addrs", "client addrs", "is learner");

  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,4}(?:\\.\\d)?) ?([kMGT]?)B", Pattern.CASE_INSENSITIVE);
  private static final Pattern STATUS_LINE =
      Pattern.compile("\\S{1,300}, [0-9a-f]{1,16}, v?\\d\\.\\d.*");
  private static final Pattern MEMBER_LINE = Pattern.compile("[0-9a-f]{1,16}, (?:un)?started, .*");
  private static final Pattern HEALTH_LINE =
      Pattern.compile("(\\S{1,300}) is (un)?healthy: (?:failed to commit proposal: )?(.*)");
  static final Pattern ALARM_LINE =
      Pattern.compile("(?:memberID:\\d{1,20} {1,3})?alarm:[A-Z]{1,20}");
  static final Pattern HASH_LINE =
      Pattern.compile("\\S{1,300}:\\d{1,5}, \\d{1,10}(?:, \\d{1,19})?");
  private static final Pattern FAILURE_LINE =
      Pattern.compile("Failed to get the (status|hash) of endpoint (\\S{1,300}) \\((.*)\\)");

  /** The columns on the downgrade that follow the errors from 3.6. */
  private static final Pattern DOWNGRADE =
      Pattern.compile("(?:^|, ?)[\\d.]{0,12}, ?(?:true|false)$");

  /** etcdctl prints only "context deadline exceeded", and logs the reason before that. */
  private static final Pattern RETRY_LINE =
      Pattern.compile(
          "\\{.{0,300}\"target\":\"[^\"]{0,300}/([^\"/]{1,300})\".{0,100}\"error\":\"(.{1,2000})\"\\}");

  private static final Pattern TRANSPORT_ERROR = Pattern.compile("transport: ([^\"]*[^\"\\\\])");

  static final int MAX_ERROR_CHARS = 2000;

  /** Far more than a cluster has. It bounds the time of the rules that compare members. */
  private static final int MAX_MEMBERS = 200;

  private final String source;
  private final StatusRules rules;

  /** Why a connection failed, by host and port. */
  private final Map<String, String> reasons = new HashMap<>();

  private int rows;

  private EtcdctlOutput(String source, StatusRules rules) {
    this.source = source;
    this.rules = rules;
  }

  /** Adds what the text reports to the rules, and returns the number of rows. */
  static int read(String source, String text, StatusRules rules) throws EvidenceException {
    EtcdctlOutput output = new EtcdctlOutput(source, rules);
    EtcdctlTables tables = new EtcdctlTables();
    int count = 0;
    for (String raw : Splitter.on('\n').split(text)) {
      int number = ++count;
      String line = CharMatcher.anyOf(" \t>").trimLeadingFrom(raw).strip();
      output.atLine(number, () -> tables.read(number, line));
      output.atLine(number, () -> output.line(line));
    }
    for (EtcdctlTables.Row row : tables.rows()) {
      output.atLine(row.line(), () -> output.row(row.headings(), row.cells()));
    }
    for (JsonNode node : EmbeddedJson.objects(text)) {
      output.json(node);
      output.requireFewMembers();
    }
    return output.rows;
  }

  private void atLine(int number, Runnable reading) throws EvidenceException {
    try {
      reading.run();
    } catch (IllegalArgumentException e) {
      throw new EvidenceException(
          source + ", line " + number,
          e.getMessage() + "; paste whole lines, as etcdctl prints them");
    }
    requireFewMembers();
  }

  private void requireFewMembers() throws EvidenceException {
    if (rules.size() > MAX_MEMBERS) {
      throw new EvidenceException(
          source, "has more than " + MAX_MEMBERS + " members; pass the output of one cluster");
    }
  }

  private void line(String line) {
    Matcher health = HEALTH_LINE.matcher(line);
    Matcher failure = FAILURE_LINE.matcher(line);
    Matcher retry = RETRY_LINE.matcher(line);
    if (health.matches()) {
      health(health.group(1), health.group(2) == null, health.group(3));
    } else if (failure.matches() && failure.group(1).equals("status")) {
      health(failure.group(2), false, failure.group(3));
    } else if (failure.matches()) {
      rows++;
      rules.hashes().failed(failure.group(2));
    } else if (retry.matches()) {
      retry(retry.group(1), retry.group(2));
    } else if (ALARM_LINE.matcher(line).matches()) {
      rows += rules.alarms().addFrom(line) ? 1 : 0;
    } else if (HASH_LINE.matcher(line).matches()) {
      row(List.of("endpoint", "hash"), Splitter.on(", ").splitToList(line));
    } else if (MEMBER_LINE.matcher(line).matches()) {
      row(MEMBERS, Splitter.onPattern(", |,$").limit(MEMBERS.size()).splitToList(line));
    } else if (STATUS_LINE.matcher(line).matches()) {
      statusLine(line);
    }
  }

  private void retry(String address, String error) {
    Matcher transport = TRANSPORT_ERROR.matcher(error.replace("\\\\\\\"", "'"));
    if (error.contains("rpc not supported for learner")) {
      rules.learner(address);
    } else if (transport.find()) {
      reasons.put(address, transport.group(1));
    }
  }

  private void statusLine(String line) {
    List<String> cells = Splitter.on(',').trimResults().splitToList(line);
    boolean before36 = cells.size() > 3 && SIZE.matcher(cells.get(3)).matches();
    List<String> names =
        !before36
            ? STATUS_3_6
            : cells.size() == STATUS_3_3.size() && cells.get(5).matches("\\d+")
                ? STATUS_3_3
                : STATUS_3_4;
    // otherwise the last number may be cut short
    if (cells.size() < names.size() || (!before36 && !DOWNGRADE.matcher(line).find())) {
      throw new IllegalArgumentException("the status has too few columns");
    }
    String row = before36 ? line : DOWNGRADE.matcher(line).replaceFirst("");
    row(names, Splitter.on(',').trimResults().limit(names.size()).splitToList(row));
  }

  private void row(List<String> names, List<String> cells) {
    Map<String, String> row = new HashMap<>();
    for (int i = 0; i < Math.min(names.size(), cells.size()); i++) {
      // cluster status has the longer heading
      row.put(names.get(i).replace("db size in use", "in use"), cells.get(i));
    }
    UnaryOperator<String> cell = name -> row.getOrDefault(name, "");
    String endpoint = cell.apply("endpoint");
    if (names.contains("health")) {
      health(endpoint, Boolean.parseBoolean(cell.apply("health")), cell.apply("error"));
    } else if (names.contains("peer addrs")) {
      List<String> urls =
          Splitter.on(',').omitEmptyStrings().splitToList(cell.apply("client addrs"));
      add(
          new MemberEntry(
              cell.apply("id"),
              cell.apply("name"),
              List.of(),
              urls,
              Boolean.parseBoolean(cell.apply("is learner"))));
    } else if (names.contains("hash") && !cell.apply("hash").isEmpty()) {
      add(new HashRules.Hash(endpoint, whole("hash", cell), null));
    } else if (names.contains("db size") && cell.apply("id").isEmpty()) {
      health(endpoint, false, cell.apply("errors"));
    } else if (names.contains("db size")) {
      add(
          new MemberState(
              endpoint,
              cell.apply("id"),
              cell.apply("version"),
              Boolean.parseBoolean(cell.apply("is leader")),
              Boolean.parseBoolean(cell.apply("is learner")),
              whole("raft index", cell),
              names.contains("raft applied index")
                  ? MemberState.ifSet(whole("raft applied index", cell))
                  : null,
              null,
              bytes(cell.apply("db size")),
              row.containsKey("in use") ? MemberState.ifSet(bytes(cell.apply("in use"))) : null,
              row.containsKey("quota") ? MemberState.ifSet(bytes(cell.apply("quota"))) : null,
              cell.apply("errors")));
    }
  }

  private static long whole(String name, UnaryOperator<String> cell) {
    String text = cell.apply(name);
    if (!text.matches("\\d{1,18}")) {
      throw new IllegalArgumentException(
          "the " + name + " must be a whole number, got: '" + text + "'");
    }
    return Long.parseLong(text);
  }

  private static long bytes(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw new IllegalArgumentException("a size must be like 25 MB, got: '" + text + "'");
    }
    int power =
        size.group(2).isEmpty() ? 0 : "KMGT".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
    return Math.round(Double.parseDouble(size.group(1)) * Math.pow(1000, power));
  }

  private void json(JsonNode node) {
    JsonNode status = node.path("Status");
    if (node.has("health") && node.has("endpoint")) {
      health(
          node.path("endpoint").asText(),
          node.path("health").asBoolean(),
          node.path("error").asText());
    } else if (node.path("HashKV").has("hash")) {
      hash(node.path("Endpoint").asText(), node.path("HashKV"));
    } else if (node.has("alarms")) {
      rows++;
      rules.alarms().add(node.path("alarms").valueStream().map(EtcdctlOutput::alarm).toList());
    } else if (status.has("dbSize")) {
      String id = id(status.at("/header/member_id"));
      rules.clusterId(id(status.at("/header/cluster_id")));
      add(
          new MemberState(
              node.path("Endpoint").asText(),
              id,
              status.path("version").asText(),
              id.equals(id(status.path("leader"))),
              status.path("isLearner").asBoolean(),
              status.path("raftIndex").asLong(),
              MemberState.ifSet(status.path("raftAppliedIndex").asLong()),
              MemberState.ifSet(status.at("/header/revision").asLong()),
              status.path("dbSize").asLong(),
              MemberState.ifSet(status.path("dbSizeInUse").asLong()),
              MemberState.ifSet(status.path("dbSizeQuota").asLong()),
              // etcd 3.3 reports no errors, and omits an unknown leader
              status.has("leader") || status.has("errors")
                  ? String.join(", ", texts(status.path("errors")))
                  : "no leader"));
    }
    for (JsonNode member : Iterables.filter(node.path("members"), one -> one.has("ID"))) {
      add(
          new MemberEntry(
              id(member.path("ID")),
              member.path("name").asText(),
              List.of(),
              texts(member.path("clientURLs")),
              member.path("isLearner").asBoolean()));
    }
  }

  private void hash(String endpoint, JsonNode hash) {
    // without hash_revision, which 3.6 added, equal current revisions imply equal hashed ones
    long last = hash.path("hash_revision").asLong(hash.at("/header/revision").asLong());
    add(
        new HashRules.Hash(
            endpoint,
            hash.path("hash").asLong(),
            last > 0
                ? new HashRules.Revisions(hash.path("compact_revision").asLong(), last)
                : null));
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

  private void health(String endpoint, boolean healthy, String error) {
    rows++;
    String reason =
        reasons.getOrDefault(
            endpoint.substring(endpoint.lastIndexOf('/') + 1),
            error.isEmpty() ? "unhealthy" : error);
    rules.health(endpoint, healthy ? "" : Ascii.truncate(reason, MAX_ERROR_CHARS, "..."));
  }

  private void add(HashRules.Hash hash) {
    rows++;
    rules.hashes().add(hash);
  }

  private void add(MemberState state) {
    rows++;
    rules.add(state);
  }

  private void add(MemberEntry entry) {
    rows++;
    rules.add(entry);
  }
}
