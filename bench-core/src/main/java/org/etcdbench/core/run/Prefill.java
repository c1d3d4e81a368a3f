package org.etcdbench.core.run;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ControlPlane;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Scenario;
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

  /** The workload of a scenario, whose keys are there now. */
  Workload workload(Scenario scenario) throws ClusterException {
    Workload workload = new Workload(scenario, cluster.keyPrefix());
    prepare(workload);
    return workload;
  }

  /** Sees to it that the keys of the load that comes next are there. */
  void prepare(Workload workload) throws ClusterException {
    ControlPlane control = cluster.control();
    if (workload.operation().catchesUp()) {
      workload.pastAt(control.revision());
      there.remove(workload.keys().prefix());
      control.writeHistory(workload.keys().count(), workload.keys()::key, values(workload));
      return;
    }
    for (Workload keys : workload.toPrefill()) {
      write(keys);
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

  private void write(Workload of) throws ClusterException {
    if (of.turns()) {
      cluster.control().clear(of.keys().prefix());
    } else if (isThere(of)) {
      return;
    }
    cluster.control().prefill(of.keys().count(), of.keys()::key, values(of));
    there.put(of.keys().prefix(), Pairs.of(of));
  }

  private static LongFunction<byte[]> values(Workload of) {
    return number -> {
      byte[] value = of.values().newBuffer(number);
      of.values().write(number, value);
      return value;
    };
  }
}
