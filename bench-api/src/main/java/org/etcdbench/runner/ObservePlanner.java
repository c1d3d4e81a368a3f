package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.disturb.ObserveBenchmark;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;

/** Plans a steady load on an existing cluster, which lasts for {@code length}. */
record ObservePlanner(Duration length) {

  Planned plan(Planning planning) throws InterruptedException {
    int endpoints = planning.existing().orElseThrow().urls().size();
    Plan plan = planning.read(adapt(planning.profile()));
    Plan all = RunRefusedException.checked(() -> ObserveBenchmark.allLoads(plan, length));
    LoadFootprint footprint = LoadFootprint.concurrent(all, length);
    return planning.checked(
        new Planned(
            List.of(new Job(plan.source().name(), plan, all, planning.options().site())),
            footprint.duration(),
            planning.notice(all, footprint, notice -> notice.ofObservation(length)),
            FewConnections.warning(plan, endpoints).stream().toList(),
            HeavyLoad.concurrent(plan, length),
            (sessions, listener) ->
                List.of(
                    new ObserveBenchmark(plan, length, sessions.get(0), listener.events()).run())));
  }

  /** Sets the profile keys on which the write estimate of an observation depends. */
  RunProfile adapt(RunProfile profile) {
    return profile
        .replacing(Settings.RUNS, 1)
        .replacing(NestedSettings.WARMUP_ITERATIONS, 0)
        .replacing(NestedSettings.MEASUREMENT_ITERATIONS, 1)
        .replacing(NestedSettings.MEASUREMENT_TIME, length)
        .replacing(Settings.ITERATION_LIMIT, length.plusMinutes(1));
  }
}
