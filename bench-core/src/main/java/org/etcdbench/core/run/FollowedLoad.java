package org.etcdbench.core.run;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ControlPlane;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.watch.Watchers;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.Round;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.WorkerReport;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.core.workload.Workload;

/**
 * The part that a worker other than the first has in one run: its connections stay from iteration
 * to iteration.
 */
final class FollowedLoad implements AutoCloseable {
  private final WorkerShare share;
  private final Driver driver;
  private final LoadWatch watch;
  private final Loops loops;
  private final Watchers watchers;
  private final Limits limits;
  private Connections connections;

  /** Connects, over a driver that is closed with this. */
  FollowedLoad(Order first, WorkerShare share, Driver driver, ControlPlane control, Time time)
      throws ClusterException, InterruptedException {
    SharedLoad load = first.load();
    Scenario scenario = load.scenario();
    Workload workload = new Workload(scenario, load.keyPrefix(), share);
    workload.pastAt(load.pastRevision());
    this.share = share;
    this.driver = driver;
    this.watch = watch(first);
    this.loops = new Loops(time, scenario, workload, load.run(), watch);
    this.limits = new Limits(scenario.deadline(), load.iterationLimit(), Optional::empty);
    this.watchers = new Watchers(time, driver, scenario.watched().orElse(Watching.by(0)), workload);
    this.connections = Connections.open(driver, share.of(first.pinned()));
    if (scenario.watchers() > 0) {
      Connections.await(watchers.connect(connections.pinned(), control.revision()), "watches");
      loops.watchedBy(watchers);
    }
  }

  private static LoadWatch watch(Order order) {
    SharedLoad load = order.load();
    if (load.logged()) {
      return new Logging(new RequestLog(), order.members());
    }
    return load.tallied().isEmpty()
        ? LoadWatch.NONE
        : new TallyWatch(
            load.tallied().stream().map(Criterion::of).toList(),
            ((IterationLength.Time) load.scenario().measurement().length()).duration());
  }

  /** Sends its part of an iteration, and reports. */
  void carryOut(Order order, Round round) throws ClusterException, InterruptedException {
    if (!connections.pinned().equals(share.of(order.pinned()))) {
      connections.close();
      connections = Connections.open(driver, share.of(order.pinned()));
    }
    LoadLoop loop = order.loop(loops, connections.all(), limits.agreedBy(round::agreed));
    round.ready();
    long lateNs = round.begin();
    List<LoopResult> windows = loop.run();
    if (windows.stream().anyMatch(LoopResult::interrupted)) {
      throw new InterruptedException();
    }
    round.report(
        new WorkerReport(
            windows,
            lateNs,
            loops.sent(),
            limits.lateWrites().expected(),
            ScenarioRun.findings(driver, connections, loops, watchers),
            watch.seen()));
  }

  @Override
  public void close() {
    watchers.close();
    connections.close();
    driver.close();
  }

  private record Logging(RequestLog log, List<String> members) implements LoadWatch {
    @Override
    public void ended(
        String member, Request request, long dueNs, Outcome outcome, long responseNs) {
      log.add(member, dueNs, outcome, responseNs);
    }

    @Override
    public boolean patient() {
      return true;
    }

    @Override
    public ByteBuffer seen() {
      return log.packed(members);
    }
  }
}
