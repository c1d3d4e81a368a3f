package org.etcdbench.runner;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * What the planners of all experiments share: the request, and its profile as the site needs it.
 */
record Planning(
    Experiment experiment, RunOptions options, ClusterFactory clusters, Consumer<String> progress) {

  Optional<ExistingMembers> existing() {
    return clusters.existing();
  }

  RunProfile profile() {
    return sized(
        existing()
            .map(there -> new ReachableTargets(there).adapt(options.profile()))
            .orElse(options.profile()));
  }

  RunProfile sized(RunProfile profile) {
    return existing()
        .map(there -> profile.replacing(Settings.MEMBERS, there.size()))
        .orElse(profile);
  }

  MemberNames names() {
    return existing().map(ExistingMembers::memberNames).orElse(MemberNames.ours());
  }

  Plan read(RunProfile profile) {
    return withOwnTests(options.site().adapt(profile.plan(names())));
  }

  Plan withOwnTests(Plan plan) {
    return options.ownTests().map(own -> own.addTo(plan)).orElse(plan);
  }

  /** The notice of a load on an existing cluster. Only worker 1 announces a run. */
  List<String> notice(
      Plan loads, LoadFootprint footprint, Function<LoadNotice, List<String>> lines) {
    return existing().isEmpty() || options.isFurtherWorker()
        ? List.of()
        : lines.apply(new LoadNotice(existing().orElseThrow(), loads, footprint));
  }

  /** The last step of every planner: applies the common checks, and adds their warnings. */
  Planned checked(Planned planned) throws InterruptedException {
    return new RequestWarnings(experiment, options)
        .addTo(new CommonChecks(options, existing()).apply(planned));
  }
}
