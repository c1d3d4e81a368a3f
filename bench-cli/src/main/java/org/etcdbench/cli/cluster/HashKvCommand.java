package org.etcdbench.cli.cluster;

import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.scenario.Outcome;
import picocli.CommandLine.Command;

/** Compares members' data. */
@Command(
    name = "hashkv",
    description =
        "Check that all voting members have the same data at one revision. Exit with 1 if the data differs or cannot be compared, as when a member has no endpoint.")
@Usage(
    examples = {
      "etcd-bench cluster hashkv",
      "etcd-bench cluster hashkv --endpoints 10.0.0.1:2379 --cluster-members"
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
public final class HashKvCommand extends MemberCommand {

  public HashKvCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  Outcome ask(Operator operator, Target target) throws InterruptedException {
    DataHashes hashes = operator.hashes();
    return Outcome.of(OperatorTables.hashes(hashes), hashes.verdict() == DataHashes.Verdict.EQUAL)
        .withCoverage(operator, "checked");
  }
}
