package org.etcdbench.cli.members;

import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Version;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.operate.DefragListener;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.report.operator.OperatorTables;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Defragments members. */
@Command(
    name = "defrag",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Defragment the members one at a time, the leader last, and stop if a member is unhealthy. A member does not serve requests while it is being defragmented.")
public final class DefragCommand extends MemberCommand {
  @Option(
      names = "--allow-defrag",
      description = "Allow defragmenting members that were not started by 'cluster up'.")
  private boolean allowed;

  public DefragCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  boolean readOnly() {
    return false;
  }

  @Override
  Outcome ask(Operator operator) throws ClusterException, InterruptedException {
    if (!allowed && !TestClusters.ownsAll(surroundings(), operator.urls())) {
      throw new UsageException(
          "members do not serve requests during defragmentation, and not all of these are running members started by 'cluster up'; use --allow-defrag to defragment them anyway");
    }
    DefragReport report = operator.defragment(new DefragProgress());
    return new Outcome(OperatorTables.defrag(report), report.complete());
  }

  /** Prints each step immediately, because an interrupted command prints no table. */
  private final class DefragProgress implements DefragListener {
    @Override
    public void begins(String endpoint, boolean leader, long sizeBytes) {
      err().println("# defragmenting " + endpoint + (leader ? " (leader)" : " (not the leader)"));
      err().flush();
    }

    @Override
    public void ended(DefragStep step) {
      boolean done = step.outcome() == DefragStep.Outcome.DONE;
      err().println("# " + step.endpoint() + (done ? " is done" : " failed: " + step.error()));
      err().flush();
    }
  }
}
