package org.etcdbench.cli.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.existing.OtherVoters;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.cluster.operate.DefragListener;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.scenario.Outcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Defragments members. */
@Command(
    name = "defrag",
    description =
        "Defragment the members one at a time, the leader last, and stop if a member is unhealthy. A member does not serve requests while it is being defragmented.")
@Usage(
    examples = {
      "etcd-bench cluster defrag --name five",
      "etcd-bench cluster defrag --endpoints 10.0.0.1:2379 --allow-defrag"
    },
    commonOptions = {
      "--allow-defrag",
      "--endpoints",
      "--cluster-members",
      "--name",
      "--cacert",
      "--cert",
      "--key",
      "-o"
    })
public final class DefragCommand extends MemberCommand {
  @Option(
      names = "--allow-defrag",
      description = "Allow defragmenting members that were not started by 'cluster up'.")
  private boolean allowed;

  @Option(
      names = "--allow-unreachable",
      description =
          "Defragment even if the state of an unreachable voter is unknown. If that voter is down, writes may stop while another member is defragmented.")
  private boolean unreachable;

  public DefragCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  boolean readOnly() {
    return false;
  }

  @Override
  Outcome ask(Operator operator, Target target) throws ClusterException, InterruptedException {
    if (!allowed && !TestClusters.ownsAll(surroundings(), operator.urls())) {
      throw new UsageException(
          "members do not serve requests during defragmentation, and not all of these are running members started by 'cluster up'; use --allow-defrag to defragment them anyway");
    }
    OtherVoters guard = otherVoters(target);
    Optional<String> objection = guard.objection();
    if (objection.isPresent()) {
      throw new ClusterException(
          objection.get()
              + "\nNothing was defragmented, because that could leave the cluster without a quorum. Start or reconnect every voting member first.");
    }
    DefragReport report = operator.defragment(guard, new DefragProgress());
    return Outcome.of(OperatorTables.defrag(report), report.complete())
        .withCoverage(operator, "defragmented");
  }

  private OtherVoters otherVoters(Target target) {
    List<Endpoint> endpoints = target.members().stream().map(MemberAddress::endpoint).toList();
    return new OtherVoters(
        new Snapshots(endpoints, target.access(), target.time(), MemberFacts.NONE, 0),
        new FactsFromMetrics(target.access(), target.time()),
        unreachable ? Set.of(Allowance.UNREACHABLE) : Set.of(),
        target.time());
  }

  /** Prints each step immediately, because an interrupted command prints no table. */
  private final class DefragProgress implements DefragListener {
    @Override
    public void begins(String endpoint, boolean leader, long sizeBytes) {
      messages()
          .progress("defragmenting " + endpoint + (leader ? " (leader)" : " (not the leader)"));
    }

    @Override
    public void ended(DefragStep step) {
      boolean done = step.outcome() == DefragStep.Outcome.DONE;
      messages().progress(step.endpoint() + (done ? " is done" : " failed: " + step.error()));
    }
  }
}
