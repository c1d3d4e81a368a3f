package org.etcdbench.core.workers.secondary;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.TallyWatch;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.LoadTls;
import org.etcdbench.core.driver.TlsChoice;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.Round;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.WorkerReport;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.core.workload.Workload;

/** A secondary worker's share of one run. Connections stay open between iterations. */
final class SecondaryWorkerLoad implements AutoCloseable {
  private final LoadWatch watch;
  private final ActiveLoad load;
  private final TlsChoice tls;

  /** Connects over this driver, which is closed with the load, or at once if connecting fails. */
  SecondaryWorkerLoad(
      Order first, WorkerShare share, Driver driver, TlsChoice tls, ControlPlane control, Time time)
      throws ClusterException, InterruptedException {
    SharedLoad shared = first.load();
    Workload workload = new Workload(shared.scenario(), shared.keyPrefix(), share);
    workload.pastAt(shared.pastRevision());
    this.tls = tls;
    this.watch = watch(first);
    this.load =
        ActiveLoad.guardedByFirstWorker(
            new ActiveLoad.Spec(
                shared.scenario(), workload, shared.run(), watch, shared.iterationLimit(), 0),
            driver,
            time);
    try {
      load.connect(first.pinned());
      load.startWatchers(control);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      load.close();
      throw e;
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

  /** Runs this worker's share of an iteration and reports the result. */
  void execute(Order order, Round round) throws ClusterException, InterruptedException {
    if (!load.pinned().equals(order.pinned())) {
      load.connect(order.pinned());
    }
    LoadLoop loop = load.loop(order, load.limits().agreedBy(round::agreed));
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
            load.sent(),
            load.limits().lateWrites().expected(),
            Stream.concat(load.findings().stream(), LoadTls.fallback(tls).stream()).toList(),
            watch.seen()));
  }

  @Override
  public void close() {
    load.close();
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
