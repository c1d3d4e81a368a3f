package org.etcdbench.cli.cluster;

import java.util.List;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.scenario.Outcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists or disarms alarms. */
@Command(name = "alarms", description = "List active alarms. Exit with 1 if there are any.")
@Usage(
    examples = {
      "etcd-bench cluster alarms --endpoints 10.0.0.1:2379",
      "etcd-bench cluster alarms --endpoints 10.0.0.1:2379 --disarm"
    },
    commonOptions = {
      "--disarm",
      "--endpoints",
      "--cluster-members",
      "--name",
      "--cacert",
      "--cert",
      "--key",
      "-o"
    })
public final class AlarmsCommand extends MemberCommand {
  @Option(names = "--disarm", description = "Disarm and list all alarms.")
  private boolean disarm;

  public AlarmsCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  boolean readOnly() {
    return !disarm;
  }

  @Override
  Outcome ask(Operator operator, Target target) throws ClusterException, InterruptedException {
    if (disarm) {
      return Outcome.of(OperatorTables.alarms(operator.disarm(), true), true);
    }
    List<ActiveAlarm> alarms = operator.alarms();
    return Outcome.of(OperatorTables.alarms(alarms, false), alarms.isEmpty());
  }
}
