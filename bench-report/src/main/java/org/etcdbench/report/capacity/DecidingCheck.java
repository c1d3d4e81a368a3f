package org.etcdbench.report.capacity;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.ResultCommand;

/**
 * The command that can decide a check of one rate, or narrow the range of a quick search.
 *
 * @param purpose a sentence that introduces the command
 */
record DecidingCheck(String purpose, ResultCommand command) {
  /** Empty if none of these answers lacks evidence, or the result records no command. */
  static Optional<DecidingCheck> of(BenchResult result, List<CapacityAnswer> answers) {
    List<CapacityAnswer> undecided =
        answers.stream()
            .filter(one -> one.standing() == CapacityAnswer.Standing.UNDECIDED)
            .toList();
    if (undecided.isEmpty()
        || !ResultCommand.isRecorded(result)
        || ResultCommand.of(result).has("--worker")) {
      return Optional.empty();
    }
    boolean existing = result.environment().existingCluster();
    ResultCommand command =
        existing
            ? ResultCommand.of(result)
            : ResultCommand.of(result)
                .withSizes(undecided.stream().map(CapacityAnswer::members).distinct().toList());
    boolean checksRate = undecided.get(0).searches().get(0).asked().isPresent();
    if (command.has("--quick")) {
      return Optional.of(
          new DecidingCheck(
              checksRate ? "To decide, use longer trials:" : "To search for longer:",
              command.without("--quick")));
    }
    if (!checksRate) {
      return Optional.empty();
    }
    ResultCommand search = command.without("--at-least", "--thorough");
    if (existing && !command.has("--max-rate")) {
      search =
          search.with(
              "--max-rate", Units.plain(undecided.get(0).searches().get(0).asked().orElseThrow()));
    }
    return Optional.of(
        new DecidingCheck(
            "Long trials did not decide, so search for the rate to plan with:", search));
  }
}
