package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;

/**
 * An experiment that is ready to run. See {@link RunPreview} for its duration and messages.
 *
 * @param excess what makes its load too heavy to start on a cluster in use without consent
 */
record Planned(
    List<Job> jobs,
    Duration expected,
    List<String> notice,
    List<String> warnings,
    List<Excess> excess,
    Body body) {

  /** Runs the experiment, with one session for each job. */
  interface Body {
    List<Benchmark.End> run(List<Session> sessions, RunnerListener listener);

    /**
     * Does the checks that load the cluster themselves, and returns the body to run.
     *
     * @throws RunRefusedException if one of them refuses the experiment
     */
    default Body afterConsent(RunnerListener listener)
        throws ClusterException, InterruptedException {
      return this;
    }
  }

  /** An experiment without a load on an existing cluster. */
  static Planned managed(List<Job> jobs, Duration expected, List<String> warnings, Body body) {
    return new Planned(jobs, expected, List.of(), warnings, List.of(), body);
  }

  Planned withNotice(List<String> lines) {
    return new Planned(jobs, expected, lines, warnings, excess, body);
  }

  Planned withWarnings(List<String> all) {
    return new Planned(jobs, expected, notice, all, excess, body);
  }

  RunPreview preview() {
    return new RunPreview(jobs.stream().map(Job::plan).toList(), expected, notice, warnings);
  }
}
