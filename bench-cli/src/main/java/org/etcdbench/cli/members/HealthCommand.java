package org.etcdbench.cli.members;

import java.util.List;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.Version;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.report.operator.OperatorTables;
import picocli.CommandLine.Command;

/** Checks the health of each member. */
@Command(
    name = "health",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Check the health of each member. Exit with 1 if a member is unhealthy or an alarm is active.")
public final class HealthCommand extends MemberCommand {

  public HealthCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  Outcome ask(Operator operator) throws InterruptedException {
    List<MemberHealth> health = operator.health();
    return new Outcome(
        OperatorTables.health(health), health.stream().allMatch(MemberHealth::healthy));
  }
}
