package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ResumeLimits;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.core.util.ProfileTexts;
import org.etcdbench.report.util.Results;

/** Suggests a command that improves on a result; empty if no runnable command is known. */
final class NextRun {
  /** The quick profile, and its counterpart with enough runs for a decision. */
  private static final String QUICK_PROFILE = "quick";

  private static final String FULL_PROFILE = "cluster-size";

  /** Settings that give each repetition its own process. */
  private static final Pattern FORKED = Pattern.compile("(?m)^(forks\\s*[:=]|driver=.*,)");

  private NextRun() {}

  /** Returns a command that resumes the result if possible, and otherwise repeats it. */
  static Optional<ResultCommand> resumeOrRepeat(BenchResult result) {
    EarlyStop stop = new EarlyStop(result);
    if (stop.wouldRecur()) {
      return Optional.empty();
    }
    Optional<String> limit = stop.higherLimit();
    if (limit.isPresent()) {
      return repeat(result)
          .map(command -> command.withoutOverrides("stop-if").with("--stop-if", limit.get()));
    }
    boolean stopped =
        stop.resumableOnHosts()
            || result.status() == BenchResult.Status.INTERRUPTED
            || result.status() == BenchResult.Status.PARTIAL;
    return resume(result).filter(command -> stopped).or(() -> repeat(result));
  }

  /** Returns a command with enough runs for a reliable result. */
  static Optional<ResultCommand> forReliableResult(BenchResult result) {
    return withRuns(result, ReliableResult.MIN_RUNS);
  }

  /** Returns a command that gives each test at least this many runs. */
  static Optional<ResultCommand> withRuns(BenchResult result, int runs) {
    if (result.kind() != ResultKind.RUN) {
      return Optional.empty();
    }
    return repeat(result)
        .map(command -> withEnoughRuns(command.without("--precision", "--max-time"), result, runs))
        .or(() -> resume(result).map(command -> command.with("--runs", Integer.toString(runs))));
  }

  /** Returns a command that runs the profile's full load instead of the gentle load. */
  static Optional<ResultCommand> saturated(BenchResult result) {
    return repeat(result)
        .map(
            command ->
                command.withoutOverrides("rate", "conns", "measurement.time").with("--saturate"));
  }

  /** Returns a command that gives each member this many CPUs. Only {@code run} has the setting. */
  static Optional<ResultCommand> withMemberCpus(BenchResult result, String cpus) {
    boolean original =
        Stream.ofNullable(result.profile().invocation())
            .anyMatch(Invocation::imitatesEtcdBenchmark);
    return repeat(result)
        .filter(any -> !original)
        .map(command -> command.withOverride("member-cpus", cpus));
  }

  /** Whether several processes sent the load, each of which needs its own command. */
  static boolean hadWorkers(BenchResult result) {
    return ResultCommand.clusterOf(result).has("--worker")
        || Results.runs(result).anyMatch(run -> run.byWorker().isPresent());
  }

  private static ResultCommand withEnoughRuns(ResultCommand command, BenchResult result, int runs) {
    BenchResult.ProfileSource profile = result.profile();
    boolean alone = result.variant().isEmpty();
    boolean edited =
        ResultCommand.isRecorded(result)
            && !ProfileTexts.haveSameSettings(
                BuiltInProfiles.text(QUICK_PROFILE).orElseThrow(), profile.text());
    if (alone
        && !edited
        && runs <= ReliableResult.MIN_RUNS
        && profile.name().equals(QUICK_PROFILE)
        && profile.overrides().isEmpty()
        && result
            .environment()
            .kindOfCluster()
            .filter(kind -> kind.site() == ClusterKind.Site.LOCAL)
            .isPresent()) {
      return command.withOperands(List.of(FULL_PROFILE));
    }
    boolean forked =
        alone
            && !result.environment().existingCluster()
            && Stream.concat(Stream.of(profile.text()), profile.overrides().stream())
                .anyMatch(text -> FORKED.matcher(text).find());
    return command
        .without("--runs", "--forks")
        .withoutOverrides("runs", "forks")
        .with(forked ? "--forks" : "--runs", Integer.toString(runs));
  }

  /** Repeating a custom profile needs the recorded command line, which has its path. */
  static Optional<ResultCommand> repeat(BenchResult result) {
    boolean known =
        ResultCommand.isRecorded(result)
            || (BuiltInProfiles.names().contains(result.profile().name())
                && result.kind() == ResultKind.RUN
                && result.variant().isEmpty());
    return known && canBeRun(result) && !result.imported() && !hadWorkers(result)
        ? Optional.of(ResultCommand.of(result))
        : Optional.empty();
  }

  private static Optional<ResultCommand> resume(BenchResult result) {
    return ResumeLimits.obstacle(result).isEmpty() && canBeRun(result) && !hadWorkers(result)
        ? Optional.of(ResumeCommand.command(result))
        : Optional.empty();
  }

  /**
   * No command runs custom code, and only a recorded one names the certificates of an existing
   * cluster.
   */
  private static boolean canBeRun(BenchResult result) {
    if (ResultCommand.hasCustomCode(result)) {
      return false;
    }
    return result.profile().invocation() != null
        || !result.environment().existingCluster()
        || (!ResultCommand.endpoints(result).isEmpty()
            && result.environment().kindOfCluster().filter(ClusterKind::tls).isEmpty());
  }
}
