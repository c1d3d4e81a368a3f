package org.etcdbench.core.run.prefill;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.LeaseMarker;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;

/** Writes the keys that a load needs before it is measured, reusing those of earlier loads. */
public final class Prefill {
  private final Cluster cluster;
  private final PrefillListener listener;

  /** The key sets already written, by prefix. */
  private final Map<String, Pairs> written = new HashMap<>();

  /** Prefixes that no load has used yet, so none of their keys were created or deleted. */
  private final Set<String> untouched = new HashSet<>();

  public Prefill(Cluster cluster) {
    this(cluster, (doneBytes, totalBytes) -> {});
  }

  public Prefill(Cluster cluster, PrefillListener listener) {
    this.cluster = cluster;
    this.listener = listener;
  }

  /** Notes that the cluster started with these sets. */
  public void assumeWritten(List<Workload> sets) {
    for (Workload set : sets) {
      written.put(set.keys().prefix(), Pairs.of(set));
      untouched.add(set.keys().prefix());
    }
  }

  private record Pairs(long count, int keyBytes, String valueBytes) {
    static Pairs of(Workload workload) {
      Data data = workload.data();
      return new Pairs(data.keySpace(), data.keySizeBytes(), data.valueSizes());
    }
  }

  /**
   * Writes the keys that the next load needs. On an existing cluster the writes are paced and
   * guarded like a load.
   *
   * @throws ClusterException if they may not fit, or a guard stops them
   */
  public void prepare(Scenario scenario, Workload workload, RunGuards guards)
      throws ClusterException, InterruptedException {
    guards.requireRoom(scenario);
    ControlPlane control = cluster.control();
    if (!cluster.managed() && scenario.operation().hasLeases()) {
      LeaseMarker.write(control, cluster.keyPrefix(), scenario.leases().orElseThrow());
    }
    PrefillPace pace = PrefillPace.of(scenario);
    if (workload.operation().catchesUp()) {
      workload.pastAt(control.revision());
      written.remove(workload.keys().prefix());
      write(KeySet.of(workload), control::writeHistory, pace, guards);
      return;
    }
    for (Workload set : workload.toPrefill()) {
      boolean fresh = untouched.remove(set.keys().prefix()) && isWritten(set);
      // a load that creates and deletes keys changes which of them exist
      boolean mayHaveChanged = set.turns() && !fresh;
      if (mayHaveChanged) {
        control.clear(set.keys().prefix());
      }
      if (mayHaveChanged || !isWritten(set)) {
        fill(KeySet.of(set), pace, guards);
        written.put(set.keys().prefix(), Pairs.of(set));
      }
    }
    for (Workload kind : workload.eachKind()) {
      if (kind.turns() || (kind.writes() && !isWritten(kind))) {
        written.remove(kind.keys().prefix());
      }
    }
    if (workload.eachKind().stream().anyMatch(kind -> kind.operation().needsRevision())) {
      workload.pastAt(control.revision());
    }
  }

  private boolean isWritten(Workload of) {
    return Pairs.of(of).equals(written.get(of.keys().prefix()));
  }

  private interface Writer {
    void write(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
        throws ClusterException;
  }

  private void fill(KeySet set, PrefillPace pace, RunGuards guards)
      throws ClusterException, InterruptedException {
    if (!cluster.managed() || (set.bytes() < InitialData.LARGE_BYTES && !set.grown())) {
      write(set, cluster.control()::prefill, pace, guards);
      return;
    }
    FillProgress progress = new FillProgress(listener, guards.time());
    try (BulkWriter writer =
        new BulkWriter(cluster.control(), bytes -> progress.report(bytes, set.bytes()))) {
      writer.write(set);
    }
  }

  private void write(KeySet set, Writer writer, PrefillPace pace, RunGuards guards)
      throws ClusterException, InterruptedException {
    long total = set.keys().count();
    LongFunction<byte[]> values = set::value;
    if (cluster.managed()) {
      writer.write(total, set.keys()::key, values);
      return;
    }
    Time time = guards.time();
    long batch = pace.batch(set.data());
    FillProgress progress = new FillProgress(listener, time);
    try (GuardMonitor monitor = guards.start()) {
      for (long done = 0; done < total; done += batch) {
        long from = done;
        long count = Math.min(batch, total - from);
        long nextNs = time.nanoTime() + pace.time(count, set.data()).toNanos();
        writer.write(count, i -> set.keys().key(from + i), i -> values.apply(from + i));
        time.sleepUntil(nextNs);
        progress.report((from + count) * set.pairBytes(), set.bytes());
        Optional<Trouble> trouble = monitor.check();
        if (trouble.isPresent()) {
          throw new PrefillStoppedException(trouble.get(), monitor.limitAdvice());
        }
      }
    }
  }
}
