package org.etcdbench.core.internal.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.internal.diagnosis.MemberState;
import org.etcdbench.core.internal.diagnosis.StatusRules;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * Reads {@code endpoint status}, {@code endpoint health} and {@code member list} of etcdctl 3.3 to
 * 3.7, as tables, text or JSON. The columns are those of its {@code printer.go}.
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
  private static final Pattern FAILURE_LINE =
      Pattern.compile("Failed to get the status of endpoint (\\S{1,300}) \\((.*)\\)");

  /** The columns on the downgrade that follow the errors from 3.6. */
  private static final Pattern DOWNGRADE =
      Pattern.compile("(?:^|, ?)[\\d.]{0,12}, ?(?:true|false)$");

  private final StatusRules rules;
  private List<String> headings = List.of();
  private int rows;

  private EtcdctlOutput(StatusRules rules) {
    this.rules = rules;
  }

  /** Adds what the text reports to the rules, and returns the number of rows. */
  static int read(String source, String text, StatusRules rules) throws EvidenceException {
    EtcdctlOutput output = new EtcdctlOutput(rules);
    int number = 0;
    for (String line : Splitter.on('\n').split(text)) {
      number++;
      try {
        output.line(CharMatcher.anyOf(" \t>").trimLeadingFrom(line).strip());
      } catch (IllegalArgumentException e) {
        throw new EvidenceException(
            source + ", line " + number,
            e.getMessage() + "; paste whole lines, as etcdctl prints them");
      }
    }
    EmbeddedJson.objects(text).forEach(output::json);
    return output.rows;
  }

  private void line(String line) {
    Matcher health = HEALTH_LINE.matcher(line);
    Matcher failure = FAILURE_LINE.matcher(line);
    if (line.startsWith("|")) {
      tableLine(line);
    } else if (health.matches()) {
      health(health.group(1), health.group(2) == null, health.group(3));
    } else if (failure.matches()) {
      health(failure.group(1), false, failure.group(2));
    } else if (MEMBER_LINE.matcher(line).matches()) {
      row(MEMBERS, Splitter.onPattern(", |,$").limit(MEMBERS.size()).splitToList(line));
    } else if (STATUS_LINE.matcher(line).matches()) {
      List<String> cells = Splitter.on(',').trimResults().splitToList(line);
      boolean before36 = cells.size() > 3 && SIZE.matcher(cells.get(3)).matches();
      List<String> names =
          !before36
              ? STATUS_3_6
              : cells.size() == STATUS_3_3.size() && cells.get(5).matches("\\d+")
                  ? STATUS_3_3
                  : STATUS_3_4;
      String row = before36 ? line : DOWNGRADE.matcher(line).replaceFirst("");
      row(names, Splitter.on(',').trimResults().limit(names.size()).splitToList(row));
    }
  }

  private void tableLine(String line) {
    List<String> cells = Splitter.on('|').trimResults().splitToList(line.substring(1));
    String first = cells.get(0).toLowerCase(Locale.ROOT);
    if (first.equals("endpoint") || first.equals("id")) {
      headings = cells.stream().map(cell -> cell.toLowerCase(Locale.ROOT)).toList();
    } else if (first.isEmpty() && headings.contains("errors") && cells.size() == headings.size()) {
      // etcdctl wraps long errors into further lines, which may hold the name of an alarm
      rules.moreErrors(cells.get(headings.indexOf("errors")));
    } else if (!first.matches("[-: ]*") && !headings.isEmpty()) {
      if (cells.size() != headings.size()) {
        throw new IllegalArgumentException("the row does not have the columns of its heading");
      }
      row(headings, cells);
    }
  }

  private void row(List<String> names, List<String> cells) {
    Map<String, String> row = new HashMap<>();
    for (int i = 0; i < Math.min(names.size(), cells.size()); i++) {
      row.put(names.get(i), cells.get(i));
    }
    UnaryOperator<String> cell = name -> row.getOrDefault(name, "");
    if (names.contains("health")) {
      health(
          cell.apply("endpoint"), Boolean.parseBoolean(cell.apply("health")), cell.apply("error"));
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
    } else if (names.contains("db size")) {
      add(
          new MemberState(
              cell.apply("endpoint"),
              cell.apply("id"),
              cell.apply("version"),
              Boolean.parseBoolean(cell.apply("is leader")),
              index(cell.apply("raft index")),
              names.contains("raft applied index")
                  ? MemberState.ifSet(index(cell.apply("raft applied index")))
                  : null,
              bytes(cell.apply("db size")),
              names.contains("in use") ? MemberState.ifSet(bytes(cell.apply("in use"))) : null,
              names.contains("quota") ? MemberState.ifSet(bytes(cell.apply("quota"))) : null,
              cell.apply("errors")));
    }
  }

  private static long index(String text) {
    if (!text.matches("\\d{1,18}")) {
      throw new IllegalArgumentException(
          "a raft index must be a whole number, got: '" + text + "'");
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
    } else if (status.has("dbSize")) {
      String id = id(status.at("/header/member_id"));
      rules.clusterId(id(status.at("/header/cluster_id")));
      add(
          new MemberState(
              node.path("Endpoint").asText(),
              id,
              status.path("version").asText(),
              id.equals(id(status.path("leader"))),
              status.path("raftIndex").asLong(),
              MemberState.ifSet(status.path("raftAppliedIndex").asLong()),
              status.path("dbSize").asLong(),
              MemberState.ifSet(status.path("dbSizeInUse").asLong()),
              MemberState.ifSet(status.path("dbSizeQuota").asLong()),
              // etcd 3.3 reports no errors, and omits an unknown leader
              status.has("leader") || status.has("errors")
                  ? String.join(", ", texts(status.path("errors")))
                  : "no leader"));
    }
    for (JsonNode member : node.path("members")) {
      add(
          new MemberEntry(
              id(member.path("ID")),
              member.path("name").asText(),
              List.of(),
              texts(member.path("clientURLs")),
              member.path("isLearner").asBoolean()));
    }
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  /** IDs are decimal numbers, or hexadecimal strings with {@code --hex}. */
  private static String id(JsonNode id) {
    return id.isIntegralNumber() ? id.bigIntegerValue().toString(16) : id.asText();
  }

  private void health(String endpoint, boolean healthy, String error) {
    rows++;
    rules.health(endpoint, healthy ? "" : error.isEmpty() ? "unhealthy" : error);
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
