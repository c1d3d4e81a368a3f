package org.etcdbench.diagnose.report;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.RequestGroup;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.report.util.PlainTable;

/** Builds the tables of a log analysis. */
final class LogTables {
  private LogTables() {}

  /**
   * Ranks key prefixes and clients by total request time. Each table also includes the entry with
   * the most bytes.
   */
  static List<PlainTable> rankings(LogAnalysis logs, int rows) {
    return withRows(
        groups("Slow requests by key prefix", "prefix", logs.requests().prefixes(), rows),
        groups("Slow requests by client", "client", logs.requests().clients(), rows));
  }

  /** The warnings and errors that belong to no recognized category. */
  static List<PlainTable> warnings(LogAnalysis logs, int rows) {
    return withRows(
        new PlainTable(
            "Other warnings",
            "",
            List.of("message", "level", "lines"),
            2,
            logs.otherWarnings().stream()
                .limit(rows)
                .map(
                    one ->
                        List.of(
                            one.example(),
                            one.routine() ? "routine" : one.error() ? "error" : "warn",
                            Units.number(one.count())))
                .toList()));
  }

  /** The slowest requests, and the counts of each member. */
  static List<PlainTable> details(LogAnalysis logs) {
    List<LogCount> kinds =
        Stream.of(LogCount.values()).filter(kind -> logs.count(kind) > 0).toList();
    return withRows(
        new PlainTable(
            "Slowest request of each kind",
            "",
            List.of("prefix", "type", "cost", "member", "ended (UTC)", "time", "keys", "size"),
            5,
            logs.requests().worst().stream().map(LogTables::row).toList()),
        new PlainTable(
            "Events by member",
            "",
            Stream.concat(Stream.of("member"), kinds.stream().map(kind -> kind.noun(2))).toList(),
            1,
            logs.members().stream()
                .filter(member -> !kinds.isEmpty())
                .map(
                    member ->
                        Stream.concat(
                                Stream.of(member.name()),
                                kinds.stream().map(kind -> Units.number(member.count(kind))))
                            .toList())
                .toList()));
  }

  private static List<PlainTable> withRows(PlainTable... tables) {
    return Stream.of(tables).filter(table -> !table.rows().isEmpty()).toList();
  }

  private static PlainTable groups(String title, String name, List<RequestGroup> groups, int rows) {
    return new PlainTable(
        title,
        "",
        List.of(name, "requests", "expensive", "total time", "total size"),
        1,
        Stream.concat(
                groups.stream().limit(rows),
                groups.stream().max(Comparator.comparingLong(RequestGroup::bytes)).stream())
            .distinct()
            .map(
                group ->
                    List.of(
                        group.name(),
                        Units.number(group.requests()),
                        Units.number(group.expensive()),
                        LogTimes.time(group.time()),
                        group.bytes() == 0 ? "-" : Units.bytes(group.bytes())))
            .toList());
  }

  private static List<String> row(SlowRequest slow) {
    return List.of(
        slow.prefix(),
        slow.request().type().label(),
        slow.cost().label(),
        slow.member(),
        slow.at() == null ? "-" : LogTimes.time(slow.at()),
        slow.took() == null ? "-" : LogTimes.time(slow.took()),
        slow.keys() == null ? "-" : Units.number(slow.keys()),
        slow.bytes() == null ? "-" : Units.bytes(slow.bytes()));
  }
}
