package org.etcdbench.diagnose.evidence;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.AlarmText;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Observation.Alarms;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Hash;
import org.etcdbench.diagnose.status.Observation.Request;
import org.etcdbench.diagnose.status.Observation.Status;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code endpoint status}, {@code health} and {@code hashkv}, {@code member list} and {@code
 * alarm list} of etcdctl 3.3 to 3.7, as tables or text. The columns are those of its {@code
 * printer.go}.
 */
final class EtcdctlOutput implements EtcdctlTables.Receiver {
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

  private static final String HASH_REVISION = "hash revision";

  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,4}(?:\\.\\d)?) ?([kMGTPE]?)B", Pattern.CASE_INSENSITIVE);

  private static final Pattern STATUS_LINE =
      Pattern.compile("\\S{1,300}, [0-9a-f]{1,16}, v?\\d\\.\\d.*");
  private static final Pattern MEMBER_LINE = Pattern.compile("[0-9a-f]{1,16}, (?:un)?started, .*");
  private static final Pattern HASH_LINE =
      Pattern.compile("(\\S{1,300}:\\d{1,5}), (\\d{1,10})(?:, (\\d{1,18}))?");
  private static final Pattern HEALTH_LINE =
      Pattern.compile(
          "(\\S{1,300}) is (un)?healthy: (failed to commit proposal: |successfully committed proposal: )?(?:took = )?(.*)");
  private static final Pattern ALARM_LINE =
      Pattern.compile("(?:memberID:\\d{1,20} {1,3})?alarm:(?:NOSPACE|CORRUPT)");
  private static final Pattern FAILURE_LINE =
      Pattern.compile("Failed to get the (status|hash) of endpoint (\\S{1,300}) \\((.*)\\)");
  private static final Pattern CHANGE_LINE =
      Pattern.compile(
          "Member +([0-9a-f]{1,16}) (added (?:as learner )?to|removed from|promoted in) cluster +([0-9a-f]{1,16})");

  /** The lines of health checks and hashes are so short that other programs print them too. */
  private static final Pattern ETCD_ADDRESS =
      Pattern.compile(".*:\\d{0,2}379|(?:https?|unixs?)://.*");

  /**
   * The row of {@code talosctl etcd status}. Newer versions have two versions before the errors.
   */
  private static final Pattern TALOS_LINE =
      Pattern.compile(
          "(?:(?<node>\\S{1,300})\\s+)?(?<id>[0-9a-f]{1,16})\\s+(?<size>[\\d.]{1,6} \\w?B)\\s+(?<used>[\\d.]{1,6} \\w?B) \\([\\d.]{1,8}%\\)\\s+(?<leader>[0-9a-f]{1,16})\\s+(?<index>\\d{1,18})\\s+(?<term>\\d{1,18})\\s+(?<applied>\\d{1,18})\\s+(?<learner>true|false)(?:\\s+(?<version>\\d\\.\\d\\S*))?(?:\\s+\\d\\.\\d\\S*)?\\s*(?<errors>.*)");

  /** The columns on the downgrade that follow the errors from 3.6. */
  private static final Pattern DOWNGRADE =
      Pattern.compile("(?:^|, ?)[\\d.]{0,12}, ?(?:true|false)$");

  private final Transcript transcript;
  private final ClientErrors errors;
  private final EtcdctlTables tables = new EtcdctlTables(this);

  EtcdctlOutput(Transcript transcript, ClientErrors errors) {
    this.transcript = transcript;
    this.errors = errors;
  }

  /**
   * Reads a line without its indent, and returns whether etcdctl printed it.
   *
   * @throws IllegalArgumentException if it is an incomplete row
   */
  boolean read(String line, long number) throws EvidenceException {
    if (tables.read(line, number)) {
      return true;
    }
    // the first word rules out most lines of other programs without a pattern
    int space = line.indexOf(' ');
    if (space > 0 && line.charAt(space - 1) == ',') {
      return commaSeparated(line);
    }
    if (line.startsWith(" is ", space)) {
      return healthLine(line);
    }
    return (line.startsWith("Failed to get") && failureLine(line))
        || (line.startsWith("Member ") && changeLine(line))
        || ((line.startsWith("memberID:") || line.startsWith("alarm:")) && alarmLine(line));
  }

  /** Ends a table that lacks its last border. */
  void endTable() throws EvidenceException {
    tables.end();
  }

  private boolean commaSeparated(String line) throws EvidenceException {
    Matcher hash = HASH_LINE.matcher(line);
    if (hash.matches() && (isEtcd(hash.group(1)) || transcript.prompt().has("hashkv"))) {
      row(
          List.of("endpoint", "hash", HASH_REVISION),
          List.of(hash.group(1), hash.group(2), Strings.nullToEmpty(hash.group(3))));
    } else if (MEMBER_LINE.matcher(line).matches()) {
      row(MEMBERS, Splitter.onPattern(", |,$").limit(MEMBERS.size()).splitToList(line));
    } else if (STATUS_LINE.matcher(line).matches()) {
      statusLine(line);
    } else {
      return false;
    }
    return true;
  }

  private static boolean isEtcd(String address) {
    return ETCD_ADDRESS.matcher(address).matches();
  }

  private boolean healthLine(String line) throws EvidenceException {
    Matcher health = HEALTH_LINE.matcher(line);
    if (!health.matches()
        || !(health.group(3) != null
            || health.group(1).endsWith("379")
            || transcript.prompt().has("endpoint health"))) {
      return false;
    }
    transcript.add(
        errors.health(health.group(1), health.group(2) == null, health.group(4), health.group(4)));
    return true;
  }

  private boolean failureLine(String line) throws EvidenceException {
    Matcher failure = FAILURE_LINE.matcher(line);
    if (failure.matches()) {
      Request request = failure.group(1).equals("status") ? Request.STATUS : Request.HASH;
      transcript.add(errors.failure(failure.group(2), request, failure.group(3)));
    }
    return failure.matches();
  }

  private boolean changeLine(String line) throws EvidenceException {
    Matcher change = CHANGE_LINE.matcher(line);
    if (change.matches()) {
      MembershipChange kind =
          switch (change.group(2)) {
            case "removed from" -> MembershipChange.REMOVED;
            case "promoted in" -> MembershipChange.PROMOTED;
            default -> MembershipChange.ADDED;
          };
      // before 3.6, only the command shows the role
      boolean learner = line.contains("as learner") || transcript.prompt().has("--learner");
      transcript.add(
          new Change(
              change.group(1), kind, kind == MembershipChange.ADDED && learner, change.group(3)));
    }
    return change.matches();
  }

  /** {@code alarm disarm} prints the alarms that it cleared, just like {@code alarm list}. */
  private boolean alarmLine(String line) throws EvidenceException {
    if (!ALARM_LINE.matcher(line).matches()) {
      return false;
    }
    List<ActiveAlarm> alarms = AlarmText.parse(line);
    transcript.add(
        transcript.isDisarming() ? new Observation.Disarmed(alarms.get(0)) : new Alarms(alarms));
    return true;
  }

  /** Reads a row of {@code talosctl etcd status}, and returns whether the line is one. */
  boolean readTalos(String line) throws EvidenceException {
    Matcher row = TALOS_LINE.matcher(line);
    if (!row.matches()) {
      return false;
    }
    // Talos pads the IDs with zeros
    String id = new BigInteger(row.group("id"), 16).toString(16);
    String leader = new BigInteger(row.group("leader"), 16).toString(16);
    String error = row.group("errors");
    transcript.add(
        new Status(
            new MemberState(
                Objects.requireNonNullElse(row.group("node"), "member " + id),
                id,
                Strings.nullToEmpty(row.group("version")),
                id.equals(leader),
                Boolean.parseBoolean(row.group("learner")),
                Long.parseLong(row.group("term")),
                Long.parseLong(row.group("index")),
                MemberState.ifSet(Long.parseLong(row.group("applied"))),
                null,
                bytes(row.group("size")),
                MemberState.ifSet(bytes(row.group("used"))),
                null,
                leader.equals("0") && error.isEmpty() ? MemberState.NO_LEADER : error),
            null));
    return true;
  }

  private void statusLine(String line) throws EvidenceException {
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

  @Override
  public void begin() {
    transcript.beginOutput();
  }

  @Override
  public void end() {
    transcript.endOutput();
  }

  @Override
  public void row(List<String> names, List<String> cells) throws EvidenceException {
    Map<String, String> row = new HashMap<>();
    for (int i = 0; i < Math.min(names.size(), cells.size()); i++) {
      // cluster status has the longer heading
      row.put(names.get(i).replace("db size in use", "in use"), cells.get(i));
    }
    // omc prints both sizes in one cell
    List<String> sizes =
        Splitter.on('/').trimResults().splitToList(row.getOrDefault("db size/in use", ""));
    if (sizes.size() == 2) {
      row.putAll(Map.of("db size", sizes.get(0), "in use", sizes.get(1)));
    }
    row.computeIfPresent("endpoint", (name, text) -> ClientErrors.withoutLogin(text));
    UnaryOperator<String> cell = name -> row.getOrDefault(name, "");
    String endpoint = cell.apply("endpoint");
    if (names.contains("health")) {
      boolean healthy = Boolean.parseBoolean(cell.apply("health"));
      transcript.add(errors.health(endpoint, healthy, cell.apply("took"), cell.apply("error")));
    } else if (names.contains("peer addrs")) {
      transcript.add(member(cell));
    } else if (names.contains("hash")) {
      transcript.add(
          cell.apply("hash").isEmpty()
              ? errors.failure(endpoint, Request.HASH, cell.apply("error"))
              : new Hash(endpoint, null, null, whole("hash", cell), hashedRevisions(cell)));
    } else if (cell.apply("id").isEmpty()) {
      transcript.add(errors.failure(endpoint, Request.STATUS, cell.apply("errors")));
    } else {
      transcript.add(new Status(state(cell, row.keySet()), null));
    }
  }

  /** etcdctl prints the revision from 3.6, and 0 for a member that does not report it. */
  private Observation.@Nullable Revisions hashedRevisions(UnaryOperator<String> cell) {
    Long printed =
        cell.apply(HASH_REVISION).isEmpty() ? null : MemberState.ifSet(whole(HASH_REVISION, cell));
    return Optional.ofNullable(printed)
        .or(transcript.prompt()::revision)
        .map(last -> new Observation.Revisions(null, last))
        .orElse(null);
  }

  private static Observation member(UnaryOperator<String> cell) {
    Splitter urls = Splitter.on(',').omitEmptyStrings();
    return new Observation.Listed(
        new MemberEntry(
            cell.apply("id"),
            cell.apply("name"),
            urls.splitToList(cell.apply("peer addrs")),
            urls.splitToList(cell.apply("client addrs")),
            Boolean.parseBoolean(cell.apply("is learner"))),
        !cell.apply("is learner").isEmpty(),
        null);
  }

  private static MemberState state(UnaryOperator<String> cell, Set<String> columns) {
    return new MemberState(
        cell.apply("endpoint"),
        cell.apply("id"),
        cell.apply("version"),
        Boolean.parseBoolean(cell.apply("is leader")),
        Boolean.parseBoolean(cell.apply("is learner")),
        columns.contains("raft term") ? whole("raft term", cell) : 0,
        whole("raft index", cell),
        columns.contains("raft applied index")
            ? MemberState.ifSet(whole("raft applied index", cell))
            : null,
        null,
        bytes(cell.apply("db size")),
        columns.contains("in use") ? MemberState.ifSet(bytes(cell.apply("in use"))) : null,
        // a negative quota, which turns the limit off, is printed as 18 EB
        columns.contains("quota") ? MemberState.ifSet(bytes(cell.apply("quota"))) : null,
        cell.apply("errors"));
  }

  private static long whole(String name, UnaryOperator<String> cell) {
    String text = cell.apply(name);
    if (!text.matches("\\d{1,18}")) {
      throw new IllegalArgumentException("the " + name + " must be a whole number");
    }
    return Long.parseLong(text);
  }

  private static long bytes(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw new IllegalArgumentException("a size must be like 25 MB");
    }
    int power =
        size.group(2).isEmpty() ? 0 : "KMGTPE".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
    return Math.round(Double.parseDouble(size.group(1)) * Math.pow(1000, power));
  }
}
