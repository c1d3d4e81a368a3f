package org.etcdbench.cli.benchmark;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Invocations;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.OptionValues;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.OtherEtcdOption;
import org.etcdbench.cli.options.ProfileNames;
import org.etcdbench.cli.options.ResultFolder;
import org.etcdbench.cli.run.ChosenProfile;
import org.etcdbench.cli.run.ClusterOptions;
import org.etcdbench.cli.run.DryRun;
import org.etcdbench.cli.run.ExistingOptions;
import org.etcdbench.cli.run.RunSession;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Runner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command line of etcd's {@code benchmark} tool. */
@Command(
    name = "benchmark",
    description =
        "Run a command of etcd's benchmark tool, with its flags and output. "
            + BenchmarkHelp.DEFAULT_CLUSTER)
@Usage(
    examples = {
      "etcd-bench benchmark --endpoints=10.0.0.1:2379 --conns=100 --clients=100 put",
      "etcd-bench benchmark --endpoints=10.0.0.1:2379 range foo --consistency=s",
      "etcd-bench benchmark --endpoints=10.0.0.1:2379 table",
      "etcd-bench benchmark --members=1 --clients=32 txn-mixed --rw-ratio=4",
      "etcd-bench benchmark --members=3,7 --conns=100 --clients=100 put"
    },
    commonOptions = {
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--members",
      "--conns",
      "--clients",
      "--total",
      "--runs",
      "--dry-run"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Completed with a valid result"),
      @Exit(code = ExitCode.FAILED, meaning = "The run failed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(code = ExitCode.INVALID, meaning = "Invalid result, or stopped by a guard"),
      @Exit(code = ExitCode.INTERRUPTED, meaning = "Interrupted")
    })
public final class BenchmarkCommand implements Callable<Integer> {
  private static final String SUBCOMMANDS =
      "put, range, txn-put, txn-mixed, stm, lease-keepalive, watch, watch-latency or table";

  /**
   * Enough to load and compile the request path with the quick compiler alone. The optimizing
   * compiler needs seconds, and takes CPU time from local members until it is done.
   */
  private static final String SHORT_WARMUP = "200ms";

  private final Surroundings surroundings;
  private final String defaultEndpoint;
  private final FlagOptions flags = new FlagOptions();

  @Spec private CommandSpec spec;

  /** {@code table} has the flags of {@code put}. */
  private @Nullable Subcommand subcommand;

  private boolean table;

  @Parameters(
      index = "1..*",
      paramLabel = "KEY",
      description = "For range: the key to read, and optionally the end of a range.")
  private List<String> operands = new ArrayList<>();

  @Mixin private ExistingOptions existing = new ExistingOptions();

  @Option(
      names = "--members",
      paramLabel = "N",
      converter = OptionValues.ClusterSize.class,
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Start a local cluster of this size instead of using --endpoints. Several sizes, as in 3,7, are compared.")
  private List<Integer> members = new ArrayList<>();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Repeat the test, and print confidence intervals. With several sizes, any value also"
              + " changes the method: where members can get equal CPU quotas, the headline is then"
              + " measured instead of estimated. Default: 1, or quick's method with several sizes.")
  private @Nullable Integer runs;

  @Option(
      names = "--print-profile",
      description = "Print the equivalent profile for the run command, and send nothing.")
  private boolean printProfile;

  @Option(
      names = "--dry-run",
      description = "Print the tests and their estimated duration without running them.")
  private boolean dryRun;

  @Mixin private EtcdOptions etcd = new EtcdOptions();
  @Mixin private OtherEtcdOption otherEtcd = new OtherEtcdOption();
  @Mixin private ResultFolder folder;
  @Mixin private JsonOption json;

  private BenchmarkCommand(Surroundings surroundings, String defaultEndpoint) {
    this.surroundings = surroundings;
    this.defaultEndpoint = defaultEndpoint;
  }

  /** The command with all its options. */
  public static CommandSpec create(Surroundings surroundings) {
    return create(surroundings, Flag.ENDPOINTS.defaultOf(Subcommand.PUT));
  }

  /** Tests pass a member that they started, and never use the original's default address. */
  static CommandSpec create(Surroundings surroundings, String defaultEndpoint) {
    BenchmarkCommand command = new BenchmarkCommand(surroundings, defaultEndpoint);
    CommandSpec spec = CommandSpec.forAnnotatedObject(command);
    spec.remove(spec.findOption("--saturate"));
    command.flags.addTo(spec, () -> Optional.ofNullable(command.subcommand));
    return spec;
  }

  /** Refuses during parsing, before the flags of an unsupported subcommand are found unknown. */
  @Parameters(
      index = "0",
      paramLabel = "SUBCOMMAND",
      description =
          "One of "
              + SUBCOMMANDS
              + ". table runs seven tests of writes and reads with 1 and 100 clients and 256-byte values, and prints one table.")
  void subcommand(String word) {
    table = word.equals(ProfileNames.TABLE);
    subcommand =
        Subcommand.labelled(table ? Subcommand.PUT.label() : word)
            .orElseThrow(
                () ->
                    new ParameterException(
                        spec.commandLine(),
                        "Unknown subcommand '" + word + "'; use " + SUBCOMMANDS));
    Optional<String> refusal = Translator.refusal(subcommand, surroundings.screen().program());
    if (refusal.isPresent()) {
      throw new ParameterException(spec.commandLine(), refusal.get());
    }
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    Arguments arguments =
        new Arguments(Objects.requireNonNull(subcommand), operands, flags.given());
    existing.dropRepeatedEndpoints();
    Setup setup = setup();
    BenchmarkRun run = new BenchmarkRun(arguments, output(setup));
    Translation translation =
        table ? Translator.ofTable(arguments, setup) : Translator.of(arguments, setup);
    if (printProfile) {
      translation.notes().forEach(Messages.of(spec)::notice);
      spec.commandLine().getOut().print(translation.profile());
      return ExitCode.OK;
    }
    if (arguments.isSet(Flag.CHECK_HASHKV)) {
      existing.safety().requestHashes();
    }
    ClusterOptions cluster = cluster(translation);
    RunSession session = new RunSession(surroundings, cluster, spec, folder.path());
    Runner runner =
        session.prepare(
            profile(translation, setup, cluster),
            new Experiment.Run(),
            etcd,
            false,
            flags.recordedIn(Invocations.of(spec), arguments.subcommand()));
    session.announce(runner);
    translation.notes().forEach(Messages.of(spec)::notice);
    if (subcommand == Subcommand.RANGE && existing.concernsWrittenKeys()) {
      session
          .messages()
          .warning("--keep and --remove-leftovers have no effect, because range writes nothing");
    }
    if (dryRun) {
      DryRun.print(
          runner.preview(),
          cluster,
          /* timeLimited= */ false,
          surroundings.time(),
          spec.commandLine().getOut());
      return ExitCode.OK;
    }
    return run.execute(session, runner, existing.keep());
  }

  private BenchmarkRun.Output output(Setup setup) {
    if (json.asked()) {
      return BenchmarkRun.Output.JSON;
    }
    if (setup.compares()) {
      return BenchmarkRun.Output.COMPARISON;
    }
    return table ? BenchmarkRun.Output.TABLE : BenchmarkRun.Output.ORIGINAL;
  }

  private Setup setup() {
    List<Integer> sizes = members.stream().distinct().toList();
    if (!sizes.isEmpty() && existing.given()) {
      throw new UsageException("--members and --endpoints are mutually exclusive");
    }
    if (sizes.isEmpty() && etcd.given()) {
      throw new UsageException("--etcd, --etcd-version and --work-dir require --members");
    }
    if (sizes.isEmpty()) {
      otherEtcd.requireAbsent("--members");
    }
    sizes.forEach(size -> requireFromOne("--members", size, Scenario.MAX_MEMBERS));
    OptionalInt count = runs == null ? OptionalInt.empty() : OptionalInt.of(runs);
    count.ifPresent(given -> requireFromOne("--runs", given, RunGoal.MAX_RUNS));
    return new Setup(
        sizes, Math.max(1, existing.endpointCount()), existing.safety().stopIf(), count);
  }

  private static void requireFromOne(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw new UsageException(option + " must be 1.." + most + ", got: " + value);
    }
  }

  private ClusterOptions cluster(Translation translation) throws InterruptedException {
    if (members.isEmpty()) {
      if (!existing.given()) {
        existing.useUnlessInUse(defaultEndpoint, surroundings);
      }
      if (translation.needsAllMembers()) {
        existing.useAllMembers();
      }
    }
    existing.check(false);
    return new ClusterOptions(existing, otherEtcd, spec);
  }

  private RunProfile profile(Translation translation, Setup setup, ClusterOptions cluster) {
    ChosenProfile profile =
        new ChosenProfile(
            new RunProfile(
                "the profile of --print-profile", translation.profile(), List.of(), Set.of()));
    profile.set(cluster);
    if (cluster.existing() && cluster.safety().stopIf().isEmpty()) {
      // the advice after a stop reads the limit from the overrides
      profile.set(Settings.STOP_IF, "--stop-if", setup.stopIf());
    }
    if (!setup.compares() && usesOnlyQuickCompiler()) {
      profile.set(Settings.GENERATOR_WARMUP, "", List.of(SHORT_WARMUP));
    }
    return profile.read();
  }

  /** The launcher chooses this, unless the user's options override it. */
  private static boolean usesOnlyQuickCompiler() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-XX:TieredStopAtLevel="))
        .reduce((earlier, later) -> later)
        .filter(option -> option.endsWith("=1"))
        .isPresent();
  }
}
