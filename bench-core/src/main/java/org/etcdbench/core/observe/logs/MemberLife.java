package org.etcdbench.core.observe.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.diagnosis.internal.Fault;
import org.etcdbench.core.diagnosis.internal.Severity;
import org.etcdbench.core.observe.logs.FaultTally.Ending;
import org.jspecify.annotations.Nullable;

/** Follows the starts, stops and crashes of one member, which decide what its faults mean. */
final class MemberLife {
  /** The lines of one crash, from the panic to systemd's report, lie within this time. */
  private static final Duration CRASH_TIME = Duration.ofSeconds(5);

  /** An excerpt may lack the start that followed a shutdown. */
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  private static final int MAX_OBSTACLES = 100;

  private static final String EMBEDDED_START = "configuring peer listeners";

  /** Only the etcd program logs these. Programs that embed etcd do not log their shutdown. */
  private static final List<String> STARTS =
      List.of("etcd Version", "server has been already initialized");

  private static final List<String> DATA_LOADED =
      List.of("starting etcd server", "starting server...");

  private static final List<String> DATABASE_OPEN =
      List.of("recovered v3 backend", "kvstore restored");

  private static final List<String> STOPS =
      List.of(
          "received signal",
          "received terminated signal",
          "received interrupt signal",
          "closing etcd server",
          "data-dir used by this member must be removed",
          "the data-dir used by this member must be removed");

  private enum Phase {
    UNKNOWN,
    STARTING,
    RUNNING,
    STOPPING,
    CRASHED
  }

  private record Line(Fault fault, LogEntry entry, @Nullable Instant at) {}

  private final String member;
  private final FaultTally faults;

  /** Faults that delay a start, and count only if it does not get past them. */
  private final List<Line> obstacles = new ArrayList<>();

  private Phase phase = Phase.UNKNOWN;
  private @Nullable Instant now;
  private @Nullable Instant stopAt;
  private String id = "";

  /** Whether a new process has started since the member last logged its ID. */
  private boolean newProcess;

  /** Whether the time has jumped back since then. */
  private boolean rewound;

  /** The most specific line of the current crash. */
  private @Nullable Line crash;

  private Ending ending = Ending.STOPPED;
  private @Nullable Line startWithoutStop;

  MemberLife(String member, FaultTally faults) {
    this.member = member;
    this.faults = faults;
  }

  /** Whether the member was told to stop. What it logs then is routine. */
  boolean isStopping() {
    return phase == Phase.STOPPING && within(stopAt, STOP_TIME);
  }

  /** Returns the fault that the entry reports. */
  Optional<Fault> take(LogEntry entry) {
    Stamp stamp = entry.stamp();
    if (stamp != null) {
      // the log of another member may follow in the same file
      if (now != null && stamp.at().plus(CRASH_TIME).isBefore(now)) {
        phase = Phase.UNKNOWN;
        rewound = true;
      }
      now = stamp.at();
    }
    checkIdentity(entry);
    // a shutdown interrupts compactions, snapshots and connections
    Optional<Fault> fault =
        FaultLines.of(entry)
            .filter(found -> found.severity() == Severity.CRITICAL || !isStopping());
    if (fault.isPresent()) {
      take(new Line(fault.get(), entry, now));
    } else {
      follow(entry);
    }
    return fault;
  }

  private void take(Line line) {
    if (FaultLines.isFatal(line.entry())) {
      crashed(line);
    } else if (line.fault() != Fault.DATA_LOCKED && line.fault() != Fault.UNRESOLVED_NAME) {
      report(line);
    } else if (obstacles.size() < MAX_OBSTACLES) {
      obstacles.add(line);
    }
  }

  private void crashed(Line line) {
    if (crash != null && crash.at() != null && !within(crash.at(), CRASH_TIME)) {
      endCrash();
    }
    if (crash == null) {
      boolean atStart = phase == Phase.STARTING || line.fault() == Fault.BAD_CONFIGURATION;
      ending = atStart ? Ending.CRASHED_AT_START : Ending.STOPPED;
    }
    if (crash == null || (crash.fault() == Fault.CRASH && line.fault() != Fault.CRASH)) {
      crash = line;
    }
    phase = Phase.CRASHED;
  }

  private boolean within(@Nullable Instant earlier, Duration time) {
    return earlier != null
        && now != null
        && Duration.between(earlier, now).abs().compareTo(time) <= 0;
  }

  private void endCrash() {
    if (crash != null) {
      faults.add(crash.fault(), member, crash.entry(), crash.at());
      faults.ended(crash.fault(), ending);
    }
    crash = null;
  }

  private void follow(LogEntry entry) {
    String message = entry.message();
    if (message.startsWith("ready to serve client requests")) {
      phase = Phase.RUNNING;
      faults.served(member, entry);
      passedObstacles();
    } else if (message.startsWith("alarm disarmed")) {
      faults.disarmed(entry);
    } else if (FaultLines.startsWithAny(message, STOPS)) {
      // a member that cannot start closes its server before it logs why
      phase = phase == Phase.STARTING && message.startsWith("closing") ? phase : Phase.STOPPING;
      stopAt = now;
    } else if (FaultLines.startsWithAny(message, STARTS)) {
      reportStartWithoutStop();
      if (phase == Phase.RUNNING || phase == Phase.STARTING) {
        startWithoutStop = new Line(Fault.KILLED, entry, now);
      }
      start();
    } else if (message.startsWith(EMBEDDED_START)) {
      start();
    } else if (FaultLines.startsWithAny(message, DATA_LOADED)) {
      passedObstacles();
    } else if (FaultLines.startsWithAny(message, DATABASE_OPEN)) {
      obstacles.removeIf(line -> line.fault() == Fault.DATA_LOCKED);
    } else if (phase == Phase.UNKNOWN && LogLine.kindOf(message).isPresent()) {
      phase = Phase.RUNNING;
    }
  }

  private void passedObstacles() {
    obstacles.clear();
    reportStartWithoutStop();
  }

  /** Waits until the new process has logged its ID, and is not a second one on the same data. */
  private void reportStartWithoutStop() {
    if (startWithoutStop != null && obstacles.isEmpty()) {
      report(startWithoutStop);
    }
    startWithoutStop = null;
  }

  private void start() {
    endCrash();
    phase = Phase.STARTING;
    newProcess = true;
  }

  /** A replaced member has a new ID in the same log. */
  private void checkIdentity(LogEntry entry) {
    String logged = idIn(entry);
    if (logged.isEmpty()) {
      return;
    }
    if (!id.isEmpty() && !id.equals(logged)) {
      startWithoutStop = null;
      if (!newProcess || rewound) {
        report(new Line(Fault.MIXED_LOGS, entry, now));
      }
    }
    id = logged;
    rewound = false;
    newProcess = false;
  }

  /** The ID of the member that logged an entry; empty if it has none. */
  static String idIn(LogEntry entry) {
    String logged = entry.text("local-member-id");
    // a member logs the ID 0 before it knows its own
    return logged.length() <= 1 ? "" : logged;
  }

  private void report(Line line) {
    faults.add(line.fault(), member, line.entry(), line.at());
  }

  /** Reports what is still open, after the last entry. */
  void end() {
    endCrash();
    reportStartWithoutStop();
    obstacles.forEach(this::report);
  }
}
