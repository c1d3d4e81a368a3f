package org.etcdbench.cli.run;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Version;
import org.etcdbench.cli.options.ClientUrls;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.runner.WorkerSeat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a process that is one of several workers. */
@Heading(Heading.Group.WORKERS)
public final class WorkerOptions {
  private static final Pattern SEAT = Pattern.compile("(auto|\\d{1,9})(?:\\s*/\\s*(\\d{1,9}))?");

  /**
   * The environment variables in which a scheduler passes the zero-based worker index and the
   * worker count. Kubernetes itself sets only the index.
   */
  private record Scheduler(String index, String count) {}

  /** Open MPI comes first, because mpirun inside a Slurm job has both sets of variables. */
  private static final List<Scheduler> SCHEDULERS =
      List.of(
          new Scheduler("OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_SIZE"),
          new Scheduler("SLURM_PROCID", "SLURM_NTASKS"),
          new Scheduler("JOB_COMPLETION_INDEX", "ETCD_BENCH_WORKERS"));

  @Option(
      names = "--worker",
      paramLabel = "I/N",
      description =
          "Run as one of several workers that share the load. Specify the worker number and count, such as 2/4, or auto to read them from Kubernetes, Slurm or Open MPI. Worker 1 saves the result.")
  private @Nullable String seat;

  @Option(
      names = "--rendezvous",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Client URLs of a separate etcd cluster that the workers use to coordinate. Default: the cluster at --endpoints.")
  private List<String> rendezvous = new ArrayList<>();

  @Option(
      names = "--run-name",
      paramLabel = "NAME",
      description =
          "Run name shared by all workers. Default: derived from the Slurm job, otherwise the profile name.")
  private @Nullable String name;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long each worker waits for the others to join. Default: 5m.")
  private String joinTimeout = "5m";

  boolean given() {
    return seat != null;
  }

  /**
   * Returns the worker index and count; empty without {@code --worker}.
   *
   * @throws UsageException if the worker options are invalid
   */
  public Optional<WorkerShare> seat(Map<String, String> environment) {
    if (seat == null) {
      if (name != null || !rendezvous.isEmpty()) {
        throw new UsageException("--rendezvous and --run-name require --worker");
      }
      return Optional.empty();
    }
    Matcher parts = SEAT.matcher(seat.strip());
    if (!parts.matches() || (parts.group(2) == null && !parts.group(1).equals("auto"))) {
      throw new UsageException(
          "--worker must have the form 2/4, auto or auto/4, got: '" + seat + "'");
    }
    int number =
        parts.group(1).equals("auto")
            ? variable(environment, Scheduler::index) + 1
            : Integer.parseInt(parts.group(1));
    int count =
        parts.group(2) == null
            ? variable(environment, Scheduler::count)
            : Integer.parseInt(parts.group(2));
    if (number < 1 || number > count || count > Crew.MOST) {
      throw new UsageException(
          "--worker: there is no worker "
              + number
              + " of "
              + count
              + "; workers are numbered from 1, and the maximum is "
              + Crew.MOST);
    }
    return Optional.of(new WorkerShare(number - 1, count));
  }

  /** Returns this worker's settings; empty without {@code --worker}. */
  Optional<WorkerSeat> worker(Map<String, String> environment) {
    return seat(environment)
        .map(
            share ->
                new WorkerSeat(
                    share,
                    rendezvous(),
                    name(environment),
                    joinTimeout(),
                    new Version().getVersion()[0]));
  }

  /** Whether this process is a worker other than the first. */
  boolean isSecondary(Map<String, String> environment) {
    return seat(environment).filter(own -> own.index() > 0).isPresent();
  }

  private static int variable(Map<String, String> environment, Function<Scheduler, String> which) {
    String variable =
        SCHEDULERS.stream()
            .filter(scheduler -> environment.containsKey(scheduler.index()))
            .map(which)
            .findFirst()
            .orElseThrow(
                () ->
                    new UsageException(
                        "--worker auto: none of "
                            + SCHEDULERS.stream().map(Scheduler::index).toList()
                            + " is set; specify the worker explicitly, such as --worker 2/4"));
    String value = environment.getOrDefault(variable, "");
    if (!value.matches("\\d{1,9}")) {
      throw new UsageException(
          "--worker auto: " + variable + " must be a number, got: '" + value + "'");
    }
    return Integer.parseInt(value);
  }

  /** The coordination cluster's URLs; empty to coordinate through the measured cluster. */
  List<URI> rendezvous() {
    return rendezvous.stream().map(url -> ClientUrls.parse("--rendezvous", url, false)).toList();
  }

  private Optional<String> name(Map<String, String> environment) {
    if (name == null) {
      return Optional.ofNullable(environment.get("SLURM_JOB_ID"))
          .map(job -> "slurm-" + job + "." + environment.getOrDefault("SLURM_STEP_ID", "0"));
    }
    if (!name.matches("[A-Za-z0-9_.-]{1,100}")) {
      throw new UsageException(
          "--run-name must contain only letters, digits, '.', '-' and '_', got: '" + name + "'");
    }
    return Optional.of(name);
  }

  Duration joinTimeout() {
    return Options.read("--wait", () -> Durations.parse(joinTimeout));
  }
}
