package org.etcdbench.report.scaleout;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.OtherWrites;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.util.LeaderLink;
import org.etcdbench.report.util.OtherProcesses;

/**
 * The conditions under which a forecast holds, whatever its outcomes are.
 *
 * @param tests the doubts about each test, with its model
 */
record ForecastRemarks(BenchResult result, MembershipPlan plan, List<Doubts> tests) {
  /** Traffic below this many Mbit/s fits any server link, so it is not reported. */
  private static final double NOTABLE_MEGABITS = 50;

  /** More steal time than this visibly raises the p99. */
  private static final double NOTABLE_STEAL_PCT = 5;

  private List<WriteModel> models() {
    return tests.stream().map(Doubts::model).toList();
  }

  private int current() {
    return models().get(0).test().row().voters();
  }

  /** The remarks on these predictions, of which there is one for each test. */
  List<String> about(List<Forecast.Test> predicted) {
    List<Integer> members =
        predicted.get(0).sizes().stream().map(Forecast.Size::members).distinct().toList();
    List<String> remarks = new ArrayList<>();
    if (models().stream()
        .anyMatch(model -> model.runs().size() < WriteModel.MIN_RUNS_FOR_INTERVAL)) {
      remarks.add(
          "With fewer than "
              + WriteModel.MIN_RUNS_FOR_INTERVAL
              + " runs, the intervals may be too narrow.");
    }
    Streams.forEachPair(
        tests.stream(),
        predicted.stream(),
        (doubts, test) ->
            doubts
                .misfit()
                // the reason for a withheld size states the misfit
                .filter(any -> test.sizes().stream().allMatch(size -> size.latencyMs().isPresent()))
                .ifPresent(any -> remarks.add(misfit(doubts.model()))));
    linkLimits(members)
        .or(() -> linkDemand(predicted, Collections.max(members)))
        .ifPresent(remarks::add);
    if (MeasuredWrites.sharesMachine(models().get(0).typical().run())) {
      remarks.add(
          "The measured members shared a machine, so the prediction is for members on that machine.");
    }
    OtherWrites.of(result).ifPresent(others -> remarks.add(others.sentence()));
    steal().ifPresent(remarks::add);
    otherProcesses().ifPresent(remarks::add);
    return remarks;
  }

  private static String misfit(WriteModel model) {
    return "The model misses the measured mean by "
        + QuorumText.ms(Math.abs(model.measuredMs() - model.modelMs()))
        + "; the intervals allow for that.";
  }

  private Optional<String> otherProcesses() {
    if (models().stream().anyMatch(model -> model.typical().concurrent())) {
      return OtherProcesses.warning(List.of(result), row -> row.voters() == current());
    }
    return tests.stream()
        .map(Doubts::takenShare)
        .filter(share -> share > 0)
        .max(Comparator.naturalOrder())
        .map(
            share ->
                "Other processes used "
                    + Math.round(Units.PERCENT * share)
                    + "% of the CPU; the intervals allow for that.");
  }

  private Optional<String> steal() {
    return models().stream()
        .flatMap(model -> model.runs().stream())
        .flatMap(run -> run.run().run().observations().flatMap(Observations::machineUse).stream())
        .map(MachineUse::stolenPct)
        .filter(pct -> pct > NOTABLE_STEAL_PCT)
        .max(Comparator.naturalOrder())
        .map(
            pct ->
                "Steal time reached "
                    + Math.round(pct)
                    + "% on the measuring machine, so the latencies may be too high; measure again.");
  }

  /** The highest write rates that a given link allows, which a gentle load does not show. */
  private Optional<String> linkLimits(List<Integer> members) {
    double bytes =
        models().stream()
            .mapToDouble(model -> model.typical().keyAndValueBytes())
            .max()
            .orElseThrow();
    List<Integer> sizes =
        Stream.concat(Stream.of(current()), members.stream())
            .filter(size -> size > 1)
            .distinct()
            .sorted()
            .toList();
    return plan.linkBytesPerSec().stream()
        .mapToObj(
            speed ->
                "A link of "
                    + Units.number(speed / Units.BYTES_PER_MEGABIT)
                    + " Mbit/s limits writes of "
                    + Units.number(Math.round(bytes))
                    + " bytes to "
                    + Words.list(
                        sizes.stream()
                            .map(
                                size ->
                                    Units.number(LeaderLink.writesPerSec(speed, size, bytes))
                                        + "/s with "
                                        + size)
                            .toList())
                    + " members.")
        .findFirst();
  }

  /** The bandwidth that the leader would need, for the user to check against its link. */
  private Optional<String> linkDemand(List<Forecast.Test> tests, int largest) {
    double megabits = 0;
    for (int i = 0; i < tests.size(); i++) {
      Forecast.Test test = tests.get(i);
      if (test.row()
          .foundCause()
          .filter(cause -> cause.kind() == Cause.Kind.LEADER_LINK)
          .isEmpty()) {
        double perSec =
            test.sizes().stream()
                .filter(size -> size.members() == largest)
                .flatMap(size -> size.perSec().stream())
                .mapToDouble(Forecast.Range::value)
                .max()
                .orElse(0);
        double bytes =
            LeaderLink.bytesPerWrite(largest, models().get(i).typical().keyAndValueBytes());
        megabits = Math.max(megabits, perSec * bytes / Units.BYTES_PER_MEGABIT);
      }
    }
    return megabits < NOTABLE_MEGABITS
        ? Optional.empty()
        : Optional.of(
            "With "
                + largest
                + " members, the leader would send "
                + Units.number(megabits)
                + " Mbit/s; give the speed of its link with --link.");
  }
}
