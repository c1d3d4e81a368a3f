package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.QuorumWait;
import org.etcdbench.diagnose.rules.UnreadMembers;

/**
 * What a diagnosis needs to suggest commands.
 *
 * @param program the name that starts etcd-bench
 * @param cluster the options that reached the members; empty if none was queried
 * @param ofAllMembers the same diagnosis with {@code --cluster-members}; empty if it had that
 *     option, or no member was queried
 */
public record DiagnosisCommands(
    String program, Optional<List<Invocation.Argument>> cluster, Optional<String> ofAllMembers) {
  /** Warnings because of which {@code predict} refuses a cluster. */
  private static final Set<Fault> REFUSED = Set.of(Fault.MEMBER_DOWN, Fault.NEAR_QUOTA);

  List<NextStep> steps(
      Optional<UnreadMembers> unread, Optional<QuorumWait> wait, List<Problem> problems) {
    List<NextStep> steps = new ArrayList<>();
    if (unread.isPresent() && ofAllMembers.isPresent()) {
      steps.add(
          new NextStep(
              "To read " + Words.list(unread.get().names()) + " too:", ofAllMembers.get()));
    }
    wait.map(known -> NextStep.predict(program, cluster, known.slowestMs()))
        .map(step -> afterRepairs(step, problems))
        .ifPresent(steps::add);
    return steps;
  }

  private static NextStep afterRepairs(NextStep step, List<Problem> problems) {
    return problems.stream()
        .filter(one -> one.severity() == Severity.CRITICAL || REFUSED.contains(one.fault()))
        .filter(one -> one.severity() != Severity.NOTE)
        .findFirst()
        .map(
            first ->
                new NextStep(
                    "Fix this first: " + first.title() + ". " + step.label(), step.command()))
        .orElse(step);
  }
}
