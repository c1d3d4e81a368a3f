package org.etcdbench.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.TypedCommand;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.ClientUrls;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.ShippedProfiles;
import org.etcdbench.core.access.SecretArguments;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.runner.LoadConsent;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Safety;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Prints a Kubernetes Job or a Slurm script that starts several workers. */
@Command(
    name = "workers",
    description =
        "Print a Kubernetes Job or a Slurm script that generates load from several machines.")
@Usage(
    examples = {
      "etcd-bench workers --kubernetes 4 quick --endpoints etcd:2379 > job.yaml",
      "etcd-bench workers --slurm 4 watch --endpoints etcd:2379 -- -p rate=500"
    },
    commonOptions = {"--kubernetes", "--slurm", "--endpoints", "--command", "--cpus", "--image"})
final class WorkersCommand implements Runnable {
  private static final int MAX_PROFILE_BYTES = 1 << 20;

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description = "Profile to run: a YAML file or the name of a built-in profile.")
  private Path profile;

  @Parameters(
      index = "1..*",
      paramLabel = "OPTION",
      description = "Additional options for each worker. Specify them after --.")
  private List<String> further = new ArrayList<>();

  @Option(
      names = "--kubernetes",
      paramLabel = "N",
      description = "Print an Indexed Job with N workers (1..100), for kubectl apply.")
  private @Nullable Integer kubernetes;

  @Option(
      names = "--slurm",
      paramLabel = "N",
      description = "Print an sbatch script for N nodes (1..100), with one worker per node.")
  private @Nullable Integer slurm;

  @Option(
      names = "--endpoints",
      required = true,
      paramLabel = "URL,...",
      description = "Client URLs of the members. They must be reachable from the workers.")
  private String endpoints;

  @Option(
      names = "--command",
      paramLabel = "NAME",
      description = "Command that the workers run: run, capacity or disturb. Default: run.")
  private String command = "run";

  @Option(names = "--cpus", paramLabel = "N", description = "CPUs per worker. Default: 2.")
  private int cpus = 2;

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description = "With --kubernetes: container image of etcd-bench. Default: etcd-bench.")
  private @Nullable String image;

  @Option(
      names = "--secret",
      paramLabel = "NAME",
      description =
          "With --kubernetes: Secret to mount at /secret, for certificates and passwords.")
  private @Nullable String secret;

  @Option(
      names = "--claim",
      paramLabel = "NAME",
      description =
          "With --kubernetes: PersistentVolumeClaim (ReadWriteMany) in which to save the result.")
  private @Nullable String claim;

  WorkersCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public void run() {
    List<Integer> counts = Stream.of(kubernetes, slurm).filter(Objects::nonNull).toList();
    if (counts.size() != 1 || counts.get(0) < 1 || counts.get(0) > Crew.MOST || cpus < 1) {
      throw new UsageException(
          "specify either --kubernetes N or --slurm N, with 1.."
              + Crew.MOST
              + " workers and at least one CPU per worker");
    }
    if (!List.of("run", "capacity", "disturb").contains(command)) {
      throw new UsageException(
          "--command must be run, capacity or disturb, got: '" + command + "'");
    }
    ShippedProfiles shipped = new ShippedProfiles(surroundings.home());
    Path file = shipped.find(profile);
    boolean builtIn = shipped.isUnchanged(file);
    check(file, builtIn);
    String name =
        String.valueOf(file.getFileName())
            .replaceFirst("\\.\\w+$", "")
            .replaceAll("[^A-Za-z0-9_-]", "-");
    spec.commandLine()
        .getOut()
        .print(
            slurm != null
                ? script(slurm, name, builtIn ? name : file.toAbsolutePath().toString())
                : new KubernetesJob(
                        name,
                        Long.toString(
                            surroundings.time().now().toEpochMilli(), Character.MAX_RADIX),
                        counts.get(0),
                        cpus,
                        image(),
                        builtIn ? null : text(file),
                        secret,
                        claim)
                    .manifest(named -> SecretArguments.hidden(arguments(named))));
  }

  private String image() {
    if (image != null) {
      return image;
    }
    Messages.of(spec)
        .warning(
            "without --image, the Job uses 'etcd-bench'. Nodes that do not have that image will look for it on Docker Hub, where this project publishes none. Push the image to your registry and set --image.");
    return "etcd-bench";
  }

  /** Validates the endpoints, options and profile before the job waits in a queue. */
  private void check(Path file, boolean builtIn) {
    Stream.of(endpoints.split(Options.COMMA, -1)).forEach(url -> ClientUrls.parse(url, false));
    String[] args = arguments(file.toString()).toArray(String[]::new);
    ParseResult job = Commands.neededBy(surroundings, args).parseArgs(args).subcommand();
    List<String> overrides = job.matchedOptionValue("-p", List.of());
    RunProfile chosen = RunProfile.read(file, overrides);
    var unused = chosen.access();
    if (!command.equals("disturb") || job.hasMatchedOption("--observe")) {
      requireConsent(job, chosen, builtIn);
    }
  }

  /** A worker has no terminal on which it could ask. */
  private void requireConsent(ParseResult job, RunProfile chosen, boolean builtIn) {
    Safety safety = builtIn ? Safety.DEFAULT.withGentleLoad() : Safety.DEFAULT;
    boolean consent = job.hasMatchedOption("--yes") || job.hasMatchedOption("--saturate");
    Optional<String> reason =
        LoadConsent.missingForJob(
            chosen,
            command.equals("disturb") ? Optional.of(observation(job)) : Optional.empty(),
            command.equals("capacity"),
            consent ? safety.withConsent() : safety,
            endpoints.split(Options.COMMA, -1).length);
    if (reason.isPresent()) {
      throw new UsageException(
          reason.get()
              + ", and a worker cannot ask before it loads a cluster that is in use. To consent now, run:\n  "
              + TypedCommand.passingOn("--yes", spec, surroundings.screen().program()));
    }
  }

  private static Duration observation(ParseResult job) {
    String length = job.commandSpec().findOption("--time").getValue();
    return Options.read("--time", () -> Durations.parse(length));
  }

  private List<String> arguments(String named) {
    return Stream.concat(
            Stream.of(command, named, "--endpoints", endpoints, "--worker", "auto"),
            further.stream())
        .toList();
  }

  private static String text(Path file) {
    try {
      return TextFile.read(file, MAX_PROFILE_BYTES);
    } catch (IOException e) {
      throw new UsageException(file + ": " + e.getMessage());
    }
  }

  private String script(int nodes, String name, String named) {
    Stream<String> words =
        Stream.concat(
            Stream.of(
                surroundings.home().resolve("etcd-bench").toAbsolutePath().normalize().toString()),
            SecretArguments.hidden(arguments(named)).stream());
    return String.format(
        Locale.ROOT,
        """
    #!/bin/sh
    #SBATCH --job-name=etcd-bench-%1$s
    #SBATCH --nodes=%2$d
    #SBATCH --ntasks-per-node=1
    #SBATCH --cpus-per-task=%3$d
    #SBATCH --no-requeue
    # If a worker is lost, the others exit after worker 1 has saved the partial result.
    exec srun --cpus-per-task=%3$d --kill-on-bad-exit=0 --wait=0 %4$s
    """,
        name,
        nodes,
        cpus,
        words.map(ShellWords::quoted).collect(Collectors.joining(" ")));
  }
}
