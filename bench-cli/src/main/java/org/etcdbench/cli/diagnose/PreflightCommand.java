package org.etcdbench.cli.diagnose;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.cluster.OperatorTables;
import org.etcdbench.cli.cluster.OutputOption;
import org.etcdbench.cli.cluster.Target;
import org.etcdbench.cli.cluster.TargetOptions;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.DocumentPrinter;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Steps;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.FitnessOptions;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cli.options.LeftoverOptions;
import org.etcdbench.cli.options.MetricsUrlsOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.diagnose.preflight.ClusterChecks;
import org.etcdbench.diagnose.preflight.JoinCheck;
import org.etcdbench.diagnose.preflight.LeftoversCheck;
import org.etcdbench.diagnose.preflight.MachineChecks;
import org.etcdbench.diagnose.preflight.PreflightSettings;
import org.etcdbench.diagnose.report.PreflightReport;
import org.etcdbench.diagnose.report.PreflightView;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.util.PlainTable;
import org.etcdbench.report.view.detail.HostTables;
import org.etcdbench.report.write.OperatorFormat;
import org.etcdbench.runner.HostInspection;
import org.etcdbench.runner.OpenFilesCheck;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks that the cluster, disk, network and load generator are ready for a benchmark. */
@Command(
    name = "preflight",
    description =
        "Check that the cluster, disk, network and this machine are ready for a benchmark. Nothing is written to the cluster, and nothing is deleted without --remove-leftovers.")
@Usage(
    examples = {
      "etcd-bench preflight --endpoints 10.0.0.1:2379 --dir /var/lib/etcd",
      "etcd-bench preflight --hosts @hosts.txt"
    },
    commonOptions = {
      "--endpoints",
      "--cluster-members",
      "--hosts",
      "--dir",
      "--for-join",
      "--cacert",
      "--cert",
      "--key",
      "-o"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "No check failed"),
      @Exit(code = ExitCode.FAILED, meaning = "A check failed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(code = ExitCode.INCONCLUSIVE, meaning = "No check failed, but a member was skipped")
    })
public final class PreflightCommand implements Callable<Integer> {
  private static final Duration MAX_WATCH = Duration.ofHours(1);

  private static final int MAX_CONNS = 100_000;

  /** The options that mean nothing without a cluster, apart from those that select one. */
  private static final List<String> OF_CLUSTER =
      List.of(
          LeftoverOptions.REMOVE,
          MetricsUrlsOption.NAME,
          "--quota",
          Allowance.UNREACHABLE.option(),
          Allowance.MIXED_VERSIONS.option());

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private TargetOptions options = new TargetOptions();
  @Mixin private HostOptions hosts = new HostOptions();
  @Mixin private OutputOption output;
  @Mixin private Detail detail;
  @Mixin private LeftoverOptions leftovers = new LeftoverOptions();

  @Mixin private FitnessOptions fitness = new FitnessOptions();

  @Mixin private MetricsUrlsOption metricsUrls = new MetricsUrlsOption();

  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Client URLs of the members. Default: the cluster started by 'cluster up', or ETCDCTL_ENDPOINTS; if there is neither, only the load generator is checked. If these name different clusters, --endpoints or --name is required.")
  private List<String> endpoints = new ArrayList<>();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Measure fsync latency by writing 22 MiB to this directory. Choose a directory on the same disk as etcd's data. With --hosts: the directory to check on each host.")
  private @Nullable Path directory;

  @Option(
      names = "--conns",
      paramLabel = "N",
      defaultValue = "100",
      description =
          "Number of connections that the benchmark will have open at once (1..100000), to check against the open-file limits. Default: ${DEFAULT-VALUE}.")
  private int conns;

  @Option(
      names = "--watch",
      paramLabel = "DURATION",
      defaultValue = "5s",
      description = "How long to watch for leader changes (at most 1h). Default: ${DEFAULT-VALUE}.")
  private String watch;

  @Option(
      names = "--for-join",
      description =
          "Also estimate how long a new member would take to receive all data. This downloads one snapshot from a follower, as a backup does.")
  private boolean forJoin;

  public PreflightCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    // validate the options before contacting the cluster
    output.format();
    Duration watched = watched();
    if (conns < 1 || conns > MAX_CONNS) {
      throw new UsageException("--conns must be >= 1 and <= " + MAX_CONNS + ", got: " + conns);
    }
    hosts.checkWithoutLocalMembers();
    if (hosts.given()) {
      OpenFilesCheck.requireMinimum();
      return checkHosts();
    }
    PreflightReport report;
    try (Steps steps =
        new Steps(spec, CommandOutput.display(spec, surroundings.screen()), surroundings.time())) {
      report = new PreflightReport(checks(watched, steps));
    }
    if (output.format() == OperatorFormat.TABLE && !detail.full()) {
      new SummaryOutput(surroundings.screen(), spec.commandLine().getOut())
          .print(new PreflightView(report.checks()).document());
    } else {
      CommandOutput.print(spec, out -> report.write(output.format(), out));
    }
    if (!report.fit()) {
      return ExitCode.FAILED;
    }
    return report.skippedMember() ? ExitCode.INCONCLUSIVE : ExitCode.OK;
  }

  private int checkHosts() throws ClusterException, InterruptedException {
    Optional<String> other =
        firstGiven(List.of("--endpoints", "--for-join", "--conns", "--watch"))
            .or(this::clusterOption);
    if (other.isPresent()) {
      throw new UsageException(
          "--hosts checks hosts without a cluster, so it cannot be used with " + other.get());
    }
    Messages messages = Messages.of(spec);
    SshSettings settings =
        hosts.settings(HostSetup.Order.FIXED, Optional.ofNullable(directory), messages::warning);
    HostSetup setup =
        HostInspection.of(
            settings,
            hosts.tls(),
            new SshClusters.Context(
                surroundings.environment(),
                surroundings.time(),
                messages::progress,
                messages::warning));
    if (output.format() == OperatorFormat.TABLE) {
      PrintWriter out = spec.commandLine().getOut();
      for (PlainTable table : HostTables.of(setup)) {
        DocumentPrinter.FULL.print(Document.of("", List.of(Table.of(table))), out);
        out.append('\n');
      }
    } else {
      CommandOutput.print(spec, out -> OperatorTables.hosts(setup).write(output.format(), out));
    }
    return ExitCode.OK;
  }

  private Optional<String> clusterOption() {
    return firstGiven(OF_CLUSTER).or(options::given);
  }

  private Optional<String> firstGiven(List<String> names) {
    return names.stream().filter(spec.commandLine().getParseResult()::hasMatchedOption).findFirst();
  }

  private Duration watched() {
    Duration duration = Options.read("--watch", () -> Durations.parse(watch));
    if (duration.compareTo(MAX_WATCH) > 0) {
      throw new UsageException("--watch must be <= 1h, got: " + watch);
    }
    return duration;
  }

  private List<Check> checks(Duration watched, Steps steps)
      throws ClusterException, InterruptedException {
    PreflightSettings settings =
        new PreflightSettings(
            metricsUrls.settings()::targets, fitness.quotaBytes(), fitness.allowed());
    // as in a run, this precedes the first connection
    Optional<OpenFiles> files = OpenFiles.here();
    Optional<Target> target = target();
    List<Check> checks = new ArrayList<>();
    // check the machine first, while this process is otherwise idle
    steps.report("checking this machine");
    MachineChecks machine = new MachineChecks(surroundings.time());
    checks.add(machine.cpu());
    checks.add(MachineChecks.openFiles(files, conns, target.map(found -> found.urls().size())));
    fsync(machine, target, steps).ifPresent(checks::add);
    if (target.isPresent()) {
      Target cluster = target.get();
      steps.report("looking for keys left by other runs");
      checks.add(
          0,
          LeftoversCheck.of(
              cluster.urls(),
              cluster.access(),
              cluster.time(),
              leftovers.check(Messages.of(spec)::progress)));
      checks.addAll(
          0,
          new ClusterChecks(cluster.urls(), cluster.access(), cluster.time(), settings)
              .run(watched, conns, steps::report));
    }
    if (forJoin) {
      checks.add(0, join(target.orElseThrow(), steps));
    }
    return checks;
  }

  private Check join(Target cluster, Steps steps) throws InterruptedException {
    steps.report("downloading a snapshot, from a follower if the endpoints include one");
    return JoinCheck.of(cluster.urls(), cluster.access(), cluster.time());
  }

  private Optional<Target> target() throws ClusterException, InterruptedException {
    boolean readOnly = !forJoin && !leftovers.remove();
    Optional<Target> target = options.find(endpoints, readOnly, surroundings, Messages.of(spec));
    if (target.isPresent()) {
      return target;
    }
    if (forJoin) {
      throw new UsageException("--for-join requires a cluster; specify --endpoints");
    }
    Optional<String> given = clusterOption();
    if (given.isPresent()) {
      throw new UsageException(
          given.get() + " requires a cluster; specify --endpoints, or start one with 'cluster up'");
    }
    Messages.of(spec)
        .progress(
            "no --endpoints specified and no cluster started by 'cluster up' is running; only the load generator is checked");
    return target;
  }

  private Optional<Check> fsync(MachineChecks machine, Optional<Target> target, Steps steps)
      throws InterruptedException {
    if (directory != null) {
      steps.report("measuring fsync latency in " + directory);
      return Optional.of(machine.fsync(directory));
    }
    return target.isPresent() && target.get().urls().stream().anyMatch(PreflightCommand::isLocal)
        ? Optional.of(MachineChecks.fsyncNotMeasured())
        : Optional.empty();
  }

  /** Whether a member, and so its disk, is on this machine. */
  private static boolean isLocal(URI url) {
    try {
      InetAddress address = InetAddress.getByName(url.getHost());
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException e) {
      return false;
    }
  }
}
