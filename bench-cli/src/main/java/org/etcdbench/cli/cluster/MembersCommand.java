package org.etcdbench.cli.cluster;

import java.util.List;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.scenario.Outcome;
import picocli.CommandLine.Command;

/** Shows the member list. */
@Command(name = "members", description = "List the members of the cluster.")
@Usage(
    examples = {
      "etcd-bench cluster members",
      "etcd-bench cluster members --endpoints 10.0.0.1:2379"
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
public final class MembersCommand extends MemberCommand {

  public MembersCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  Outcome ask(Operator operator, Target target) throws ClusterException, InterruptedException {
    List<MemberEntry> listed = operator.members();
    if (listed.stream().anyMatch(MemberEntry::proxy)) {
      messages()
          .warning("the endpoint is an etcd grpc-proxy, which lists proxies instead of members");
    }
    return Outcome.of(OperatorTables.members(listed), true);
  }
}
