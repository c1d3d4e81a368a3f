package org.etcdbench.runner;

import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.EtcdArgs;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Warns of a fixed rate that must fill the quota of managed members. That may be the purpose of a
 * test, so it is not refused, as it is on an existing cluster.
 */
final class QuotaWarning {
  private QuotaWarning() {}

  /** Names the test that writes the most; empty if all fit, or their history is compacted. */
  static Optional<String> of(Job job) {
    Plan plan = job.plan();
    OptionalLong quotaBytes = LocalSettings.quotaBytes(plan.etcdArgs());
    if (!job.site().managed() || quotaBytes.isEmpty() || compacts(plan)) {
      return Optional.empty();
    }
    return plan.scenarios().stream()
        .filter(test -> test.driver() != DriverKind.LOOPBACK)
        .filter(test -> test.compaction() == null && test.apiServers().isEmpty())
        .filter(test -> neededBytes(test) > quotaBytes.getAsLong())
        .max(Comparator.comparingDouble(QuotaWarning::neededBytes))
        .map(
            test ->
                "Test "
                    + test.id()
                    + " needs at least "
                    + Units.bytes((long) neededBytes(test))
                    + " in each database, but the quota is "
                    + Units.bytes(quotaBytes.getAsLong())
                    + ", so members that keep up with its rate will refuse writes; write less, or raise the quota with -p etcd.args=--quota-backend-bytes=N");
  }

  private static boolean compacts(Plan plan) {
    return new EtcdArgs(plan.etcdArgs()).compactsAutomatically(plan.etcdEnv())
        || HostPlanner.events(plan).anyMatch(event -> event.action() == Action.COMPACT);
  }

  private static double neededBytes(Scenario test) {
    double storedBytes =
        test.stored().map(database -> database.sizeBytes() - database.freeBytes()).orElse(0L);
    return storedBytes + ScenarioWrites.leastBytesAtFixedRate(test);
  }
}
