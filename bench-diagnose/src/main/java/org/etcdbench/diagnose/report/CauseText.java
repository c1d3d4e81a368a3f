package org.etcdbench.diagnose.report;

import static org.etcdbench.core.util.Units.groupedCount;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCause.Kind;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.report.util.Texts;

/** The title, the evidence and the advice for a cause found in etcd's logs. */
record CauseText(LogCause cause, String title, String evidence, String advice) {
  private static final String METRICS =
      " To see the members' sync times and round trips, run: etcd-bench diagnose --endpoints URLS";

  static CauseText of(LogCause cause, LogAnalysis logs) {
    return new CauseText(
        cause, title(cause), evidence(cause, logs) + consequences(cause), advice(cause, logs));
  }

  static String times(long number) {
    return number == 1 ? "once" : number == 2 ? "twice" : groupedCount(number, "time");
  }

  private static String title(LogCause cause) {
    List<String> slow =
        cause.slowCompactions().stream().map(LogCause.SlowCompactions::member).toList();
    return slow.isEmpty()
        ? Fault.of(cause.kind()).title()
        : "slow compactions on %s, probably from %s"
            .formatted(Words.list(slow), slow.size() == 1 ? "a slow disk" : "slow disks");
  }

  /** Names every member that was delayed. */
  private static String affected(LogCause cause, LogAnalysis logs) {
    List<String> all = cause.members().stream().map(LogCause.Member::name).toList();
    String time = LogTimes.time(cause.held());
    boolean unnamed = logs.sources().stream().anyMatch(file -> file.name().equals(cause.member()));
    return all.size() < 2
        ? " %s%s was affected for %s."
            .formatted(unnamed ? "The member in " : "", cause.member(), time)
        : " This affected %s. %s was affected longest, for %s."
            .formatted(Words.list(all), cause.member(), time);
  }

  private static String comparison(List<LogCause.SlowCompactions> slow) {
    if (slow.isEmpty()) {
      return "";
    }
    List<Duration> usual = slow.stream().map(LogCause.SlowCompactions::usual).sorted().toList();
    return "The same compaction took %s on %s, and %s on the fastest. "
        .formatted(
            Stream.of(usual.get(0), usual.get(usual.size() - 1))
                .map(LogTimes::time)
                .distinct()
                .collect(Collectors.joining(" to ")),
            slow.size() == 1 ? "this member" : "these members",
            LogTimes.time(
                Collections.max(slow.stream().map(LogCause.SlowCompactions::fastest).toList())));
  }

  private static String evidence(LogCause cause, LogAnalysis logs) {
    String longest =
        cause.longest().isZero()
            ? ""
            : (cause.events() == 1 ? " took " : " took up to ") + LogTimes.time(cause.longest());
    String held = cause.held().isZero() ? "" : affected(cause, logs);
    return switch (cause.kind()) {
      case QUOTA ->
          groupedCount(cause.events(), "line")
              + " of the logs report"
              + (cause.events() == 1 ? "s" : "")
              + " the NOSPACE alarm or a refused write. The cluster accepts no writes while the alarm is active.";
      case SLOW_DISK ->
          groupedCount(cause.events(), "WAL sync")
              + (longest.isEmpty() ? " took over 1 s" : longest)
              + "; a healthy disk needs under 10 ms."
              + held;
      case DEFRAGMENTATION, COMPACTION ->
          comparison(cause.slowCompactions())
              + groupedCount(cause.events(), Fault.of(cause.kind()).title())
              + (longest.isEmpty() ? " ran" : longest)
              + "."
              + held;
      case AUTHENTICATION -> groupedCount(cause.events(), "login") + longest + "." + held;
      case LEASE_REVOCATIONS -> groupedCount(cause.events(), "revocation") + longest + "." + held;
      case MEMBER_STALLED ->
          groupedCount(cause.events(), "small request")
              + longest
              + ", mostly within the member, and not waiting for other members."
              + held;
      case NO_LEADER -> noLeader(cause);
      case ELECTIONS -> elections(cause) + (cause.held().equals(cause.longest()) ? "" : held);
      case LARGE_LISTS, LARGE_WRITES -> largeRequests(cause, logs, longest, held);
      case LATE_HEARTBEATS ->
          "The leader's heartbeats were late "
              + times(cause.events())
              + (cause.longest().isZero()
                  ? ""
                  : ", with up to " + LogTimes.time(cause.longest()) + " between two")
              + ", while no slow sync or large request was logged."
              + held;
      case PEERS ->
          groupedCount(cause.events(), "warning")
              + " about failed health checks of a peer, or dropped messages to it; most on "
              + cause.member()
              + ".";
      case UNEXPLAINED ->
          cause.waitingRequests() == 0
              ? "Linearizable reads waited too long for the leader's confirmation "
                  + times(cause.events())
                  + "."
              : groupedCount(cause.waitingRequests(), "slow request")
                  + " coincided with no large request, slow sync, election or compaction on the same member, and no stall of the leader."
                  + held;
    };
  }

  private static String largeRequests(
      LogCause cause, LogAnalysis logs, String longest, String held) {
    return (cause.events() == 0
            ? "Large requests were running, but spent most of their own time waiting."
            : groupedCount(
                    cause.events(),
                    cause.kind() == Kind.LARGE_LISTS ? "expensive read" : "expensive write")
                + longest
                + ".")
        + examples(cause, expensive(cause, logs))
        + (cause.events() + cause.waitingRequests() > 1 ? held : "");
  }

  private static String noLeader(LogCause cause) {
    return cause.member()
        + " had no leader"
        + (cause.held().isZero() ? "" : " for about " + LogTimes.time(cause.held()))
        + ", and could serve only serializable reads."
        + (cause.events() > 1
            ? " The logs show " + groupedCount(cause.events(), "such period") + "."
            : "");
  }

  private static String elections(LogCause cause) {
    String lost =
        cause.events() == 0 ? "" : "The cluster lost its leader " + times(cause.events()) + ". ";
    String longest =
        cause.longest().isZero()
            ? ""
            : "The longest time without a leader was about "
                + LogTimes.time(cause.longest())
                + ", assuming the default election timeout.";
    return (lost + longest).strip();
  }

  /** The slowest request, and the largest if that has over twice its size. */
  private static String examples(LogCause cause, List<SlowRequest> slowestFirst) {
    if (slowestFirst.isEmpty()) {
      return "";
    }
    SlowRequest slowest = slowestFirst.get(0);
    SlowRequest largest = Collections.max(slowestFirst, Comparator.comparingLong(CauseText::bytes));
    return describe(cause.events() == 1 ? "It" : "The slowest", slowest)
        + (bytes(largest) > 2 * bytes(slowest) ? describe("The largest", largest) : "");
  }

  private static long bytes(SlowRequest slow) {
    return Objects.requireNonNullElse(slow.bytes(), 0L);
  }

  private static List<SlowRequest> expensive(LogCause cause, LogAnalysis logs) {
    return logs.requests().worst().stream()
        .filter(one -> one.cost() == SlowRequest.Cost.EXPENSIVE)
        .filter(one -> one.request().type() != LoggedRequest.Type.OTHER)
        .filter(
            one ->
                (one.request().type().scans() || one.request().type() == LoggedRequest.Type.GET)
                    == (cause.kind() == Kind.LARGE_LISTS))
        .toList();
  }

  private static String describe(String subject, SlowRequest slow) {
    LoggedRequest request = slow.request();
    String size =
        Texts.join(
            ", ",
            slow.keys() == null ? "" : groupedCount(slow.keys(), "key"),
            slow.bytes() == null || request.type() == LoggedRequest.Type.COUNT
                ? ""
                : Units.bytes(slow.bytes()));
    String verb =
        switch (request.type()) {
          case LIST, KEYS -> request.paged() ? "read a page of " : "was an unpaged list of ";
          case COUNT -> "counted ";
          case GET -> "read ";
          case DELETE, DELETE_RANGE -> "deleted ";
          case PUT, TXN, OTHER -> "wrote ";
        };
    return " "
        + subject
        + " "
        + verb
        + slow.prefix()
        + (size.isEmpty() ? "" : " (" + size + ")")
        + (slow.client() == null ? "" : " from " + slow.client())
        + ".";
  }

  private static String consequences(LogCause cause) {
    String requests =
        cause.waitingRequests() == 0 || cause.kind() == Kind.UNEXPLAINED
            ? ""
            : " "
                + groupedCount(cause.waitingRequests(), "slow request")
                + " waited during that time.";
    return requests
        + (cause.lateHeartbeats() == 0
            ? ""
            : " " + groupedCount(cause.lateHeartbeats(), "late heartbeat") + " coincided.");
  }

  private static String advice(LogCause cause, LogAnalysis logs) {
    if (!cause.slowCompactions().isEmpty()) {
      return "All members delete the same revisions, so check the disks of the slow ones, and then their CPU limits."
          + METRICS;
    }
    String advice = Fault.of(cause.kind()).advice(List.of(cause.member()));
    return switch (cause.kind()) {
      case LARGE_LISTS ->
          expensive(cause, logs).stream().findFirst().map(CauseText::listAdvice).orElse(advice);
      case SLOW_DISK, ELECTIONS, LATE_HEARTBEATS, MEMBER_STALLED, UNEXPLAINED -> advice + METRICS;
      default -> advice;
    };
  }

  private static String listAdvice(SlowRequest slow) {
    boolean kubernetes =
        slow.prefix().startsWith("/registry/") || slow.prefix().startsWith("/kubernetes.io/");
    if (slow.request().type() == LoggedRequest.Type.COUNT) {
      return "A count walks the index of every key in its range. "
          + (kubernetes
              ? "The API server counts each resource periodically, so look for objects that pile up."
              : "Count less often, or keep a counter in a key.");
    }
    if (slow.request().type() == LoggedRequest.Type.GET) {
      return "Store large values elsewhere, or watch the key instead of reading it repeatedly.";
    }
    if (kubernetes) {
      return "Find who lists this resource in the API server's audit log. Have it use an informer or resourceVersion=0, which the API server's cache answers, or "
          + (slow.request().paged() ? "smaller pages." : "page the list with limit=500.")
          + " Fewer objects also help.";
    }
    return (slow.request().paged()
            ? "Use smaller pages and narrower ranges"
            : "Page the list with a limit of about 500 keys")
        + ", read only the keys if you do not need the values, or list once and then watch.";
  }
}
