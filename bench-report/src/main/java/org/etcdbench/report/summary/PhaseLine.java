package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;

/**
 * The measurements of one load phase, combined across runs.
 *
 * @param label the phase's rate and duration
 */
public record PhaseLine(String label, Measured measured) {

  /** The phases of a row, in order; empty for loads without phases. */
  public static List<PhaseLine> of(ScenarioResult row) {
    List<Phase> phases = row.scenario().phases();
    return IntStream.rangeClosed(1, phases.size())
        .mapToObj(
            number ->
                new PhaseLine(describe(phases.get(number - 1)), Measured.ofPhase(row, number)))
        .toList();
  }

  /** Unlike {@link Phase#label}, which is part of the fingerprint, this rounds the rates. */
  private static String describe(Phase phase) {
    String rates =
        Stream.of(phase.fromPerSec(), phase.toPerSec())
            .map(Units::number)
            .distinct()
            .collect(Collectors.joining(".."));
    return phase.named().map(name -> name + ": ").orElse("")
        + rates
        + "/s for "
        + Durations.format(phase.length());
  }

  /** The peak number of overdue requests not yet sent; empty if nothing was measured. */
  public String backlog() {
    return measured.schedule().map(schedule -> Long.toString(schedule.mostBacklog())).orElse("");
  }

  /** Describes how many requests were not sent, waited or failed. */
  public String remarks() {
    List<String> remarks = new ArrayList<>();
    measured.schedule().ifPresent(schedule -> addSchedule(remarks, schedule));
    if (measured.errors() > 0) {
      remarks.add(Units.fixed(measured.errors(), 0) + " failed");
    }
    return String.join(", ", remarks);
  }

  private static void addSchedule(List<String> remarks, ScheduleResult schedule) {
    if (schedule.sent() < schedule.due()) {
      double unsentPct = 100 - schedule.sentPct();
      String share = unsentPct < 0.1 ? "<0.1%" : Units.percent(unsentPct, 1);
      remarks.add(share + " not sent in time");
    }
    if (schedule.waited() > 0) {
      remarks.add(schedule.waited() + " waited");
    }
  }
}
