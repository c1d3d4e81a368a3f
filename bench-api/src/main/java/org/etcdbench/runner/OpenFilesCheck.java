package org.etcdbench.runner;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.disturb.DisturbPlan;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.observe.OpenFiles.Need;
import org.etcdbench.core.run.load.LoadFiles;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.RunKind;

/** Refuses a command that would exceed this process's limit on open files. */
public final class OpenFilesCheck {
  private final Optional<OpenFiles> files;

  OpenFilesCheck(Optional<OpenFiles> files) {
    this.files = files;
  }

  /** Counts the open files. Call it before any member is contacted, which may already fail. */
  static OpenFilesCheck beforeConnecting() {
    OpenFilesCheck check = new OpenFilesCheck(OpenFiles.here());
    check.require("etcd-bench needs at least ", Need.NONE);
    return check;
  }

  /**
   * Checks that members can be queried.
   *
   * @throws RunRefusedException if the limit is too low
   */
  public static void requireMinimum() {
    beforeConnecting();
  }

  /**
   * Checks that members can be started. Local ones inherit the limit, and etcd needs over 150.
   *
   * @throws RunRefusedException if the limit is too low
   */
  public static void requireForMembers(int members) {
    new OpenFilesCheck(OpenFiles.here())
        .require("starting the members needs up to ", Need.ofStartedMembers(members));
  }

  /** Checks the heaviest moment of an experiment. */
  void require(
      List<Job> jobs,
      Experiment experiment,
      Optional<WorkerSeat> seat,
      Optional<ExistingMembers> existing) {
    Need queries =
        existing
            .map(cluster -> Need.ofExistingMembers(cluster.listed().size(), cluster.urls().size()))
            .orElse(Need.NONE);
    int workers = seat.map(own -> own.share().workers()).orElse(1);
    jobs.stream()
        .flatMap(job -> needs(job, jobs.size(), experiment.kinds(job.plan()), workers))
        .map(queries::plus)
        .max(Comparator.comparingLong(Need::files))
        .ifPresent(need -> require("the load generator needs up to ", need));
  }

  private void require(String subject, Need need) {
    if (files.isPresent() && !files.get().fits(need)) {
      throw new RunRefusedException(
          subject
              + files.get().needed(need)
              + " open files, but the limit (ulimit -n) is "
              + files.get().limit()
              + "; "
              + files.get().remedy(need));
    }
  }

  /** The needs of a job's tests, each with what runs beside it. */
  private static Stream<Need> needs(Job job, int variants, Set<RunKind> kinds, int workers) {
    List<Scenario> tests = job.plan().scenarios();
    MembersAtOnce members = new MembersAtOnce(job, variants, HostProbe.cpus(), workers == 1);
    boolean allAtOnce = kinds.contains(RunKind.EVENTS) || kinds.contains(RunKind.OBSERVATION);
    Need shared =
        allAtOnce || tests.stream().anyMatch(OpenFilesCheck::usesGrpcLibrary)
            ? Need.ofGrpcLibrary()
            : Need.NONE;
    if (allAtOnce) {
      Need beside = shared.plus(ofMembers(job, List.of(members.demand().largest())));
      return DisturbPlan.byDatabase(job.plan()).stream()
          .map(
              one ->
                  DisturbPlan.loads(one).stream()
                      .map(load -> ofLoad(job, load, workers))
                      .reduce(beside, Need::plus));
    }
    return tests.stream()
        .map(
            test -> {
              List<Integer> sizes = members.clustersAtMost(test);
              return ofLoad(job, test, workers)
                  .times(job.site().managed() ? sizes.size() : 1)
                  .plus(ofMembers(job, sizes))
                  .plus(shared);
            });
  }

  private static boolean usesGrpcLibrary(Scenario test) {
    return LoadFiles.usesGrpcLibrary(test) || test.custom() || test.compaction() != null;
  }

  /** Local members inherit the limit, and must accept the connections of all workers. */
  private static Need ofLoad(Job job, Scenario test, int workers) {
    Need all = LoadFiles.of(test, job.site().managed());
    return job.site().localProcesses()
        ? all
        : new Need((all.connections() + workers - 1) / workers, all.others());
  }

  private static Need ofMembers(Job job, List<Integer> sizes) {
    if (!job.startsMembers()) {
      return Need.NONE;
    }
    boolean relayed = job.site().localProcesses() && !job.plan().machine().peerDelay().none();
    return sizes.stream()
        .map(size -> Need.ofStartedMembers(size).plus(relayed ? Need.ofRelay(size) : Need.NONE))
        .reduce(Need.NONE, Need::plus);
  }
}
