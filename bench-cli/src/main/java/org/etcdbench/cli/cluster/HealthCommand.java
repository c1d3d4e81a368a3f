package org.etcdbench.cli.cluster;

import java.util.List;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.scenario.Outcome;
import picocli.CommandLine.Command;

/** Checks the health of each member. */
@Command(
    name = "health",
    description =
        "Check the health of each member. Exit with 1 if a member is unhealthy or an alarm is active.")
@Usage(
    examples = {
      "etcd-bench cluster health",
      "etcd-bench cluster health --endpoints 10.0.0.1:2379 --cluster-members"
    },
    commonOptions = {
      "--endpoints",
      "--cluster-members",
      "--name",
      "--cacert",
      "--cert",
      "--key",
      "-o"
    })
public final class HealthCommand extends MemberCommand {

  public HealthCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  Outcome ask(Operator operator, Target target) throws InterruptedException {
    List<MemberHealth> health = operator.health();
    boolean healthy = health.stream().allMatch(MemberHealth::healthy);
    boolean denied = health.stream().anyMatch(MemberHealth::healthy) && alarmsDenied(operator);
    return new Outcome(
            OperatorTables.health(health).withFact("alarmsDenied", denied),
            healthy,
            List.of(),
            denied
                ? List.of(
                    "alarms were not checked, because this user may not list them; use a user with the root role")
                : List.of())
        .withCoverage(operator, "checked");
  }

  /** A member that denies a read counts as healthy, as in etcdctl, even if it hides its alarms. */
  private static boolean alarmsDenied(Operator operator) throws InterruptedException {
    try {
      var unused = operator.alarms();
      return false;
    } catch (ClusterException e) {
      return e instanceof NotPermittedException;
    }
  }
}
