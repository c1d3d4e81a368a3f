package org.etcdbench.core.disturb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.KeyPages;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.derived.AuditRow;
import org.etcdbench.core.run.load.ScenarioDrivers;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A load that detects lost writes. It writes each key only once, because an overwrite would hide a
 * loss.
 */
public final class AuditedKeys {
  public static final String PREFIX = "audited/";

  private static final Logger log = LoggerFactory.getLogger(AuditedKeys.class);
  private static final double SHARE = 0.1;

  private AuditedKeys() {}

  /** The audited load that accompanies a plan; empty if the plan writes nothing. */
  public static Optional<Scenario> of(Plan plan) {
    return plan.scenarios().stream().filter(Scenario::mayWrite).findFirst().map(AuditedKeys::of);
  }

  /** Returns a load on every member at a tenth of the rate, with request numbers as keys. */
  public static Scenario of(Scenario writes) {
    OpenLoad load = (OpenLoad) writes.load();
    OpenLoad fewer =
        new OpenLoad(
            Math.max(load.conns(), writes.members()),
            new Rate.Constant(Math.max(1, SHARE * load.warmupPerSec())),
            Arrival.POISSON,
            load.maxInFlight());
    return ScenarioBuilder.putsLike(writes)
        .driver(ScenarioDrivers.builtIn(writes))
        .target(Target.ALL)
        .load(fewer)
        .data(
            new Data(
                AuditRow.KEY_DIGITS,
                writes.data().valueSizeBytes(),
                AuditRow.KEY_SPACE,
                KeyOrder.SEQUENTIAL,
                writes.data().seed(),
                null,
                null,
                null,
                null))
        .variant(writes.parameters().isEmpty() ? writes.variant() : null)
        .build();
  }

  static int number(byte[] key) {
    int number = 0;
    for (int i = key.length - AuditRow.KEY_DIGITS; i < key.length; i++) {
      number = 10 * number + key[i] - '0';
    }
    return number;
  }

  /**
   * Reads the audited keys from each member, with one retry because a leader change drops a pending
   * read. Skips members that cannot serve a linearizable read, which may just be lagging.
   *
   * @throws ClusterException if no member could be read
   */
  static void check(
      Scenario audited, Cluster cluster, List<Endpoint> members, WriteLedger ledger, Time time)
      throws ClusterException, InterruptedException {
    List<String> failures = new ArrayList<>();
    for (Endpoint member : members) {
      try {
        ledger.found(member.member(), present(audited, cluster, member, time));
      } catch (ClusterException first) {
        log.debug("repeating the audit of {}", member.member(), first);
        try {
          ledger.found(member.member(), present(audited, cluster, member, time));
        } catch (ClusterException e) {
          failures.add(member.member() + ": " + e.getMessage());
        }
      }
    }
    if (failures.size() == members.size()) {
      throw new ClusterException(
          "the audit for lost writes could not run: "
              + (members.isEmpty()
                  ? "too few voting members are responding"
                  : String.join("; ", failures)));
    }
    failures.forEach(
        failure -> log.warn("skipped a member in the audit for lost writes: {}", failure));
  }

  private static BitSet present(Scenario audited, Cluster cluster, Endpoint member, Time time)
      throws ClusterException, InterruptedException {
    String prefix = cluster.keyPrefix() + PREFIX;
    Workload workload = new Workload(audited, prefix);
    byte[] expected = new byte[workload.values().lengthBytes()];
    BitSet present = new BitSet();
    KeyPages.Reader reader =
        (key, value) -> {
          int number = number(key);
          workload.values().write(number, expected);
          if (Arrays.equals(expected, value)) {
            present.set(number);
          }
        };
    KeyPages.read(member, cluster.access(), time, prefix, reader);
    return present;
  }
}
