package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;

/**
 * The answer of {@code predict}, as it is saved with its result.
 *
 * @param targets what the forecast was checked against
 * @param advice empty if a plan was predicted, or the members' timings are not known
 */
public record SavedForecast(Forecast forecast, List<Slo> targets, Optional<Advice> advice) {
  public SavedForecast {
    targets = List.copyOf(targets);
  }

  /** The answer for a plan. */
  public SavedForecast(Forecast forecast, List<Slo> targets) {
    this(forecast, targets, Optional.empty());
  }

  /** The advice, if it has options. The forecast then has a size for each change among them. */
  public Optional<Advice> withOptions() {
    return advice.filter(any -> !any.options().isEmpty());
  }

  /** The worst verdict on the targets: for the present cluster if there are options. */
  public Objective.Verdict verdict() {
    return withOptions()
        .map(options -> TargetCheck.worst(options.now().targets().stream()))
        .orElseGet(() -> TargetCheck.verdict(forecast, targets));
  }
}
