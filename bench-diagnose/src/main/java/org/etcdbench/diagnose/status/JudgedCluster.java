package org.etcdbench.diagnose.status;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MetricRules;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.rules.Problem;

/**
 * The conclusions from the outputs and metrics of one cluster.
 *
 * @param recovered whether it was in order after all log lines
 */
public record JudgedCluster(
    StatusRules rules, Conclusions found, boolean recovered, HealthyCluster healthy) {
  static JudgedCluster of(
      List<Output> outputs,
      List<MetricsDump> dumps,
      Optional<Duration> interval,
      Conclusions found) {
    StatusRules rules = new StatusRules(outputs);
    boolean recovered = rules.check(found);
    HealthyCluster healthy = rules.healthyCluster(found).orElse(HealthyCluster.UNKNOWN);
    MetricRules.check(dumps, interval, rules::isOutdated, found);
    return new JudgedCluster(rules, found, recovered, healthy);
  }

  /** The problems, without notes. */
  List<Problem> serious() {
    return found.problems().stream().filter(one -> one.severity() != Severity.NOTE).toList();
  }
}
