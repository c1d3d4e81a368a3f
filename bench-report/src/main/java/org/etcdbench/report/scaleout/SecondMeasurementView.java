package org.etcdbench.report.scaleout;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.EarlyStop;
import org.etcdbench.report.summary.ResultCommand;

/** Says how to measure an existing cluster again after the change that was predicted. */
public final class SecondMeasurementView {
  /** The slowest reads through a member take about this multiple of their mean. */
  private static final int TAIL_FACTOR = 2;

  private SecondMeasurementView() {}

  /**
   * Empty unless the result records a command that measured an existing cluster alone.
   *
   * @param directory where the result is
   * @param program the name that starts etcd-bench
   */
  public static Optional<Document> of(
      BenchResult result, Path directory, Forecast forecast, String program) {
    if (!result.environment().existingCluster()
        || !ResultCommand.isRecorded(result)
        || ResultCommand.of(result).has("--worker")) {
      return Optional.empty();
    }
    List<Forecast.Size> sizes =
        forecast.tests().stream().flatMap(test -> test.sizes().stream()).toList();
    ResultCommand command =
        overAllMembers(result, ResultCommand.of(result).with("--cluster-members"));
    List<String> notes = new ArrayList<>();
    Optional<Double> readNs = slowReadNs(sizes);
    Optional<Duration> limit = otherLimit(new EarlyStop(result), sizes, readNs);
    if (limit.isPresent()) {
      command = command.withoutOverrides("stop-if").without("--stop-if");
    }
    if (limit.filter(Predicate.not(EarlyStop.DEFAULT_LIMIT::equals)).isPresent()) {
      command = command.with("--stop-if", StopLimits.rule(limit.get()));
      notes.add(
          "With this --stop-if, other clients may wait "
              + Units.time((double) limit.get().toMillis())
              + ", so choose a quiet period.");
    }
    if (readNs.filter(Predicate.not(StopLimits::canAllow)).isPresent()) {
      notes.add(
          "Slow reads may stop that measurement, and "
              + StopLimits.NO_HIGHER
              + ". Use faster members instead.");
    }
    if (sizes.stream()
        .flatMap(size -> size.assumed().stream())
        .anyMatch(members -> !members.leaving().isEmpty())) {
      notes.add("Give only the URLs of members that remain.");
    }
    if (command.has("--metrics-urls")) {
      notes.add("Add any new members to --metrics-urls.");
    }
    return Optional.of(
        Document.of(
            "",
            List.of(
                new Block.Verbatim(
                    label(notes),
                    command.text(program) + "\n" + comparison(result, directory, program)))));
  }

  /** The notes come before the commands, so that they are read before those are run. */
  private static String label(List<String> notes) {
    String task = "After the change, measure again, and compare the two results";
    return notes.isEmpty() ? task + ":" : task + ". " + String.join(" ", notes);
  }

  /**
   * The limit for the predicted cluster; empty if that of the first measurement suits it. What the
   * measured cluster needed counts only if all its members stay.
   */
  private static Optional<Duration> otherLimit(
      EarlyStop first, List<Forecast.Size> sizes, Optional<Double> readNs) {
    if (first.limitIsInProfile()) {
      return Optional.empty();
    }
    boolean membersLeave =
        sizes.stream()
            .allMatch(
                size -> size.assumed().filter(members -> !members.leaving().isEmpty()).isPresent());
    Optional<Duration> needed =
        Stream.concat(
                readNs.map(StopLimits::forPredicted).stream(),
                first.limitAboveStop().filter(any -> !membersLeave).stream())
            .max(Comparator.naturalOrder());
    Duration highest = membersLeave ? needed.orElse(EarlyStop.DEFAULT_LIMIT) : StopLimits.HIGHEST;
    return !first.isGuarded() || first.givenLimit().compareTo(highest) > 0
        ? Optional.of(highest)
        : needed.filter(limit -> limit.compareTo(first.givenLimit()) > 0);
  }

  /** Adds writes over all members if the first measurement lacks them, to check the prediction. */
  private static ResultCommand overAllMembers(BenchResult result, ResultCommand command) {
    boolean gentle =
        result.profile().name().equals("writes")
            && !command.has("--saturate")
            && command.equals(
                command.withoutOverrides(SpreadWrites.OVERRULED_BY.toArray(String[]::new)));
    return gentle ? command.withOverride(SpreadWrites.KEY, SpreadWrites.VALUE) : command;
  }

  private static String comparison(BenchResult result, Path directory, String program) {
    String out =
        Stream.ofNullable(result.profile().invocation())
            .flatMap(invocation -> invocation.arguments().stream())
            .filter(argument -> "--out".equals(argument.option()))
            .map(argument -> String.valueOf(argument.value()))
            .findFirst()
            .orElse("results");
    return ResultCommand.stored(new Invocation("compare", List.of(), List.of()))
        .withOperands(List.of(directory.toString(), out + "/latest"))
        .text(program);
  }

  /** The slowest read in the predicted clusters; empty if the default limit allows it. */
  private static Optional<Double> slowReadNs(List<Forecast.Size> sizes) {
    List<Forecast.Causes> causes =
        sizes.stream()
            .flatMap(size -> size.clients().map(Forecast.Clients::causes).or(size::causes).stream())
            .toList();
    double readMs =
        sizes.stream()
            .flatMap(size -> size.clients().stream())
            .mapToDouble(clients -> TAIL_FACTOR * clients.slowestReads().predictedMs().value())
            .max()
            .orElse(0);
    double memberMs =
        DoubleStream.concat(
                causes.stream().flatMapToDouble(one -> one.slowMemberMs().stream()),
                // these are known even if the prediction is withheld
                sizes.stream()
                    .flatMap(size -> size.assumed().stream())
                    .flatMap(members -> members.joiningSyncMs().stream())
                    .mapToDouble(Double::doubleValue))
            .max()
            .orElse(0);
    if (causes.stream().noneMatch(Forecast.Causes::slowQuorum)
        && Math.max(readMs, StopLimits.READ_FACTOR * memberMs)
            < EarlyStop.DEFAULT_LIMIT.toMillis()) {
      return Optional.empty();
    }
    double slowestMs =
        sizes.stream()
            .flatMap(size -> size.latencyMs().stream())
            .mapToDouble(Forecast.Range::value)
            .reduce(memberMs, Math::max);
    return Optional.of(Math.max(readMs, StopLimits.READ_FACTOR * slowestMs) * Units.NS_PER_MS);
  }
}
