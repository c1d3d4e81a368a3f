package org.etcdbench.cli.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.Resumption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that add runs until a goal is met, or to an earlier result. */
final class RepeatOptions {

  private static final String PRECISION = "--precision";
  private static final String MAX_TIME = "--max-time";
  private static final Pattern PERCENT = Pattern.compile("\\d+(\\.\\d+)?%");

  @Option(
      names = PRECISION,
      paramLabel = "PERCENT",
      description =
          "Add runs until every headline interval is within this margin, such as 5%%. Takes at least 10 runs.")
  private @Nullable String precision;

  @Option(
      names = MAX_TIME,
      paramLabel = "DURATION",
      description =
          "Add runs only while they fit this time, such as 20m. Without --precision, use all of it. Default with --precision: 30m.")
  private @Nullable String maxTime;

  @Option(
      names = "--resume",
      paramLabel = "RESULT",
      description =
          "Finish an interrupted result, or add runs to it with --runs (the new total), --precision or --max-time. Saves a new result and leaves the original unchanged.")
  private @Nullable Path resume;

  /** Parses the options and loads the result to resume, if any. */
  Experiment.Run experiment() {
    return new Experiment.Run(goal(), Optional.ofNullable(resume).map(Resumption::of));
  }

  private Optional<RunGoal> goal() {
    if (precision == null && maxTime == null) {
      return Optional.empty();
    }
    Duration limit =
        Optional.ofNullable(maxTime)
            .map(
                text ->
                    Options.read(MAX_TIME, () -> new RunGoal(null, Durations.parse(text)))
                        .maxTime())
            .orElse(RunGoal.DEFAULT_MAX_TIME);
    Double percent = precision == null ? null : percent(precision);
    return Optional.of(Options.read(PRECISION, () -> new RunGoal(percent, limit)));
  }

  /** The sign is required, because 0.05 could mean 5% or 0.05%. */
  private static Double percent(String text) {
    if (!PERCENT.matcher(text).matches()) {
      throw new UsageException(PRECISION + " must be a percentage like 5%, got: '" + text + "'");
    }
    return Double.valueOf(text.substring(0, text.length() - 1));
  }
}
