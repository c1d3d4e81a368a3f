package org.etcdbench.cli.cluster;

import java.util.List;
import java.util.Set;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.existing.Fitness;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.cluster.operate.DefragListener;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.result.member.MemberEntry;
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
    requireOthersUp(target);
    DefragReport report = operator.defragment(new DefragProgress());
    return Outcome.of(OperatorTables.defrag(report), report.complete())
        .withCoverage(operator, "defragmented");
  }

  /** Blocking one member while a voter without an endpoint is down could cost the quorum. */
  private void requireOthersUp(Target target) throws ClusterException, InterruptedException {
    List<Endpoint> endpoints = target.members().stream().map(MemberAddress::endpoint).toList();
    MemberFacts facts = new FactsFromMetrics(target.access(), target.time());
    ClusterSnapshot cluster =
        new Snapshots(endpoints, target.access(), target.time(), facts, 0).take(false);
    if (!cluster.members().stream().allMatch(MemberStatus::answered)) {
      // the defragmentation stops at these itself
      return;
    }
    Fitness fitness = Fitness.of(cluster, endpoints, facts, Set.of(Allowance.UNREACHABLE));
    Fitness strict = Fitness.of(cluster, endpoints, facts, Set.of());
    List<MemberEntry> voters =
        cluster.listed().orElse(List.of()).stream()
            .filter(one -> !one.learner() && !one.proxy())
            .toList();
    List<String> down = fitness.missingAmong(voters);
    if (!down.isEmpty()) {
      throw new ClusterException(
          String.join("; ", down)
              + "; nothing was defragmented, because that could leave the cluster without a quorum; start or reconnect every voting member first");
    }
    for (MemberEntry voter : voters) {
      if (strict.missing(voter).isPresent()) {
        messages()
            .warning(
                "the health of member "
                    + voter.id()
                    + " is unknown; if it is down, defragmenting another member may interrupt writes");
      }
    }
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
