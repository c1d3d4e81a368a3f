package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/**
 * The options that all experiments share.
 *
 * @param results the folder in which to save results; empty to save nothing
 * @param worker empty if this process sends all of the load
 * @param ownTests tests of the calling program's code; empty if there are none
 * @param forkCommand starts this program again with the same request; empty if that is impossible
 * @param environment environment variables
 * @param invocation the command line to store in results; empty for the library
 * @param allowOtherEtcd whether members may start on this machine beside another etcd
 * @param dryRun whether the experiment is only planned, so that nothing may be downloaded
 */
public record RunOptions(
    RunProfile profile,
    Site site,
    Optional<Path> results,
    Optional<WorkerSeat> worker,
    Optional<OwnTests> ownTests,
    List<String> forkCommand,
    Map<String, String> environment,
    Time time,
    Optional<Invocation> invocation,
    boolean allowOtherEtcd,
    boolean dryRun) {

  RunOptions with(RunProfile profile, Site site, Optional<Path> results) {
    return new RunOptions(
        profile,
        site,
        results,
        worker,
        ownTests,
        forkCommand,
        environment,
        time,
        invocation,
        allowOtherEtcd,
        dryRun);
  }

  /** Whether another worker starts the members, announces the run and saves its result. */
  boolean isFurtherWorker() {
    return worker.isPresent() && worker.get().share().index() > 0;
  }

  BenchResult withInvocation(BenchResult result) {
    return invocation.map(result::withInvocation).orElse(result);
  }

  /** Tests whose requests the calling program sends. */
  public interface OwnTests {

    /** Returns the plan with the custom tests added. */
    Plan addTo(Plan plan);

    /** Creates the driver for one run of a custom test. */
    Driver driver(Scenario test);
  }
}
