package org.etcdbench.runner;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.etcdbench.cluster.Board;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ssh.WorkerAccess;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Hello;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.secondary.FurtherWorker;
import org.etcdbench.core.workload.WorkerShare;

/** Gathers the workers of a run. Worker 1 runs the experiment, and the others send their share. */
record WorkerCoordinator(
    WorkerSeat seat,
    Job job,
    Optional<ExistingMembers> existing,
    RunOptions options,
    RunnerListener listener) {

  /** The task of worker 1. */
  interface Lead {
    List<RunOutcome> with(Crew crew) throws ClusterException, IOException, InterruptedException;
  }

  /** Returns the outcomes on worker 1, and none on the others. */
  List<RunOutcome> run(Lead lead) throws ClusterException, IOException, InterruptedException {
    check();
    List<URI> urls = existing.map(ExistingMembers::urls).orElse(List.of());
    Access access = existing.map(ExistingMembers::access).orElse(Access.OPEN);
    try (Crew crew = gather(urls, access)) {
      if (seat.share().index() == 0) {
        return lead(crew, lead);
      }
      listener.progress("All workers joined; worker 1 on " + crew.host(0) + " saves the result");
      FurtherWorker worker =
          job.site() instanceof Site.Hosts hosts
              ? new FurtherWorker(crew, () -> published(hosts), options.time())
              : new FurtherWorker(crew, urls, access, options.time());
      worker.run(job.plan());
      return List.of();
    }
  }

  private FurtherWorker.Members published(Site.Hosts hosts)
      throws ClusterException, InterruptedException {
    WorkerAccess members =
        WorkerAccess.fetch(
            hosts.ssh(),
            runName(seat, job),
            seat.share().index(),
            options.environment(),
            options.time());
    return new FurtherWorker.Members(members.urls(), members.access());
  }

  /** The name that all workers of a run share. */
  static String runName(WorkerSeat seat, Job job) {
    return seat.runName().orElse(job.plan().source().name());
  }

  private List<RunOutcome> lead(Crew crew, Lead lead)
      throws ClusterException, IOException, InterruptedException {
    int workers = seat.share().workers();
    for (Scenario test : job.plan().scenarios()) {
      int senders = SharedLoad.senders(test, workers);
      if (senders < workers) {
        listener.warning(
            senders
                + " of "
                + workers
                + " workers generate load for "
                + test.id()
                + ": each worker needs at least one connection, client and watcher, and lock and expiry tests must be timed on a single machine");
      }
    }
    boolean complete = false;
    try {
      List<RunOutcome> outcomes = lead.with(crew);
      complete = outcomes.get(0).result().status() == BenchResult.Status.COMPLETE;
      return outcomes;
    } finally {
      crew.dismiss(
          complete
              ? Optional.empty()
              : Optional.of("worker 1 stopped the run early; see its output for the reason"));
    }
  }

  private void check() {
    Plan plan = job.plan();
    if (plan.forked() || plan.drivers().contains(DriverKind.LOOPBACK)) {
      throw new RunRefusedException(
          "--worker cannot be used with forks or the loopback driver; use --runs and another driver");
    }
    if (existing.isEmpty() && seat.rendezvous().isEmpty()) {
      throw new RunRefusedException(
          "--worker: workers need a running etcd cluster to coordinate; specify --endpoints or --rendezvous");
    }
    boolean reachable =
        switch (job.site().kind()) {
          case EXISTING, SSH -> true;
          case LOCAL ->
              job.site().security().equals(EtcdSecurity.NONE)
                  && plan.security().equals(EtcdSecurity.NONE);
          case DOCKER, NONE -> false;
        };
    if (!reachable) {
      throw new RunRefusedException(
          "--worker: other workers cannot connect to members that worker 1 starts in containers or with --tls or --auth; start the cluster first and specify --endpoints");
    }
  }

  private Crew gather(List<URI> urls, Access access) throws ClusterException, InterruptedException {
    BenchResult.ProfileSource source = job.plan().source();
    WorkerShare share = seat.share();
    String name = runName(seat, job);
    // local members that worker 1 starts listen on its loopback
    Object members =
        existing.isPresent()
            ? new TreeSet<>(urls)
            : job.site() instanceof Site.Hosts hosts ? hosts.ssh().names() : machine();
    String work =
        List.of(job.name(), source.text(), new TreeSet<>(source.overrides()), members).toString();
    Hello hello =
        new Hello(
            share.workers(),
            seat.build(),
            UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString(),
            options.environment().getOrDefault("SLURMD_NODENAME", machine()));
    listener.progress(
        "Worker "
            + (share.index() + 1)
            + " of "
            + share.workers()
            + " of run "
            + name
            + " is waiting for the other workers");
    // never send the password to a separate rendezvous cluster
    Board board =
        seat.rendezvous().isEmpty()
            ? Board.open(urls, access, name, options.time())
            : Board.open(seat.rendezvous(), new Access(access.tls(), null), name, options.time());
    try {
      return Crew.gather(board, share.index(), hello, seat.patience(), options.time());
    } catch (IllegalArgumentException e) {
      throw new RunRefusedException("--run-name " + name + ": " + e.getMessage());
    }
  }

  /** Reads the host name from the kernel, because a DNS lookup can be slow. */
  private static String machine() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      return "an unknown machine";
    }
  }
}
