package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.scenario.setting.RunKind;
import org.etcdbench.core.scenario.setting.Settings;

/** Warns of the parts of a request that will have no effect: its settings and its targets. */
record RequestWarnings(Experiment experiment, RunOptions options) {

  /** The kinds of run whose number of requests does not follow from the plan. */
  private static final Set<RunKind> OPEN_ENDED =
      EnumSet.of(RunKind.EVENTS, RunKind.OBSERVATION, RunKind.TIME_LIMIT, RunKind.PRECISION);

  /** Puts these warnings before the others. */
  Planned addTo(Planned planned) {
    if (Fork.of(options.environment()).isPresent()) {
      // the process that the user started has already warned
      return planned;
    }
    boolean translated = options.invocation().filter(Invocation::imitatesEtcdBenchmark).isPresent();
    Set<String> warnings = new LinkedHashSet<>();
    for (int i = 0; i < planned.jobs().size(); i++) {
      Job job = planned.jobs().get(i);
      warnings.addAll(new UnusedSettings(given(job, i), translated, experiment, job).warnings());
      // a search fits its trials to the quota
      if (!experiment.kinds(job.plan()).contains(RunKind.CAPACITY)) {
        QuotaWarning.of(job).ifPresent(warnings::add);
        warnings.addAll(uncheckedTargets(job));
      }
    }
    warnings.addAll(planned.warnings());
    return planned.withWarnings(List.copyOf(warnings));
  }

  /** A job's profile as the user gave it. Asking for the gentle load replaces the file's load. */
  private RunProfile given(Job job, int index) {
    if (job.gentle()) {
      return options.profile().withDefault(Settings.RATE, (double) GentleLoad.REQUESTS_PER_SEC);
    }
    return experiment.variants().isEmpty()
        ? options.profile()
        : experiment.variants().get(index).profile();
  }

  private List<String> uncheckedTargets(Job job) {
    Plan plan = job.plan();
    if (plan.source().objectives().isEmpty()) {
      return List.of();
    }
    if (job.gentle() && options.profile().isBuiltIn() && !options.profile().sets(Settings.SLO)) {
      return List.of(
          "The profile's targets cannot be checked, because its load is reduced; add --saturate");
    }
    UncheckedTargets targets = new UncheckedTargets(plan);
    List<String> warnings = new ArrayList<>(targets.withoutTests());
    if (job.resumed().isEmpty() && Collections.disjoint(experiment.kinds(plan), OPEN_ENDED)) {
      warnings.addAll(targets.withFewRequests());
    }
    return warnings;
  }
}
