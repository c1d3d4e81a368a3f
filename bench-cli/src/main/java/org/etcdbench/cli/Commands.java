package org.etcdbench.cli;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.cli.benchmark.BenchmarkCommand;
import org.etcdbench.cli.capacity.CapacityCommand;
import org.etcdbench.cli.cluster.AlarmsCommand;
import org.etcdbench.cli.cluster.ClusterCommand;
import org.etcdbench.cli.cluster.DefragCommand;
import org.etcdbench.cli.cluster.DownCommand;
import org.etcdbench.cli.cluster.HashKvCommand;
import org.etcdbench.cli.cluster.HealthCommand;
import org.etcdbench.cli.cluster.MembersCommand;
import org.etcdbench.cli.cluster.StatusCommand;
import org.etcdbench.cli.cluster.UpCommand;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.Verbosity;
import org.etcdbench.cli.console.Version;
import org.etcdbench.cli.diagnose.CaptureCommand;
import org.etcdbench.cli.diagnose.DiagnoseCommand;
import org.etcdbench.cli.diagnose.LogsCommand;
import org.etcdbench.cli.diagnose.PreflightCommand;
import org.etcdbench.cli.disturb.DisturbCommand;
import org.etcdbench.cli.imports.ImportCommand;
import org.etcdbench.cli.results.CompareCommand;
import org.etcdbench.cli.results.GateCommand;
import org.etcdbench.cli.results.ReportCommand;
import org.etcdbench.cli.results.TrendCommand;
import org.etcdbench.cli.run.RunCommand;
import org.etcdbench.cli.scaleout.PredictCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Builds the command tree. Loading all options takes longer than most commands run, so commands
 * that the arguments do not mention get only a name.
 */
final class Commands {
  /** Commands that start no process, change no cluster and replace files atomically. */
  private static final Set<Class<?>> OFFLINE =
      Set.of(
          ReportCommand.class,
          CompareCommand.class,
          GateCommand.class,
          TrendCommand.class,
          ImportCommand.class,
          DiagnoseCommand.class,
          LogsCommand.class,
          ProfilesCommand.class,
          CompletionCommand.class,
          HelpCommand.class);

  private Commands() {}

  private record Entry(Class<?> type, Supplier<Object> command) {}

  private static List<Entry> entries(Surroundings with, Predicate<String> needed) {
    return List.of(
        new Entry(RunCommand.class, () -> new RunCommand(with)),
        new Entry(BenchmarkCommand.class, () -> BenchmarkCommand.create(with)),
        new Entry(CapacityCommand.class, () -> new CapacityCommand(with)),
        new Entry(DisturbCommand.class, () -> new DisturbCommand(with)),
        new Entry(CaptureCommand.class, () -> new CaptureCommand(with)),
        new Entry(WorkersCommand.class, () -> new WorkersCommand(with)),
        new Entry(ReportCommand.class, () -> new ReportCommand(with)),
        new Entry(CompareCommand.class, () -> new CompareCommand(with)),
        new Entry(PredictCommand.class, () -> new PredictCommand(with)),
        new Entry(GateCommand.class, () -> new GateCommand(with)),
        new Entry(TrendCommand.class, () -> new TrendCommand(with)),
        new Entry(ImportCommand.class, () -> new ImportCommand(with)),
        new Entry(DiagnoseCommand.class, () -> new DiagnoseCommand(with)),
        new Entry(LogsCommand.class, () -> new LogsCommand(with)),
        new Entry(
            ClusterCommand.class,
            () -> withSubcommands(new ClusterCommand(), clusterEntries(with), needed)),
        new Entry(PreflightCommand.class, () -> new PreflightCommand(with)),
        new Entry(ProfilesCommand.class, () -> new ProfilesCommand(with)),
        new Entry(CompletionCommand.class, () -> new CompletionCommand(with)),
        new Entry(HelpCommand.class, () -> new HelpCommand()));
  }

  private static List<Entry> clusterEntries(Surroundings with) {
    return List.of(
        new Entry(UpCommand.class, () -> new UpCommand(with)),
        new Entry(DownCommand.class, () -> new DownCommand(with)),
        new Entry(StatusCommand.class, () -> new StatusCommand(with)),
        new Entry(HealthCommand.class, () -> new HealthCommand(with)),
        new Entry(MembersCommand.class, () -> new MembersCommand(with)),
        new Entry(HashKvCommand.class, () -> new HashKvCommand(with)),
        new Entry(AlarmsCommand.class, () -> new AlarmsCommand(with)),
        new Entry(DefragCommand.class, () -> new DefragCommand(with)));
  }

  /** Whether the process must wait for this command after Ctrl-C or SIGTERM. */
  static boolean needsCleanup(ParseResult parsed) {
    return parsed.hasSubcommand()
        && !OFFLINE.contains(parsed.subcommand().commandSpec().userObject().getClass());
  }

  /** Builds every command with all its options. */
  static CommandLine all(Surroundings surroundings) {
    return of(surroundings, name -> true);
  }

  /** Builds the tree with options only for the commands that {@code args} mention. */
  static CommandLine neededBy(Surroundings surroundings, String... args) {
    // picocli reads further arguments from @FILE
    return of(
        surroundings,
        name -> Stream.of(args).anyMatch(arg -> arg.equals(name) || arg.startsWith("@")));
  }

  private static CommandLine of(Surroundings surroundings, Predicate<String> needed) {
    CommandLine root = withSubcommands(new RootCommand(), entries(surroundings, needed), needed);
    addHelpOptions(root.getCommandSpec());
    Verbosity.addTo(root.getCommandSpec());
    HelpPages.addTo(root);
    return root.setCaseInsensitiveEnumValuesAllowed(true);
  }

  /** Adds {@code -h} and {@code -V} to a command and its subcommands, unless it is only a name. */
  private static void addHelpOptions(CommandSpec command) {
    if (command.userObject() != null) {
      command.mixinStandardHelpOptions(true).versionProvider(new Version());
      command.subcommands().values().forEach(below -> addHelpOptions(below.getCommandSpec()));
    }
  }

  private static CommandLine withSubcommands(
      Object command, List<Entry> subcommands, Predicate<String> needed) {
    CommandLine line = new CommandLine(command);
    for (Entry entry : subcommands) {
      Command declared = Objects.requireNonNull(entry.type().getAnnotation(Command.class));
      line.addSubcommand(
          declared.name(),
          needed.test(declared.name()) ? entry.command().get() : CommandSpec.create());
    }
    return line;
  }
}
