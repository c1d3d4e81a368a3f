package org.etcdbench.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.Board;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.run.FurtherWorker;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Hello;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workload.WorkerShare;

/**
 * Has a command done by one process, or by the first of several workers while the others follow it.
 */
final class WorkerSession {
  private final Surroundings surroundings;
  private final ClusterOptions cluster;
  private final Consumer<String> say;

  WorkerSession(Surroundings surroundings, ClusterOptions cluster, Consumer<String> say) {
    this.surroundings = surroundings;
    this.cluster = cluster;
    this.say = say;
  }

  /** The command; returns its exit code. */
  interface Lead {
    int with(Optional<Crew> crew) throws ClusterException, InterruptedException;
  }

  /**
   * Returns the exit code of this process.
   *
   * @param result names the result, and with it the command
   */
  int run(Plan plan, String result, Lead lead) throws ClusterException, InterruptedException {
    Optional<WorkerShare> seat = cluster.workers().seat(surroundings.environment());
    if (seat.isEmpty()) {
      return lead.with(Optional.empty());
    }
    check(plan);
    Access access = cluster.existing() ? cluster.access(surroundings) : Access.OPEN;
    try (Crew crew = gather(seat.get(), plan, result, access)) {
      if (seat.get().index() == 0) {
        return lead(crew, plan, lead);
      }
      say.accept("All have come; worker 1 on " + crew.host(0) + " keeps the result");
      new FurtherWorker(crew, cluster.urls(), access, surroundings.time()).run(plan);
      return ExitCode.OK;
    }
  }

  private int lead(Crew crew, Plan plan, Lead lead) throws ClusterException, InterruptedException {
    int workers = crew.seat().workers();
    for (Scenario test : plan.scenarios()) {
      int senders = SharedLoad.senders(test, workers);
      if (senders < workers) {
        say.accept(
            "WARNING: "
                + senders
                + " of "
                + workers
                + " workers send "
                + test.id()
                + ": each needs a connection, a client and a watcher of its own, and locks and expiry take one clock");
      }
    }
    int code = ExitCode.FAILED;
    try {
      code = lead.with(Optional.of(crew));
      return code;
    } finally {
      crew.dismiss(
          code == ExitCode.FAILED || code == ExitCode.INTERRUPTED
              ? Optional.of("worker 1 has ended the run early, and says why")
              : Optional.empty());
    }
  }

  private void check(Plan plan) {
    if (plan.forked() || plan.drivers().contains(DriverKind.LOOPBACK)) {
      throw new UsageException(
          "--worker goes with neither forks nor driver loopback; give --runs, and another driver");
    }
    if (!cluster.existing() && cluster.workers().rendezvous().isEmpty()) {
      throw new UsageException(
          "--worker: workers meet at an etcd that runs already; give --endpoints, or --rendezvous");
    }
    if (cluster.docker()
        || cluster.tls()
        || cluster.auth()
        || !plan.security().equals(EtcdSecurity.NONE)) {
      throw new UsageException(
          "--worker: other workers cannot get into members that the first starts in containers, or"
              + " with --tls or --auth; start them before, and give --endpoints");
    }
  }

  private Crew gather(WorkerShare seat, Plan plan, String result, Access access)
      throws ClusterException, InterruptedException {
    WorkerOptions options = cluster.workers();
    String name = options.name(surroundings.environment(), plan.source().name());
    Duration patience = options.patience();
    // members that the first starts listen on its loopback
    Object members = cluster.existing() ? new TreeSet<>(cluster.urls()) : machine();
    String work =
        List.of(result, plan.source().text(), new TreeSet<>(plan.source().overrides()), members)
            .toString();
    Hello hello =
        new Hello(
            seat.workers(),
            new Version().getVersion()[0],
            UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString(),
            surroundings.environment().getOrDefault("SLURMD_NODENAME", machine()));
    say.accept(
        "Worker "
            + (seat.index() + 1)
            + " of "
            + seat.workers()
            + " of run "
            + name
            + " waits for the others");
    // another etcd is not told the password
    Board board =
        options.rendezvous().isEmpty()
            ? Board.open(cluster.urls(), access, name, surroundings.time())
            : Board.open(
                options.rendezvous(), new Access(access.tls(), null), name, surroundings.time());
    try {
      return Crew.gather(board, seat.index(), hello, patience, surroundings.time());
    } catch (IllegalArgumentException e) {
      throw new UsageException("--run-name " + name + ": " + e.getMessage());
    }
  }

  /** As the kernel has it: a name server may take long. */
  private static String machine() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      return "an unknown machine";
    }
  }
}
