package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.etcdbench.core.observe.log.JsonFields;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.core.observe.log.Stamp;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.KnownSymptoms;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.fault.Symptom;
import org.etcdbench.diagnose.log.FaultTally.Ending;
import org.etcdbench.diagnose.log.LogClock.Place;
import org.jspecify.annotations.Nullable;

/** Follows the starts, stops and crashes of one member, which decide what its faults mean. */
final class MemberLife {
  /** The lines of one crash, from the panic to systemd's report, lie within this time. */
  private static final Duration CRASH_TIME = Duration.ofSeconds(5);

  /** An excerpt may lack the start that followed a shutdown. */
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  private static final int MAX_OBSTACLES = 100;

  /**
   * Faults that healthy members have for a while. They count only if the log does not get past
   * them.
   */
  private static final Set<Fault> TEMPORARY =
      Set.of(Fault.DATA_LOCKED, Fault.UNRESOLVED_NAME, Fault.MEMBER_DOWN);

  /** Orders the lines of one crash by how well they name its cause. */
  private static final Comparator<FaultLine> BY_DETAIL =
      Comparator.comparing((FaultLine line) -> !line.symptom().equals(KnownSymptoms.CRASH))
          .thenComparing(line -> !line.entry().message().contains(".service: "))
          .thenComparing(line -> !LogMessage.WRAPS_ERROR.begins(FaultLines.cause(line.entry())))
          .thenComparing(line -> !FaultLines.cause(line.entry()).endsWith(JsonFields.CUT));

  private enum Phase {
    UNKNOWN,
    STARTING,
    RUNNING,
    STOPPING,
    CRASHED
  }

  private final String member;
  private final FaultTally faults;

  private final LogClock clock;
  private final RepeatedStops stops;
  private final Removal removal;

  /** The lines with a {@link #TEMPORARY} fault that has not ended yet. */
  private final List<FaultLine> obstacles = new ArrayList<>();

  /** Starts during another start. They show a kill, unless they are those of several members. */
  private final List<FaultLine> overlappingStarts = new ArrayList<>();

  private Phase phase = Phase.UNKNOWN;
  private @Nullable Place stop;
  private String id = "";

  /** Whether a new process has started since the member last logged its ID. */
  private boolean newProcess;

  /** Whether the time has jumped back since then. */
  private boolean rewound;

  /** Whether the log has several members, so that a line without an ID may be that of any. */
  private boolean mixed;

  /** The most specific line of the current crash. */
  private @Nullable FaultLine crash;

  private Ending ending = Ending.STOPPED;
  private @Nullable FaultLine startWithoutStop;
  private boolean startOverlaps;

  MemberLife(String member, FaultTally faults, LogClock clock) {
    this.member = member;
    this.faults = faults;
    this.clock = clock;
    this.stops = new RepeatedStops(line -> faults.add(member, line));
    this.removal = new Removal(line -> faults.add(member, line));
  }

  /** Whether the member was told to stop. What it logs then is routine. */
  boolean isStopping() {
    return phase == Phase.STOPPING && stop != null && stop.isWithin(STOP_TIME, clock.now());
  }

  /** Records that the time went back, so that the log of another member may follow. */
  void rewind() {
    phase = Phase.UNKNOWN;
    rewound = true;
    stops.clear();
  }

  /** Returns the fault that the entry reports. */
  Optional<Fault> take(LogEntry entry) {
    // a shutdown interrupts compactions, snapshots and connections
    Optional<Symptom> symptom =
        FaultLines.of(entry)
            .filter(
                found ->
                    found.fault().severity() == Severity.CRITICAL
                        || FaultLines.isFatal(entry)
                        || !isStopping());
    if (symptom.isEmpty()) {
      follow(entry);
    } else if (FaultLines.isFatal(entry)) {
      crashed(line(symptom.get(), entry));
    } else {
      take(line(symptom.get(), entry));
    }
    return symptom.map(Symptom::fault);
  }

  private void take(FaultLine line) {
    if (Removal.isReportedBy(line)) {
      removal.take(line, mixed ? "" : id, phase == Phase.STARTING);
    } else if (!TEMPORARY.contains(line.fault())) {
      report(line);
    } else if (obstacles.size() < MAX_OBSTACLES) {
      obstacles.add(line);
    }
  }

  /** Takes the line of another program, and returns whether it reports a fault. */
  boolean takeForeign(LogEntry entry) {
    if (ForeignLines.isReady(entry)) {
      pass(line -> line.entry().foreign());
    }
    Optional<Symptom> symptom = ForeignLines.symptom(entry);
    symptom.ifPresent(found -> take(line(found, entry)));
    return symptom.isPresent();
  }

  private FaultLine line(Symptom symptom, LogEntry entry) {
    return new FaultLine(symptom, entry, clock.now());
  }

  private void crashed(FaultLine line) {
    if (crash != null && crash.place().isBeyond(CRASH_TIME, line.place())) {
      endCrash();
    }
    if (crash == null) {
      boolean atStart = phase == Phase.STARTING || line.fault() == Fault.BAD_CONFIGURATION;
      ending = atStart ? Ending.CRASHED_AT_START : Ending.STOPPED;
    }
    // other goroutines keep logging during a panic, so the crash has the place of its last line
    FaultLine best = crash == null || BY_DETAIL.compare(line, crash) > 0 ? line : crash;
    Place last = line.place();
    Stamp began =
        crash == null || crash.place().stamp() == null ? last.stamp() : crash.place().stamp();
    crash =
        new FaultLine(best.symptom(), best.entry(), new Place(last.part(), last.position(), began));
    phase = Phase.CRASHED;
  }

  private void endCrash() {
    if (crash != null) {
      faults.crashed(member, crash, ending);
    }
    crash = null;
  }

  private void follow(LogEntry entry) {
    String message = entry.message();
    if (LogMessage.READY.begins(message)) {
      phase = Phase.RUNNING;
      // a crash does not name its member, so the one that serves may be another
      if (!mixed) {
        faults.served(member, clock.now());
        removal.served(clock.now());
      }
      passedStart();
    } else if (LogMessage.ALARM_DISARMED.begins(message)) {
      faults.disarmed(member, entry, clock.now());
    } else if (LogMessage.SIGNAL.begins(message)) {
      if (!isStopping()) {
        stops.take(entry, clock.now());
      }
      stop();
    } else if (LogMessage.REMOVED.begins(message)
        // a member that cannot start closes its server before it logs why
        || (LogMessage.CLOSING.begins(message) && phase != Phase.STARTING)) {
      stop();
    } else if (LogMessage.PROGRAM_STARTS.begins(message)) {
      reportStartWithoutStop();
      if (phase == Phase.RUNNING || phase == Phase.STARTING) {
        startWithoutStop = line(Symptom.of(Fault.KILLED), entry);
        startOverlaps = phase == Phase.STARTING;
      }
      start();
    } else if (LogMessage.SERVER_STARTS.begins(message)) {
      start();
    } else if (LogMessage.DATA_LOADED.begins(message)) {
      passedStart();
    } else if (phase == Phase.UNKNOWN && LogLine.kindOf(message).isPresent()) {
      phase = Phase.RUNNING;
    } else if (!obstacles.isEmpty()) {
      endedBy(entry).ifPresent(fault -> pass(line -> line.fault() == fault));
    }
  }

  /** The temporary fault that is over when a member logs this entry. */
  private static Optional<Fault> endedBy(LogEntry entry) {
    String message = entry.message();
    if (LogMessage.DATABASE_OPEN.begins(message)) {
      return Optional.of(Fault.DATA_LOCKED);
    }
    return PeerOutages.ends(entry) ? Optional.of(Fault.MEMBER_DOWN) : Optional.empty();
  }

  /** Drops these obstacles, except those that are known to be later than the current line. */
  private void pass(Predicate<FaultLine> passed) {
    obstacles.removeIf(passed.and(line -> !line.place().isAfter(clock.now())));
  }

  private void passedStart() {
    pass(line -> true);
    reportStartWithoutStop();
  }

  private void stop() {
    phase = Phase.STOPPING;
    stop = clock.now();
  }

  /** Waits until the new process has logged its ID, and is not a second one on the same data. */
  private void reportStartWithoutStop() {
    if (startWithoutStop != null
        && obstacles.stream()
            .map(FaultLine::fault)
            .noneMatch(fault -> fault == Fault.DATA_LOCKED || fault == Fault.UNRESOLVED_NAME)) {
      if (startOverlaps && overlappingStarts.size() < MAX_OBSTACLES) {
        overlappingStarts.add(startWithoutStop);
      } else {
        report(startWithoutStop);
      }
    }
    startWithoutStop = null;
  }

  private void start() {
    endCrash();
    phase = Phase.STARTING;
    newProcess = true;
  }

  /** Takes the ID of an entry's writer. A replaced member has a new ID in the same log. */
  void named(String logged, LogEntry entry) {
    if (!id.isEmpty() && !id.equals(logged)) {
      stops.clear();
      startWithoutStop = null;
      if (!newProcess || rewound) {
        mixedWith(entry);
      }
    }
    id = logged;
    rewound = false;
    newProcess = false;
  }

  /** Takes the line of another member among those of this one. */
  void mixedWith(LogEntry entry) {
    mixed = true;
    stops.clear();
    startWithoutStop = null;
    report(line(Symptom.of(Fault.MIXED_LOGS), entry));
  }

  private void report(FaultLine line) {
    faults.add(member, line);
  }

  /**
   * Reports what is still open, after the last entry.
   *
   * @param hasLeft whether other evidence shows that the cluster went on without an ID
   */
  void end(Predicate<String> hasLeft) {
    removal.end(hasLeft);
    endCrash();
    reportStartWithoutStop();
    if (!mixed) {
      overlappingStarts.forEach(this::report);
    }
    obstacles.forEach(this::report);
  }
}
