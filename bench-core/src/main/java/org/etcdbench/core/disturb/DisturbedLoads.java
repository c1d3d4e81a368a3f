package org.etcdbench.core.disturb;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberHosts;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.checks.LearnerChecks;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.run.load.DriverOpener;
import org.etcdbench.core.run.load.LoadSeries;
import org.etcdbench.core.run.load.Pinning;
import org.etcdbench.core.run.scenario.Caveats;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Team;

/**
 * All loads of a plan at once, on a cluster that changes. They can be stopped and started again,
 * and still make one result.
 */
final class DisturbedLoads implements AutoCloseable {

  private final Plan plan;
  private final Session session;
  private final HeldCluster held;
  private final GuardMonitor monitor;
  private final long originNs;
  private final int run;
  private final int ordinal;
  private final Map<RequestKind, RequestLog> logs = new TreeMap<>(RequestKind.ORDER);
  private final RequestLog auditLog = new RequestLog();
  private final WriteLedger ledger = new WriteLedger();
  private final Map<Scenario, Row> rows = new LinkedHashMap<>();
  private final Deque<DisturbedLoad> running = new ArrayDeque<>();
  private final PauseReads pauseReads;
  private int begins;
  private long pausedNs;
  private long auditedWrites;

  /** What one load has measured so far. */
  private static final class Row {
    private final Team team;
    private final List<IterationResult> iterations = new ArrayList<>();
    private final List<SeriesPoint> series = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private List<String> pinned = List.of();

    Row(Team team) {
      this.team = team;
    }
  }

  /**
   * Creates the loads without starting them.
   *
   * @param originNs the clock reading from which request times are counted
   */
  DisturbedLoads(
      Plan plan,
      Session session,
      HeldCluster held,
      GuardMonitor monitor,
      long originNs,
      DisturbedRun.Turn turn) {
    this.run = turn.run();
    this.ordinal = turn.ordinal();
    // other workers reconnect when this number changes, and each run has new members
    this.begins = ordinal - 1;
    this.plan = plan;
    this.session = session;
    this.held = held;
    this.monitor = monitor;
    this.originNs = originNs;
    this.pauseReads = new PauseReads(originNs);
  }

  /** Connects to the given members and starts all loads. */
  void begin(List<Endpoint> members) throws ClusterException, InterruptedException {
    begins++;
    try {
      for (Scenario scenario : plan.scenarios()) {
        running.add(connect(scenario, false, members));
      }
      Optional<Scenario> audited = AuditedKeys.of(plan);
      if (audited.isPresent()) {
        running.add(connect(audited.get(), true, members));
      }
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      close();
      throw e;
    }
    running.forEach(DisturbedLoad::begin);
  }

  /** Worker 1 sends the audited writes alone, because it holds the ledger. */
  private DisturbedLoad connect(Scenario scenario, boolean audited, List<Endpoint> members)
      throws ClusterException, InterruptedException {
    Row row =
        rows.computeIfAbsent(
            scenario,
            first -> new Row(new Team(audited ? Optional.empty() : session.crew(), first)));
    RequestLog log = logs.computeIfAbsent(RequestKind.of(scenario), kind -> new RequestLog());
    DisturbedLoad.Part part =
        audited
            ? new DisturbedLoad.Part(
                scenario, AuditedKeys.PREFIX, auditLog, ledger, auditedWrites, row.team, begins)
            : new DisturbedLoad.Part(scenario, "", log, null, 0, row.team, begins);
    DriverOpener driver = held.driver(session, scenario, !held.cluster().managed());
    DisturbedLoad load = new DisturbedLoad(part, driver, members, monitor, originNs);
    row.pinned = Pinning.describe(load.load().pinned());
    return load;
  }

  /** Stops all loads without waiting for their responses. */
  void stopSending() {
    running.forEach(DisturbedLoad::end);
  }

  /** Whether each load of the plan has had a successful response since a clock reading. */
  boolean succeededSince(long sinceNs) {
    return running.stream().allMatch(load -> load.audited() || load.succeededSince(sinceNs));
  }

  /**
   * Stops all loads and records what they measured. Can be called again after an interruption.
   *
   * @param down members whose pending requests fail now instead of at their timeout
   */
  void end(List<String> down) throws InterruptedException {
    stopSending();
    running.forEach(load -> load.load().disconnect(down));
    while (!running.isEmpty()) {
      LoopResult loop = running.getFirst().results();
      try (DisturbedLoad ended = running.removeFirst()) {
        record(ended.load(), loop);
        auditedWrites = ended.audited() ? ended.load().sent() : auditedWrites;
      }
    }
  }

  private void record(ActiveLoad load, LoopResult loop) {
    Row row = Objects.requireNonNull(rows.get(load.scenario()));
    IterationResult iteration =
        IterationResult.measurement(
                row.iterations.size() + 1,
                loop.startedAt(),
                loop.windowNs(),
                loop.recording().outcomes(),
                loop.recording().errorTexts())
            .with(loop.generator());
    row.iterations.add(iteration);
    row.series.addAll(LoadSeries.of(iteration, loop.recording().intervals()));
    row.findings.addAll(load.findings());
    // the members' counters also include the audit and the other loads
    load.missingWait(Optional::empty).ifPresent(row.findings::add);
    row.findings.addAll(row.team.findings());
    session.listener().intervals(load.scenario(), run, iteration, loop.recording().intervals());
  }

  /**
   * One row for each load that has run.
   *
   * @param ofCluster findings that apply to every row
   * @param ofMembers their metrics, which are stored with the first row
   */
  List<ScenarioResult> rows(
      ClusterSnapshot before,
      ClusterSnapshot after,
      List<Finding> ofCluster,
      List<SeriesPoint> ofMembers) {
    Cluster cluster = monitor.guards().cluster();
    List<ScenarioResult> judged = new ArrayList<>();
    rows.forEach(
        (scenario, row) -> {
          if (row.iterations.isEmpty()) {
            return;
          }
          List<Finding> findings =
              new ArrayList<>(Caveats.of(session.clusters(), cluster, scenario));
          findings.addAll(ofCluster);
          pauseFinding().ifPresent(findings::add);
          LearnerChecks.leftOut(scenario.target(), monitor.guards().learners())
              .ifPresent(findings::add);
          findings.addAll(row.findings);
          row.team.lost().ifPresent(findings::add);
          RunResult result =
              new RunResult(
                      run,
                      (ordinal - 1) * rows.size() + judged.size() + 1,
                      row.iterations.get(0).startedAt(),
                      cluster.keyPrefix(),
                      row.pinned,
                      before,
                      after,
                      row.iterations,
                      null,
                      findings,
                      null,
                      null,
                      null,
                      null)
                  .at(cluster.hosts().map(MemberHosts::placement).orElse(List.of()));
          session
              .listener()
              .observed(
                  scenario,
                  run,
                  Stream.concat(
                          row.series.stream(),
                          judged.isEmpty() ? ofMembers.stream() : Stream.empty())
                      .sorted(Comparator.comparing(SeriesPoint::at))
                      .toList());
          judged.add(Judge.judgeDisturbed(scenario, result.by(row.team.results())));
        });
    return judged;
  }

  /** Whether a guard has stopped the loads, or a worker is lost. */
  boolean stopped() {
    return monitor.trouble().isPresent() || session.crew().flatMap(Crew::lost).isPresent();
  }

  /** Marks a time without load, so that it does not count as an outage. */
  void paused(long fromNs, long toNs) {
    pausedNs += toNs - fromNs;
    logs.values().forEach(log -> log.paused(fromNs - originNs, toNs - originNs));
  }

  /** The probe's reads that stand in for the load during its pauses. */
  PauseReads pauseReads() {
    return pauseReads;
  }

  private Optional<Finding> pauseFinding() {
    return pausedNs == 0 ? Optional.empty() : Optional.of(pauseReads.finding(pausedNs));
  }

  /**
   * Counts the audited writes among the other writes, once the loads have ended. On members without
   * other writes, they are too rare to time an outage.
   */
  void addAuditedWrites() {
    AuditedKeys.of(plan)
        .map(RequestKind::of)
        .map(logs::get)
        .ifPresent(
            writes ->
                (writes.size() == 0 ? auditLog : writes)
                    .members()
                    .forEach(member -> writes.addRequestsTo(member, auditLog)));
  }

  /** See {@link RequestLog#markUnmeasured}. */
  void markUnmeasured(NavigableMap<Long, Set<String>> quorums, long endNs) {
    logs.values().forEach(log -> log.markUnmeasured(quorums, auditLog, endNs));
  }

  /** The requests of each kind. */
  Map<RequestKind, RequestLog> logs() {
    return logs;
  }

  /**
   * Checks that the given members hold every acknowledged write; empty if the plan writes nothing.
   *
   * @throws ClusterException if no member could be checked
   */
  Optional<WriteAudit> audit(List<Endpoint> members) throws ClusterException, InterruptedException {
    Optional<Scenario> audited = AuditedKeys.of(plan);
    if (audited.isPresent()) {
      AuditedKeys.check(audited.get(), monitor.guards().cluster(), members, ledger, session.time());
    }
    return audited.map(writes -> ledger.audit());
  }

  @Override
  public void close() {
    running.forEach(DisturbedLoad::close);
    running.clear();
  }
}
