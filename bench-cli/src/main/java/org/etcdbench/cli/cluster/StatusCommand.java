package org.etcdbench.cli.cluster;

import java.util.List;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.diagnose.status.StatusRules;
import picocli.CommandLine.Command;

/** Prints the status of each member. */
@Command(
    name = "status",
    description =
        "Show the status of each member. Exit with 1 if a member does not respond or reports errors.")
@Usage(
    examples = {
      "etcd-bench cluster status",
      "etcd-bench cluster status --endpoints 10.0.0.1:2379 --cluster-members"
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
public final class StatusCommand extends MemberCommand {

  public StatusCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  Outcome ask(Operator operator, Target target) throws InterruptedException {
    List<MemberStatus> statuses = operator.statuses();
    return Outcome.of(
            OperatorTables.status(statuses),
            statuses.stream().allMatch(status -> status.errors().isEmpty()))
        .withProblems(StatusRules.problems(statuses))
        .withCoverage(operator, "checked");
  }
}
