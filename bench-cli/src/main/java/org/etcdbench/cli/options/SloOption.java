package org.etcdbench.cli.options;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.format.Outcome;
import org.etcdbench.report.summary.Targets;

/** The {@code --slo} option, which sets service level objectives. */
public final class SloOption {
  public static final String NAME = "--slo";
  public static final String LABEL = "TARGET";
  public static final String DESCRIPTION =
      "Target to check for each cluster size, such as 'put.p99<50ms', 'range.qps>1000' or 'p99.9<1s'. The operation is optional. Supported metrics: mean, p50, p90, p99, p99.9 or max below a duration, qps above a number, and errors below a percentage. Exit with 10 if a target is missed, and with 11 if one cannot be checked. May be repeated.";

  private SloOption() {}

  /**
   * Parses comma-separated lists of targets.
   *
   * @throws org.etcdbench.cli.console.UsageException if a target is invalid
   */
  public static List<Slo> parse(List<String> texts) {
    return Options.read(
        NAME,
        () -> texts.stream().flatMap(text -> Stream.of(text.split(","))).map(Slo::parse).toList());
  }

  /** Returns the exit code for whether all results met their targets. */
  public static int code(Stream<Targets> targets) {
    return targets.map(Outcome::of).map(ExitCode::of).reduce(ExitCode.OK, ExitCode::worse);
  }
}
