package org.etcdbench.runner;

import com.google.common.io.Closer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.workers.Crew;

/**
 * Runs an experiment. The command line and the library both measure only through this class, so
 * they share every check, guard and file.
 */
public final class Runner {

  private final RunOptions options;
  private final Planned planned;
  private final ClusterFactory clusters;
  private final LoadConsent consent;
  private final boolean pprof;

  private Runner(RunOptions options, Planned planned, ClusterFactory clusters, boolean pprof) {
    this.options = options;
    this.planned = planned;
    this.clusters = clusters;
    this.consent = new LoadConsent(planned, clusters.existing(), options);
    this.pprof = pprof;
  }

  /**
   * Plans an experiment. It reads the status of an existing cluster, but writes nothing and starts
   * no member.
   *
   * @param progress receives slow steps, such as downloading an etcd binary
   * @throws RunRefusedException if the request is invalid
   * @throws ClusterException if the cluster or an etcd binary is unavailable
   */
  public static Runner prepare(RunOptions options, Experiment experiment, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    if (experiment.resumed().isPresent()) {
      Resumption resumed = experiment.resumed().get();
      return plan(
          resumed.complete(options), resumed.complete(experiment, options.profile()), progress);
    }
    return plan(options, experiment, progress);
  }

  /** Like {@link #prepare}, but the runner also collects CPU and heap profiles after measuring. */
  public static Runner prepareWithPprof(
      RunOptions options, Experiment experiment, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    if (!options.site().managed() || options.worker().isPresent()) {
      throw new RunRefusedException(
          "--pprof restarts the members with profiling enabled, so it cannot be used with an existing cluster (--endpoints) or with --worker");
    }
    Runner runner = prepare(options, experiment, progress);
    Plan plan = runner.preview().plan();
    if (!plan.source().script().isEmpty() || plan.drivers().contains(DriverKind.LOOPBACK)) {
      throw new RunRefusedException("--pprof cannot be used with events or the loopback driver");
    }
    return new Runner(options, runner.planned, runner.clusters, true);
  }

  private static Runner plan(RunOptions options, Experiment experiment, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    experiment.check(options);
    OpenFilesCheck files = OpenFilesCheck.beforeConnecting();
    Optional<ExistingMembers> existing =
        options.site() instanceof Site.Existing site
            ? Optional.of(ExistingMembers.ask(site, options, progress))
            : Optional.empty();
    boolean anySideCompacts =
        experiment.variants().stream()
            .anyMatch(side -> side.profile().plan(MemberNames.ours()).compacts());
    ClusterFactory clusters = new ClusterFactory(options, existing, anySideCompacts);
    Planned planned = experiment.plan(new Planning(experiment, options, clusters, progress));
    files.require(planned.jobs(), experiment, options.worker(), existing);
    planned.jobs().forEach(job -> ExistingRanges.requireSupported(job.plan(), experiment, options));
    if (options.dryRun()) {
      Fetches.of(planned.jobs(), clusters, options.environment()).forEach(progress);
    }
    boolean startedByUser = Fork.of(options.environment()).isEmpty() && !options.isFurtherWorker();
    if (options.site().managed() && startedByUser) {
      planned =
          planned.withNotice(options.site().notice(planned.preview().plan(), planned.expected()));
    }
    return new Runner(options, planned, clusters, false);
  }

  /** The version of etcd-bench. Results record it with the commit of the build. */
  public static String version() {
    return ToolBuild.version();
  }

  public RunPreview preview() {
    return planned.preview();
  }

  /** For a caller that can ask the user before it calls {@link #run}. */
  public LoadConsent consent() {
    return consent;
  }

  /** The names of an existing cluster's voting members; empty for managed members. */
  public List<String> existingVoters() {
    return clusters.existing().stream()
        .flatMap(members -> members.listed().stream())
        .filter(member -> !member.learner())
        .map(ListedMember::name)
        .toList();
  }

  /**
   * Watches this machine for half a second, and returns a warning if it is too busy for a
   * prediction from an existing cluster.
   */
  public Optional<String> busyMachineWarning() throws InterruptedException {
    Optional<ExistingMembers> members = clusters.existing();
    return members.isEmpty() ? Optional.empty() : BusyMachine.warning(members.get());
  }

  /** A provider of the first plan's clusters, for a caller that keeps its own members running. */
  public ClusterProvider openClusters(RunnerListener listener)
      throws ClusterException, IOException, InterruptedException {
    Job job = planned.jobs().get(0);
    return clusters.provider(
        job, ResultDestination.open(Optional.empty(), job.name(), options), listener);
  }

  /** Describes the members of a provider from {@link #openClusters}. */
  public MemberSetup memberSetup(ClusterProvider provider, RunnerListener listener)
      throws ClusterException, InterruptedException {
    return clusters.setup(planned.jobs().get(0), provider, listener).orElseThrow();
  }

  /**
   * Measures, and saves the results. Interrupting the thread ends it with what was measured.
   *
   * @return one outcome for each plan; none on a worker other than the first
   * @throws RunRefusedException if the load needs {@link #consent} and has none, or if a range that
   *     could not be measured without it is too large
   * @throws IOException if a result directory cannot be written
   */
  public List<RunOutcome> run(RunnerListener listener)
      throws ClusterException, IOException, InterruptedException {
    consent.require();
    Planned.Body body = planned.body().afterConsent(listener);
    Optional<WorkerSeat> seat = options.worker();
    return seat.isEmpty()
        ? measureAndSave(body, Optional.empty(), listener)
        : new WorkerCoordinator(
                seat.get(), planned.jobs().get(0), clusters.existing(), options, listener)
            .run(crew -> measureAndSave(body, Optional.of(crew), listener));
  }

  private List<RunOutcome> measureAndSave(
      Planned.Body body, Optional<Crew> crew, RunnerListener listener)
      throws ClusterException, IOException, InterruptedException {
    Optional<Fork> fork = Fork.of(options.environment());
    fork.ifPresent(child -> child.endWithParent(Thread.currentThread()));
    List<ResultDestination> destinations = new ArrayList<>();
    try (Closer closer = Closer.create()) {
      for (Job job : planned.jobs()) {
        ResultDestination destination =
            closer.register(
                ResultDestination.open(
                    fork.map(Fork::folder).or(options::results), job.name(), options));
        destination.requireSpace();
        destinations.add(destination);
      }
      Plan first = preview().plan();
      List<Benchmark.End> ends =
          first.forked() && fork.isEmpty()
              ? List.of(
                  new ForkRunner(
                          first,
                          destinations.get(0).store(),
                          options.time(),
                          options.forkCommand(),
                          listener)
                      .run())
              : measure(body, destinations, crew, listener);
      List<RunOutcome> outcomes = new ArrayList<>();
      for (int i = 0; i < ends.size(); i++) {
        ResultDestination to = destinations.get(i);
        outcomes.add(
            fork.isPresent()
                ? to.handToParent(ends.get(i))
                : to.save(ends.get(i), listener::warning));
      }
      if (pprof && fork.isEmpty() && outcomes.stream().allMatch(Runner::savedInFull)) {
        PprofRun.collectAll(planned.jobs(), destinations, options, listener);
      }
      return outcomes;
    } catch (UncheckedIOException e) {
      List<RunOutcome> unsaved =
          destinations.stream().flatMap(to -> to.abandon(e).stream()).toList();
      if (unsaved.size() < planned.jobs().size()) {
        throw Objects.requireNonNull(e.getCause());
      }
      return unsaved;
    }
  }

  private List<Benchmark.End> measure(
      Planned.Body body,
      List<ResultDestination> destinations,
      Optional<Crew> crew,
      RunnerListener listener)
      throws ClusterException, IOException, InterruptedException {
    // closed in reverse order, because later providers borrow the CPU limits of the first
    try (Closer closer = Closer.create()) {
      List<Session> sessions = new ArrayList<>();
      List<String> ids = destinations.stream().map(ResultDestination::id).toList();
      for (int i = 0; i < destinations.size(); i++) {
        ResultDestination to = destinations.get(i);
        Job job = planned.jobs().get(i);
        RunListener runs =
            RunListener.both(
                RunListener.both(listener.runs(i), new PrefillNotice(listener::status)),
                to.checkpointer(listener::warning));
        Session session = clusters.open(job, to, listener, closer);
        // compared variants have the same targets and CPUs
        if (i == 0) {
          session
              .clusters()
              .memberCpus()
              .flatMap(new UncheckedTargets(job.plan())::underQuota)
              .ifPresent(listener::warning);
        }
        to.setProvenance(Provenance.of(job, clusters.ownBinary(job, listener), ids, i, options));
        sessions.add(session.reportingTo(runs).leading(crew));
        Optional<MemberSetup> setup = clusters.setup(job, session.clusters(), listener);
        setup.ifPresent(to::setSetup);
        if (job.resumed().isPresent()) {
          Resumption resumed = job.resumed().get();
          new ResumeCheck(resumed).requireSameEnvironment(job, sessions.get(i));
          setup.ifPresent(new ResumeCheck(resumed)::requireSameSetup);
          to.store().copyLogs(resumed.directory(), resumed.finishedRuns(job.plan()));
        }
      }
      return body.run(sessions, listener);
    }
  }

  private static boolean savedInFull(RunOutcome outcome) {
    return outcome.result().status() == Status.COMPLETE && outcome.directory().isPresent();
  }
}
