package org.etcdbench.diagnose.log;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.fault.LoggedIds;
import org.etcdbench.diagnose.fault.RelatedLogs;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCause.Kind;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.LogSource;
import org.etcdbench.diagnose.log.result.LoggedMember;

/** Analyzes the logs of one cluster in a single pass, in bounded memory. Not thread-safe. */
public final class LogAnalyzer {
  static final int MAX_MEMBERS = 100;
  private static final int MAX_FILES = 1000;

  /** The limit on unattributed requests across all members. Each takes about 500 bytes. */
  private static final int MAX_OPEN_REQUESTS = 60_000;

  /**
   * Some unexplained delays and stalls are aftereffects of a known cause, so they count for less.
   */
  private static final int UNEXPLAINED_DISCOUNT = 4;

  /**
   * With its default pause of 10 ms for each 1,000 revisions, a compaction of a million takes this.
   */
  private static final Duration LONG_COMPACTION = Duration.ofSeconds(10);

  private final LocalDate latest;
  private final MemberTally.Shared shared =
      new MemberTally.Shared(
          new RaftTerms(),
          new RequestTotals(),
          new TimelineTally(),
          new FaultTally(),
          new WarningTally(),
          new SizeTally(),
          new AdditionTally(),
          new CompactionTally());
  private final List<MemberTally> members = new ArrayList<>();
  private final Map<String, MemberTally> byName = new HashMap<>();

  /** The members with a line of the server. The others have only lines of other programs. */
  private final Set<String> names = new HashSet<>();

  /** The members that may get further lines. */
  private final List<MemberTally> open = new ArrayList<>();

  private final LogParts.Memory repeats = new LogParts.Memory();
  private final List<LogSource> sources = new ArrayList<>();

  /** The errors of programs that have no member of their own in the analysis. */
  private final MemberWarnings clients = new MemberWarnings(shared.warnings());

  private final LogClock clientClock = new LogClock();
  private boolean omitsAlarms;
  private boolean assumedUtc;

  /** Creates an analyzer that places timestamps without a year in the year up to {@code now}. */
  public LogAnalyzer(Instant now) {
    // the log's zone may be ahead of UTC
    this.latest = LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(1);
  }

  /**
   * Reads one input to its end.
   *
   * @param source names the input, and its member unless its lines name one
   * @throws LogException if it is not an etcd log
   */
  public void read(String source, InputStream in) throws IOException, LogException {
    open.forEach(MemberTally::nextInput);
    LogParts parts = new LogParts(source, (name, entry) -> false, new Parts(source));
    TimeOrder ordered = new TimeOrder(source, parts);
    NeighborYears dated = new NeighborYears(ordered);
    LogSource read = new LogReader(source, latest, dated).read(in);
    dated.flush();
    ordered.flush();
    parts.release();
    sources.add(read);
  }

  /**
   * Begins an input that may have other text too, or no log at all.
   *
   * @param source names the input, and its member unless its lines name one
   * @param expected whether it is probably etcd's, so that a crash or a text log needs no proof
   */
  public LogInput open(String source, boolean expected) {
    open.forEach(MemberTally::nextInput);
    return new LogInput(
        source,
        latest,
        expected,
        new LogParts(source, repeats::repeats, new Parts(source)),
        sources::add,
        line -> takeClient(line.entry()));
  }

  /** Keeps the files of one member apart, because their order is unknown. */
  private final class Parts implements LogParts.Receiver {
    private final String source;
    private final Map<Integer, MemberTally> own = new HashMap<>();

    Parts(String source) {
      this.source = source;
    }

    @Override
    public void named(String member, LogEntry entry) throws LogException {
      takeNamed(source, member, entry);
    }

    @Override
    public void unnamed(int member, LogEntry entry) throws LogException {
      MemberTally tally = own.get(member);
      if (tally == null) {
        tally = add(source, member == 1 ? source : source + " #" + member);
        own.put(member, tally);
      }
      take(source, tally, entry);
    }

    @Override
    public void interrupted(int member, LogEntry entry) {
      Objects.requireNonNull(own.get(member)).mixedWith(entry);
    }

    @Override
    public void end() {
      own.values().forEach(tally -> tally.limit(0));
      open.removeAll(own.values());
    }
  }

  private void takeNamed(String source, String name, LogEntry entry) throws LogException {
    MemberTally member = byName.get(name);
    // the log of a whole Kubernetes cluster has any number of clients
    if (member == null && entry.foreign() && byName.size() >= MAX_MEMBERS) {
      takeClient(entry);
      return;
    }
    if (member == null) {
      member = add(source, name);
      byName.put(name, member);
    }
    take(source, member, entry);
  }

  private void takeClient(LogEntry entry) {
    clientClock.advance(entry);
    clients.take(entry, clientClock.now(), false);
  }

  private static LogException tooMany(String source) {
    return new LogException(
        source,
        "the logs have more than "
            + MAX_MEMBERS
            + " members or unnamed files; analyze one cluster at a time, and join each member's files");
  }

  private MemberTally add(String source, String name) throws LogException {
    if (members.size() == MAX_FILES) {
      throw tooMany(source);
    }
    MemberTally member = new MemberTally(LogQuotes.printable(name), source, shared);
    members.add(member);
    open.add(member);
    open.forEach(one -> one.limit(MAX_OPEN_REQUESTS / open.size()));
    return member;
  }

  private void take(String source, MemberTally member, LogEntry entry) throws LogException {
    if (!entry.foreign()) {
      if (names.add(member.name()) && names.size() > MAX_MEMBERS) {
        throw tooMany(source);
      }
      assumedUtc |= entry.stamp() != null && !entry.stamp().zoned();
      omitsAlarms = omitsAlarms || LogVersions.omitsAlarms(entry);
    }
    member.take(entry, MAX_OPEN_REQUESTS / open.size());
  }

  /** The IDs in each member's log. Call it after the last input, and before {@link #finish}. */
  public List<LoggedIds> ids() {
    return members.stream()
        .filter(one -> names.contains(one.name()))
        .map(MemberTally::ids)
        .toList();
  }

  /** Returns the analysis. Call once, after the last input. */
  public LogAnalysis finish() {
    return finish(log -> HealthyCluster.UNKNOWN);
  }

  /** Like {@link #finish()}, with other evidence about the cluster of each named log. */
  public LogAnalysis finish(Function<String, HealthyCluster> healthy) {
    RelatedLogs related = new RelatedLogs(ids());
    Map<String, LoggedMember> logs = new LinkedHashMap<>();
    members.forEach(
        member ->
            logs.merge(
                member.name(),
                member.finish(healthy.apply(member.name()), related),
                LogAnalyzer::both));
    members.forEach(member -> member.blameLeaders(members));
    logs.keySet().retainAll(names);
    clients.end();
    return new LogAnalysis(
        sources,
        List.copyOf(logs.values()),
        shared.terms().count(),
        shared.terms().losses(),
        causes(),
        shared.requests().requests(),
        shared.timeline().timeline(),
        shared.warnings().finish(),
        assumedUtc,
        faults(healthy, related),
        notChecked());
  }

  private List<LogFault> faults(Function<String, HealthyCluster> healthy, RelatedLogs related) {
    return Streams.concat(
            shared.faults().finish(related).stream(),
            shared.additions().finish(healthy, related).stream(),
            shared.sizes().fault().stream())
        .sorted(Comparator.comparing(fault -> Fault.withCode(fault.code()).orElseThrow()))
        .toList();
  }

  private List<LogAnalysis.NotChecked> notChecked() {
    List<LogAnalysis.NotChecked> checks = new ArrayList<>();
    if (omitsAlarms) {
      checks.add(LogAnalysis.NotChecked.ALARMS);
    }
    if (shared.sizes().lacksQuota()) {
      checks.add(LogAnalysis.NotChecked.QUOTA);
    }
    return checks;
  }

  /** Joins the causes of all members, and ranks those that matter. */
  private List<LogCause> causes() {
    Map<Kind, ClusterCause> joined = new EnumMap<>(Kind.class);
    members.forEach(member -> member.addCauses(joined));
    Map<Kind, LogCause> all = new EnumMap<>(Kind.class);
    joined.forEach(
        (kind, cause) -> all.put(kind, cause.cause(shared.terms(), shared.compactions())));
    if (shared.terms().losses() == 0) {
      // only the old and the new leader log a transfer, so other members took it for a loss
      all.computeIfPresent(
          Kind.ELECTIONS, (kind, cause) -> cause.waitingRequests() > 0 ? cause : null);
    }
    all.values().removeIf(cause -> !matters(cause));
    if (all.values().stream().filter(cause -> !isIdleMaintenance(cause)).count() > 1) {
      // ReadIndex delays are a symptom of every other cause
      all.computeIfPresent(
          Kind.UNEXPLAINED, (kind, cause) -> cause.waitingRequests() > 0 ? cause : null);
    }
    return byDelay(all.values());
  }

  /** Sorts causes by total delay, except that a full quota comes first as it blocks all writes. */
  private static List<LogCause> byDelay(Collection<LogCause> causes) {
    return causes.stream()
        .sorted(
            Comparator.comparing((LogCause cause) -> cause.kind() == Kind.QUOTA)
                .thenComparing(LogAnalyzer::weight)
                .reversed())
        .toList();
  }

  private static Duration weight(LogCause cause) {
    boolean vague = cause.kind() == Kind.UNEXPLAINED || cause.kind() == Kind.MEMBER_STALLED;
    return cause.held().dividedBy(vague ? UNEXPLAINED_DISCOUNT : 1);
  }

  private static LoggedMember both(LoggedMember one, LoggedMember other) {
    Map<LogCount, Long> counts = new HashMap<>(one.counts());
    other.counts().forEach((kind, count) -> counts.merge(kind, count, Long::sum));
    return new LoggedMember(one.name(), counts);
  }

  /** Maintenance is routine unless something waited for it, or a compaction was very slow. */
  private static boolean matters(LogCause cause) {
    if (isIdleMaintenance(cause)) {
      return !cause.slowCompactions().isEmpty()
          || (cause.kind() == Kind.COMPACTION && cause.longest().compareTo(LONG_COMPACTION) >= 0);
    }
    return cause.waitingRequests() + cause.lateHeartbeats() + cause.events() > 0
        || cause.kind() == Kind.ELECTIONS;
  }

  private static boolean isIdleMaintenance(LogCause cause) {
    return (cause.kind() == Kind.COMPACTION || cause.kind() == Kind.DEFRAGMENTATION)
        && cause.waitingRequests() + cause.lateHeartbeats() == 0;
  }
}
