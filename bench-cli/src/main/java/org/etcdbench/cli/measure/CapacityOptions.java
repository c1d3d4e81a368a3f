package org.etcdbench.cli.measure;

import org.etcdbench.api.runner.Experiment;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.capacity.Effort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say what is searched, and how far a search may go. */
final class CapacityOptions {
  private static final String AT_LEAST = "--at-least";
  private static final String MAX_RATE = "--max-rate";

  @Option(
      names = AT_LEAST,
      paramLabel = "RATE",
      description =
          "Ask only whether this many requests/s hold: exits with 0 if so, with 10 if not, with 11 if"
              + " that cannot be told.")
  private @Nullable Double atLeast;

  @Option(
      names = MAX_RATE,
      paramLabel = "RATE",
      description = "Never send more requests/s than this. With --endpoints it must be given.")
  private @Nullable Double maxRate;

  @Option(
      names = "--quick",
      description = "Take 3 minutes for each test and size, not 15; the answer is not confirmed.")
  private boolean quick;

  @Option(
      names = "--thorough",
      description = "Search five times from the beginning, to say how much the answer varies.")
  private boolean thorough;

  /** The search that the options ask for. */
  Experiment.Capacity experiment() {
    if (quick && thorough) {
      throw new UsageException("--quick and --thorough exclude each other");
    }
    return new Experiment.Capacity(
        quick ? Effort.QUICK : thorough ? Effort.THOROUGH : Effort.STANDARD, atLeast, maxRate);
  }
}
