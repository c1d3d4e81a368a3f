package org.etcdbench.cli.members;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.report.operator.Listing;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that queries members and prints their responses. */
abstract class MemberCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private MemberOptions members;
  @Mixin private OutputOption output;

  MemberCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /** The listing to print, and whether the command should exit successfully. */
  record Outcome(Listing<?> listing, boolean good) {}

  /** Whether the command leaves the cluster unchanged. */
  boolean readOnly() {
    return true;
  }

  abstract Outcome ask(Operator operator) throws ClusterException, InterruptedException;

  @Override
  public final Integer call() throws ClusterException, InterruptedException {
    // reject an invalid format before contacting the cluster
    output.format();
    Target target = members.target(readOnly(), surroundings, err());
    Outcome outcome = ask(target);
    output.print(outcome.listing(), spec);
    return outcome.good() && target.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private Outcome ask(Target target) throws ClusterException, InterruptedException {
    try (Operator operator = target.open()) {
      return ask(operator);
    }
  }

  final Surroundings surroundings() {
    return surroundings;
  }

  final PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
