package org.etcdbench.core.run;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.disturb.WriteLedger;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.WorkerChecks;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Team;
import org.etcdbench.core.workload.Workload;

/**
 * All loads of a plan at once, on a cluster that changes. They may be ended and begun again; what
 * they measure is one result.
 */
final class DisturbedLoads implements AutoCloseable {
  private final Plan plan;
  private final Cluster cluster;
  private final Time time;
  private final long originNs;
  private final Map<Operation, RequestLog> logs = new EnumMap<>(Operation.class);
  private final WriteLedger ledger = new WriteLedger();
  private final Map<Scenario, List<IterationResult>> measured = new LinkedHashMap<>();
  private final Map<Scenario, List<SeriesPoint>> series = new LinkedHashMap<>();
  private final Map<Scenario, List<String>> pinned = new LinkedHashMap<>();
  private final List<DisturbedLoad> running = new ArrayList<>();
  private final Optional<Crew> crew;
  private final Map<Scenario, Team> teams = new HashMap<>();
  private int begins;
  private long written;

  /**
   * Loads that have not begun.
   *
   * @param originNs reading of the clock that all times of requests are counted from
   */
  DisturbedLoads(Plan plan, Cluster cluster, Session session, long originNs) {
    this.crew = session.crew();
    this.plan = plan;
    this.cluster = cluster;
    this.time = session.time();
    this.originNs = originNs;
  }

  /** Writes the keys that reads must find. */
  static void prefill(Plan plan, Cluster cluster) throws ClusterException {
    Prefill prefill = new Prefill(cluster);
    for (Scenario scenario : plan.scenarios()) {
      prefill.prepare(new Workload(scenario, cluster.keyPrefix()));
    }
  }

  private Optional<Scenario> audited() {
    return plan.scenarios().stream()
        .filter(scenario -> scenario.writes())
        .findFirst()
        .map(AuditedKeys::of);
  }

  /** Connects to these members, and begins. */
  void begin(List<Endpoint> members) throws ClusterException, InterruptedException {
    List<DisturbedLoad> connected = new ArrayList<>();
    boolean begun = false;
    begins++;
    try {
      for (Scenario scenario : plan.scenarios()) {
        connected.add(
            connect(
                new DisturbedLoad.Part(
                    scenario,
                    "",
                    log(scenario),
                    null,
                    0,
                    teams.computeIfAbsent(scenario, first -> new Team(crew, first)),
                    begins),
                members));
      }
      Optional<Scenario> audited = audited();
      if (audited.isPresent()) {
        Scenario writes = audited.get();
        connected.add(
            connect(
                new DisturbedLoad.Part(
                    writes,
                    AuditedKeys.PREFIX,
                    log(writes),
                    ledger,
                    written,
                    new Team(Optional.empty(), writes),
                    begins),
                members));
      }
      connected.forEach(load -> load.begin(originNs));
      running.addAll(connected);
      begun = true;
    } finally {
      if (!begun) {
        connected.forEach(DisturbedLoad::close);
      }
    }
  }

  private RequestLog log(Scenario scenario) {
    return logs.computeIfAbsent(scenario.operation(), operation -> new RequestLog());
  }

  private DisturbedLoad connect(DisturbedLoad.Part part, List<Endpoint> members)
      throws ClusterException, InterruptedException {
    DisturbedLoad load = DisturbedLoad.connect(part, cluster, members, time);
    pinned.put(part.scenario(), load.pinned());
    return load;
  }

  /** Ends them, and keeps what they have measured. */
  void end(RunListener runs) throws InterruptedException {
    running.forEach(DisturbedLoad::end);
    for (DisturbedLoad load : running) {
      LoopResult loop = load.results();
      List<IterationResult> iterations =
          measured.computeIfAbsent(load.scenario(), scenario -> new ArrayList<>());
      IterationResult iteration =
          new IterationResult(
              IterationResult.Kind.MEASUREMENT,
              iterations.size() + 1,
              loop.startedAt(),
              loop.windowNs(),
              loop.recording().outcomes(),
              loop.recording().errorTexts(),
              0,
              loop.generator());
      iterations.add(iteration);
      runs.intervals(load.scenario(), 1, iteration, loop.recording().intervals());
      series
          .computeIfAbsent(load.scenario(), scenario -> new ArrayList<>())
          .addAll(LoadSeries.of(iteration, loop.recording().intervals()));
      written = load.audited() ? load.next() : written;
    }
    running.forEach(DisturbedLoad::close);
    running.clear();
  }

  /** All that was measured, a row for each load. */
  List<ScenarioResult> rows(Session session, ClusterSnapshot before, ClusterSnapshot after) {
    List<ScenarioResult> rows = new ArrayList<>();
    measured.forEach(
        (scenario, iterations) -> {
          RunResult run =
              new RunResult(
                  1,
                  rows.size() + 1,
                  iterations.get(0).startedAt(),
                  cluster.keyPrefix(),
                  pinned.getOrDefault(scenario, List.of()),
                  before,
                  after,
                  iterations,
                  null,
                  Caveats.of(session.clusters(), cluster, scenario));
          session.listener().observed(scenario, 1, series.getOrDefault(scenario, List.of()));
          rows.add(row(scenario, run));
        });
    return rows;
  }

  private ScenarioResult row(Scenario scenario, RunResult own) {
    Optional<Team> team = Optional.ofNullable(teams.get(scenario));
    RunResult run =
        team.flatMap(Team::lost).map(own::with).orElse(own).by(team.flatMap(Team::results));
    return new ScenarioResult(
        scenario,
        List.of(run),
        new Verdict(
            Stream.concat(run.findings().stream(), WorkerChecks.of(List.of(run)).stream())
                .toList()));
  }

  /** Says so if a worker is lost, with which the loads have ended. */
  void requireAllWorkers() throws ClusterException {
    Optional<String> lost = crew.flatMap(Crew::lost);
    if (lost.isPresent()) {
      throw new ClusterException(lost.get());
    }
  }

  /** Nothing was sent for a while, so that nobody could answer. */
  void paused(long fromNs, long toNs) {
    logs.values().forEach(log -> log.paused(fromNs - originNs, toNs - originNs));
  }

  /** The requests of each operation. */
  Map<Operation, RequestLog> logs() {
    return logs;
  }

  /**
   * Asks members for the writes that they had acknowledged; empty if there were none, or no member
   * could tell.
   */
  Optional<WriteAudit> audit(List<Endpoint> members) throws InterruptedException {
    Optional<Scenario> audited = audited();
    if (audited.isEmpty()) {
      return Optional.empty();
    }
    AuditedKeys.check(audited.get(), cluster, members, ledger, time);
    return Optional.of(ledger.audit()).filter(told -> !told.asked().isEmpty());
  }

  /** Ends what still runs. */
  @Override
  public void close() {
    running.forEach(DisturbedLoad::close);
  }
}
