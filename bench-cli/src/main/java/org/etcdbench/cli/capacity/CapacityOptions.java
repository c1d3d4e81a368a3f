package org.etcdbench.cli.capacity;

import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.runner.Experiment;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the rate limits and the effort of a capacity search. */
final class CapacityOptions {
  private static final String AT_LEAST = "--at-least";
  private static final String MAX_RATE = "--max-rate";

  @Option(
      names = AT_LEAST,
      paramLabel = "RATE",
      description =
          "Check only whether this rate, in requests/s (1..200000), meets the targets. Exit with 0 if it does, 10 if it does not, and 11 if the check is inconclusive.")
  private @Nullable Double atLeast;

  @Option(
      names = MAX_RATE,
      paramLabel = "RATE",
      description =
          "Maximum rate to send, in requests/s (1..200000). With --endpoints, this option or --at-least is required.")
  private @Nullable Double maxRate;

  @Option(
      names = "--quick",
      description =
          "Search for up to 3 minutes per test and cluster size instead of 15. The capacity is then not confirmed by long trials.")
  private boolean quick;

  @Option(
      names = "--thorough",
      description = "Run five independent searches to show how much the capacity varies.")
  private boolean thorough;

  Experiment.Capacity experiment() {
    if (quick && thorough) {
      throw new UsageException("--quick and --thorough are mutually exclusive");
    }
    return new Experiment.Capacity(
        quick ? Effort.QUICK : thorough ? Effort.THOROUGH : Effort.STANDARD, atLeast, maxRate);
  }
}
