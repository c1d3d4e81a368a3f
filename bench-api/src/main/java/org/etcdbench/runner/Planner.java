package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.capacity.CapacityBenchmark;
import org.etcdbench.core.capacity.CapacityPlan;
import org.etcdbench.core.disturb.DisturbBenchmark;
import org.etcdbench.core.disturb.DisturbPlan;
import org.etcdbench.core.disturb.ObserveBenchmark;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.driver.TlsChoice;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;

/** Turns an experiment into the plans that it runs and the notice that announces them. */
record Planner(
    RunOptions options,
    Optional<ExistingMembers> existing,
    ClusterFactory clusters,
    Consumer<String> progress) {

  /** The smallest delay that routes peer traffic through the relay, where it can be cut. */
  private static final String MIN_PEER_DELAY = "100us";

  /** Starting and stopping the members of a disturbed cluster, and the audit. */
  private static final Duration DISTURB_OVERHEAD = Duration.ofSeconds(15);

  /** Runs the experiment, with one session for each job. */
  interface Body {
    List<Benchmark.End> run(List<Session> sessions, RunnerListener listener);
  }

  /**
   * An experiment that is ready to run.
   *
   * @param excess what makes its load too heavy to start on a cluster in use without consent
   */
  record Planned(List<Job> jobs, RunPreview preview, List<String> excess, Body body) {
    Planned with(RunPreview other) {
      return new Planned(jobs, other, excess, body);
    }

    Planned exceeding(List<String> limits) {
      return new Planned(jobs, preview, limits, body);
    }
  }

  Planned plan(Experiment experiment) throws ClusterException, InterruptedException {
    Planned planned = planByKind(experiment);
    // the process that the user started has already warned
    return Fork.of(options.environment()).isPresent() ? planned : withWarnings(planned, experiment);
  }

  private Planned withWarnings(Planned planned, Experiment experiment) {
    boolean translated = options.invocation().filter(Invocation::imitatesEtcdBenchmark).isPresent();
    Set<String> warnings = new LinkedHashSet<>();
    for (int i = 0; i < planned.jobs().size(); i++) {
      Job job = planned.jobs().get(i);
      warnings.addAll(
          new UnusedSettings(given(experiment, i), translated, experiment, job).warnings());
      // a search fits its trials to the quota
      if (!(experiment instanceof Experiment.Capacity)) {
        QuotaWarning.of(job).ifPresent(warnings::add);
        warnings.addAll(uncheckedTargets(experiment, job.plan()));
      }
    }
    RunPreview preview = planned.preview();
    warnings.addAll(preview.warnings());
    return planned.with(
        new RunPreview(
            preview.plans(), preview.expected(), preview.notice(), List.copyOf(warnings)));
  }

  private List<String> uncheckedTargets(Experiment experiment, Plan plan) {
    if (plan.source().objectives().isEmpty()) {
      return List.of();
    }
    if (experiment instanceof Experiment.Run run
        && isGentle(run)
        && options.profile().isBuiltIn()
        && !options.profile().sets("slo")) {
      return List.of(
          "The profile's targets cannot be checked, because its load is reduced; add --saturate");
    }
    UncheckedTargets targets = new UncheckedTargets(plan);
    boolean fixedLength =
        plan.source().script().isEmpty()
            && plan.source().runGoal().isEmpty()
            && (experiment instanceof Experiment.Compare
                || (experiment instanceof Experiment.Run run && run.fixed()));
    return Stream.concat(
            targets.withoutTests().stream(),
            fixedLength ? targets.withFewRequests().stream() : Stream.empty())
        .toList();
  }

  /** A job's profile as the user gave it. Asking for the gentle load replaces the file's load. */
  private RunProfile given(Experiment experiment, int job) {
    if (experiment instanceof Experiment.Compare compare) {
      return compare.variants().get(job).profile();
    }
    return experiment instanceof Experiment.Run run && isGentle(run)
        ? options.profile().withDefault("rate", GentleLoad.REQUESTS_PER_SEC)
        : options.profile();
  }

  private Planned planByKind(Experiment experiment) throws ClusterException, InterruptedException {
    if (experiment instanceof Experiment.Capacity capacity) {
      return capacity(capacity);
    }
    if (experiment instanceof Experiment.Disturb disturb) {
      return disturb(disturb);
    }
    if (experiment instanceof Experiment.Observe observe) {
      return observe(observe.length());
    }
    return experiment instanceof Experiment.Compare compare
        ? compare(compare.variants())
        : run((Experiment.Run) experiment);
  }

  private RunProfile profile() {
    return sized(
        existing
            .map(there -> new ReachableTargets(there).adapt(options.profile()))
            .orElse(options.profile()));
  }

  private RunProfile sized(RunProfile profile) {
    return existing.map(there -> profile.replacing("members", there.size())).orElse(profile);
  }

  private MemberNames names() {
    return existing.map(ExistingMembers::memberNames).orElse(MemberNames.ours());
  }

  private Plan read(RunProfile profile) {
    Plan plan = profile.plan(names());
    return withOwnTests(
        options.site() instanceof Site.Hosts hosts ? new HostPlanner(hosts).adapt(plan) : plan);
  }

  private Plan withOwnTests(Plan plan) {
    return options.ownTests().map(own -> own.addTo(plan)).orElse(plan);
  }

  private Planned run(Experiment.Run given) throws ClusterException, InterruptedException {
    boolean gentle = isGentle(given);
    Plan plan = planOf(profile(), gentle);
    Experiment.Run asked =
        given.fixed() ? new Experiment.Run(plan.source().runGoal(), Optional.empty()) : given;

    if (ScriptKind.ofRun(plan).isPresent()) {
      if (!asked.fixed() || plan.forked() || options.ownTests().isPresent()) {
        throw new RunRefusedException(
            "a profile with events and db-size cannot be used with --precision, --max-time, --resume, forks or custom operations; use runs");
      }
      return disturb(asked);
    }
    requireNoEvents(plan);
    if (!asked.fixed()) {
      return repeated(asked, plan, gentle);
    }
    if (plan.forked() && existing.isPresent()) {
      throw new RunRefusedException(
          "forks require managed members; with --endpoints, use runs instead");
    }
    if (plan.forked() && options.forkCommand().isEmpty()) {
      throw new RunRefusedException(
          "forks are available only on the command line; set runs instead");
    }

    return announced(
        new Job(plan.source().name(), plan, plan.withAllReplacements(), options.site()),
        gentle,
        List.of(),
        (sessions, listener) -> List.of(benchmark(plan, sessions.get(0)).run()));
  }

  private Benchmark benchmark(Plan plan, Session session) {
    return Fork.of(options.environment())
        .map(fork -> fork.benchmark(plan, session))
        .orElseGet(() -> new Benchmark(plan, session, null));
  }

  /** Whether to use the gentle load. A resumed result stores that load as ordinary overrides. */
  private boolean isGentle(Experiment.Run asked) {
    if (asked.resumed().isPresent()) {
      return existing.isPresent()
          && GentleLoad.isStored(profile())
          && new ResumeCheck(asked.resumed().get()).coversStoredTests(planOf(profile(), true));
    }
    return existing.filter(there -> there.safety().gentle()).isPresent()
        && !GentleLoad.isStated(profile());
  }

  private Plan planOf(RunProfile profile, boolean gentle) {
    return gentle
        ? withOwnTests(
            GentleLoad.plan(profile.without("rate"), existing.orElseThrow().size(), names()))
        : read(profile);
  }

  private Planned repeated(Experiment.Run asked, Plan plan, boolean gentle)
      throws ClusterException, InterruptedException {
    if (plan.forked() || options.worker().isPresent()) {
      throw new RunRefusedException(
          "--precision, --max-time and --resume require a single process; use runs instead of forks or workers");
    }
    List<String> warnings = new ArrayList<>();
    if (asked.resumed().isPresent()) {
      Resumption resumed = asked.resumed().get();
      ResumeCheck check = new ResumeCheck(resumed);
      existing.ifPresent(check::requireSameMembers);
      check.requireSameTests(
          planOf(sized(resumed.withStoredOverrides(resumed.profile())), gentle), plan);
      Optional<LocalEtcd> etcd = LocalEtcd.of(options.site());
      if (etcd.isPresent() && !plan.drivers().contains(DriverKind.LOOPBACK)) {
        Optional<EtcdBinary> file = clusters.planned(etcd.get(), plan, progress).file();
        if (file.isPresent()) {
          check
              .requireSameEtcd(file.get(), Provenance.gitSha(file.get(), options))
              .ifPresent(warnings::add);
        }
      }
    }
    RepetitionPlanner planner =
        new RepetitionPlanner(asked, profile(), of -> planOf(of, gentle), existing.isPresent());
    warnings.addAll(planner.warnings());
    Plan added = planner.added();
    return announced(
        new Job(
            plan.source().name(),
            added,
            added.withAllReplacements(),
            options.site(),
            asked.resumed()),
        gentle,
        warnings,
        (sessions, listener) -> List.of(planner.run(sessions.get(0), listener)));
  }

  private Planned announced(Job job, boolean gentle, List<String> otherWarnings, Body body)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    LoadFootprint footprint = LoadFootprint.of(plan);
    List<ExistingRanges.Sized> ranges =
        existing.isPresent() && options.worker().isEmpty()
            ? new ExistingRanges(existing.get()).check(plan)
            : List.of();
    Duration added =
        ranges.stream()
            .map(ExistingRanges.Sized::time)
            .reduce(addedByDisks(plan).plus(addedByTls(plan)), Duration::plus);
    List<String> notice = new ArrayList<>(notice(plan, footprint, loads -> loads.ofRuns(added)));
    if (!ranges.isEmpty()) {
      notice.addAll(1, ranges.stream().map(ExistingRanges.Sized::line).distinct().toList());
    }
    List<String> warnings = new ArrayList<>(otherWarnings);
    List<String> excess = existing.isPresent() ? HeavyLoad.inTurn(plan, ranges) : List.of();
    if (gentle && !notice.isEmpty()) {
      if (excess.isEmpty()) {
        notice.add(0, new LoadNotice(existing.orElseThrow(), plan, footprint).gentle());
      } else {
        warnings.add(
            "This is a heavy load despite its low request rate: " + String.join(", ", excess));
      }
    }
    Map<String, Long> rangeBytes = ExistingRanges.responseBytes(ranges);
    return planned(
            List.of(job),
            existing.isPresent()
                ? footprint.duration().plus(added.multipliedBy(plan.runs()))
                : Estimate.of(plan),
            notice,
            warnings,
            (sessions, listener) ->
                body.run(List.of(sessions.get(0).withRangeBytes(rangeBytes)), listener))
        .exceeding(excess);
  }

  /** How much longer each repetition takes because an existing cluster's disks are slow. */
  private Duration addedByDisks(Plan plan) throws InterruptedException {
    boolean matters = !Estimate.addedBySyncs(plan, Duration.ofSeconds(1)).isZero();
    return existing.isPresent() && matters
        ? Estimate.addedBySyncs(plan, existing.get().typicalSync(existing.get().pages(plan)))
        : Duration.ZERO;
  }

  /** How much longer each repetition takes because an existing cluster uses TLS. */
  private Duration addedByTls(Plan plan) {
    List<Endpoint> members =
        existing.stream().flatMap(there -> there.urls().stream()).map(Endpoint::of).toList();
    return members.stream().anyMatch(Endpoint::secured)
        ? Estimate.addedByTls(
            plan, TlsChoice.ofExisting(existing.orElseThrow().access().tls(), members).provider())
        : Duration.ZERO;
  }

  private void requireNoEvents(Plan plan) {
    if (!plan.source().script().isEmpty()) {
      throw new RunRefusedException(
          "this profile contains events; replace run with disturb in the command");
    }
  }

  private Planned capacity(Experiment.Capacity asked) throws InterruptedException {
    CapacityPlanner planner = new CapacityPlanner(asked);
    // a search has no clients, so they must not limit its connections
    RunProfile profile =
        profile().sets("conns") ? profile().withDefault("idle-conns", true) : profile();
    Plan stated = read(profile);
    List<String> warnings = new ArrayList<>();
    CapacityPlan search =
        RunRefusedException.checked(
            () -> planner.plan(stated, InFlightLimits.of(profile), warnings::add));
    Plan plan = search.plan();
    Plan most = planner.atMost(search);
    return planned(
        List.of(new Job(plan.source().name() + "-capacity", plan, options.site())),
        planner.expected(search),
        notice(most, LoadFootprint.of(most), notice -> notice.ofSearches(search)),
        warnings,
        (sessions, listener) ->
            List.of(new CapacityBenchmark(search, sessions.get(0), listener.searches()).run()));
  }

  private Planned disturb(Experiment asked) throws ClusterException, InterruptedException {
    LocalEtcd etcd =
        LocalEtcd.of(options.site())
            .orElseThrow(
                () ->
                    new RunRefusedException(
                        "events require members that run as processes, locally or over SSH; remove --cluster docker"));
    // the results of several processes could not be merged
    RunProfile profile =
        read(profile()).forked() ? profile().without("forks").with("runs", 1) : profile();
    Plan given = read(profile).withoutSizeRuns();
    boolean cuts =
        DisturbPlanner.script(given).events().stream()
            .anyMatch(event -> event.action() == Action.CUT_OFF);
    Plan plan =
        cuts && given.machine().peerDelay().none()
            ? withOwnTests(profile.replacing("peer-delay", MIN_PEER_DELAY).plan(names()))
            : given;
    List<String> warnings = new ArrayList<>();
    DisturbPlan disturb =
        new DisturbPlanner(
                etcd, options.site(), clusters, options.environment(), progress, warnings::add)
            .plan(plan, asked);
    return planned(
        List.of(new Job(ScriptKind.of(disturb).resultName(plan), plan, options.site())),
        disturb.expected().plus(DISTURB_OVERHEAD),
        List.of(),
        warnings,
        (sessions, listener) ->
            List.of(new DisturbBenchmark(disturb, sessions.get(0), listener.events()).run()));
  }

  private Planned observe(Duration length) throws InterruptedException {
    if (existing.isEmpty()) {
      throw new RunRefusedException("--observe requires an existing cluster; specify --endpoints");
    }
    Plan plan = read(observing(profile(), length));
    Plan all = RunRefusedException.checked(() -> ObserveBenchmark.allLoads(plan, length));
    LoadFootprint footprint = LoadFootprint.concurrent(all, length);
    return planned(
            List.of(new Job(plan.source().name(), plan, all, options.site())),
            footprint.duration(),
            notice(all, footprint, notice -> notice.ofObservation(length)),
            FewConnections.warning(plan, existing.get().urls().size()).stream().toList(),
            (sessions, listener) ->
                List.of(
                    new ObserveBenchmark(plan, length, sessions.get(0), listener.events()).run()))
        .exceeding(HeavyLoad.concurrent(plan, length));
  }

  /** Sets the profile keys on which the write estimate of an observation depends. */
  static RunProfile observing(RunProfile profile, Duration length) {
    return profile
        .replacing("runs", 1)
        .replacing("warmup.iterations", 0)
        .replacing("measurement.iterations", 1)
        .replacing("measurement.time", Durations.format(length))
        .replacing("iteration-limit", Durations.format(length.plusMinutes(1)));
  }

  private Planned compare(List<Experiment.Compare.Variant> variants)
      throws ClusterException, InterruptedException {
    Plan stated = read(variants.get(0).profile());
    if (ScriptKind.ofRun(stated).isPresent()) {
      if (stated.source().runGoal().isPresent()) {
        throw new RunRefusedException(
            "a profile with events and db-size cannot be used with --max-time; use runs");
      }
      return new DisturbVariants(options, clusters, progress).plan(variants, new Experiment.Run());
    }
    VariantRuns runs = new VariantRuns(stated, variants.size());
    List<Job> jobs = new ArrayList<>();
    for (Experiment.Compare.Variant variant : variants) {
      Plan plan = runs.expected(read(variant.profile()));

      requireNoEvents(plan);
      Job job = Job.ofVariant(plan.source().name() + "-" + variant.name(), plan, variant.site());
      Optional<String> competing = new UncheckedTargets(plan).sideBySide();
      if (job.sideBySide() && competing.isPresent()) {
        throw new RunRefusedException(competing.get());
      }
      jobs.add(job);
    }
    Plan first = jobs.get(0).plan();
    if (first.drivers().contains(DriverKind.LOOPBACK)) {
      throw new RunRefusedException(
          "the loopback driver sends no requests to etcd, so it cannot compare etcd versions or settings");
    }
    if (first.forked() || options.worker().isPresent()) {
      throw new RunRefusedException(
          "comparing etcd versions or settings requires a single process; use runs instead of forks or workers");
    }
    if (jobs.stream()
            .map(job -> job.plan().scenarios().stream().map(Scenario::id).toList())
            .distinct()
            .count()
        > 1) {
      throw new RunRefusedException(
          "the compared configurations must run the same tests; to compare different tests, pass several values to -p, such as -p "
              + ListAdvice.of(
                  variants.get(0).profile(), first, variants.get(variants.size() - 1).profile()));
    }
    return planned(
        jobs,
        Estimate.ofVariants(first, jobs.size()),
        List.of(),
        List.of(),
        (sessions, listener) ->
            runs.run(jobs.stream().map(Job::plan).toList(), sessions, listener));
  }

  /** Only worker 1 announces a run. */
  private List<String> notice(
      Plan loads, LoadFootprint footprint, Function<LoadNotice, List<String>> lines) {
    return existing
        .filter(there -> options.worker().filter(seat -> seat.share().index() > 0).isEmpty())
        .map(there -> lines.apply(new LoadNotice(there, loads, footprint)))
        .orElse(List.of());
  }

  private static void requireCompactionAllowed(ExistingMembers cluster, Plan plan) {
    if (plan.scenarios().stream().anyMatch(test -> test.compaction() != null)
        && !cluster.safety().allowed().contains(Allowance.COMPACT)) {
      throw new RunRefusedException(
          "compact-interval removes the history of all keys, so other clients' watches and reads of older revisions can fail; add "
              + Allowance.COMPACT.option()
              + " to accept that");
    }
  }

  private static boolean startsMembersHere(Job job) {
    return (job.site() instanceof Site.Local || job.site() instanceof Site.Containers)
        && !job.plan().drivers().contains(DriverKind.LOOPBACK);
  }

  /** The checks that apply to every kind of experiment. */
  private Planned planned(
      List<Job> jobs, Duration expected, List<String> notice, List<String> warnings, Body body)
      throws InterruptedException {
    if (startsMembersHere(jobs.get(0)) && !options.allowOtherEtcd()) {
      OtherEtcdCheck.require(options.environment());
    }
    Optional<String> unmeasurable = SystemCheck.here().check(jobs.get(0));
    for (Job job : jobs) {
      ResourceCheck.of(job, options.environment()).require(job.plan());
      DatabaseSpaceCheck.of(job, options.environment()).require(job.plan());
    }
    existing.ifPresent(there -> requireCompactionAllowed(there, jobs.get(0).plan()));
    existing.ifPresent(
        there -> new ReachableTargets(there).require(jobs.get(0).plan(), options.invocation()));
    List<String> all = new ArrayList<>(warnings);
    unmeasurable.ifPresent(all::add);
    MemoryCheck.checkHere(jobs, options).ifPresent(all::add);
    if (jobs.get(0).plan().machine().pairing() == Pairing.SIDE_BY_SIDE
        && !jobs.get(0).sideBySide()) {
      all.add(
          "pairing: side-by-side applies only to a comparison on local members, such as --etcd OLD,NEW; the tests run one after the other");
    }
    if (existing.isPresent() && !notice.isEmpty()) {
      MemberPages pages = existing.get().pages(jobs.get(0).plan());
      all.addAll(pages.warnings());
      new MemberConnectionCheck(existing.get(), pages).require(jobs.get(0).plan());
      new ReachableTargets(existing.get()).warning(options.profile()).ifPresent(all::add);
      List<String> unknown = existing.get().withUnknownQuota(pages);
      if (!unknown.isEmpty() && ExistingRanges.readOnlyKey(jobs.get(0).plan()).isEmpty()) {
        all.add(LoadNotice.unknownQuota(unknown));
      }
    }
    return new Planned(
        jobs,
        new RunPreview(jobs.stream().map(Job::plan).toList(), expected, notice, all),
        List.of(),
        body);
  }
}
