package org.etcdbench.core.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ControlPlane;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;

/**
 * Writes the keys that requests must find on one cluster, before anything is measured. Those that
 * are there from an earlier load are not written again.
 */
final class Prefill {
  private final Cluster cluster;

  /** By prefix. */
  private final Map<String, Pairs> there = new HashMap<>();

  Prefill(Cluster cluster) {
    this.cluster = cluster;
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
  void prepare(Scenario scenario, Workload workload, RunGuards guards)
      throws ClusterException, InterruptedException {
    guards.requireRoom(scenario);
    ControlPlane control = cluster.control();
    PrefillPace pace = PrefillPace.of(scenario);
    if (workload.operation().catchesUp()) {
      workload.pastAt(control.revision());
      there.remove(workload.keys().prefix());
      write(workload, control::writeHistory, pace, guards);
      return;
    }
    for (Workload set : workload.toPrefill()) {
      if (set.turns()) {
        control.clear(set.keys().prefix());
      }
      if (set.turns() || !isThere(set)) {
        write(set, control::prefill, pace, guards);
        there.put(set.keys().prefix(), Pairs.of(set));
      }
    }
    for (Workload kind : workload.eachKind()) {
      if (kind.turns() || (kind.writes() && !isThere(kind))) {
        there.remove(kind.keys().prefix());
      }
    }
    if (workload.eachKind().stream().anyMatch(kind -> kind.operation().needsRevision())) {
      workload.pastAt(control.revision());
    }
  }

  private boolean isThere(Workload of) {
    return Pairs.of(of).equals(there.get(of.keys().prefix()));
  }

  private interface Writer {
    void write(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
        throws ClusterException;
  }

  private void write(Workload set, Writer writer, PrefillPace pace, RunGuards guards)
      throws ClusterException, InterruptedException {
    long total = set.keys().count();
    LongFunction<byte[]> values = values(set);
    if (cluster.managed()) {
      writer.write(total, set.keys()::key, values);
      return;
    }
    Time time = guards.time();
    long batch = pace.batch(set.data());
    try (GuardMonitor monitor = guards.start()) {
      for (long done = 0; done < total; done += batch) {
        long from = done;
        long count = Math.min(batch, total - from);
        long nextNs = time.nanoTime() + pace.time(count, set.data()).toNanos();
        writer.write(count, i -> set.keys().key(from + i), i -> values.apply(from + i));
        time.sleepUntil(nextNs);
        Optional<Trouble> trouble = monitor.check();
        if (trouble.isPresent()) {
          throw new ClusterException("the prefill was stopped: " + trouble.get().sentence());
        }
      }
    }
  }

  private static LongFunction<byte[]> values(Workload of) {
    return number -> {
      byte[] value = of.values().newBuffer(number);
      of.values().write(number, value);
      return value;
    };
  }
}
