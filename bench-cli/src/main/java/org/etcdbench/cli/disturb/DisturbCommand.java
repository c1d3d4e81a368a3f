package org.etcdbench.cli.disturb;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.ShippedProfiles;
import org.etcdbench.cli.options.SloOption;
import org.etcdbench.cli.run.ChosenProfile;
import org.etcdbench.cli.run.ClusterOptions;
import org.etcdbench.cli.run.DisturbDryRun;
import org.etcdbench.cli.run.DisturbRun;
import org.etcdbench.cli.run.ProfileOptions;
import org.etcdbench.cli.run.RunSession;
import org.etcdbench.cli.run.Variant;
import org.etcdbench.cli.run.VariantOptions;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Runner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Applies faults or membership changes under load, and reports the impact on clients. */
@Command(
    name = "disturb",
    description =
        "Add, stop, kill or upgrade members under load, and report the impact on clients, the recovery time and any lost writes.")
@Usage(
    examples = {
      "etcd-bench disturb scale-out",
      "etcd-bench disturb failures --event kill-leader@30s --event restart@+20s",
      "etcd-bench disturb observe --endpoints http://10.0.0.1:2379 --observe",
      "etcd-bench disturb failures --etcd-version 3.4.23 --event upgrade=3.5.16@30s",
      "etcd-bench disturb failures --etcd-version 3.5.16,3.5.30 --runs 6 --dry-run"
    },
    commonOptions = {
      "--event",
      "-p",
      "--runs",
      "--slo",
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--observe",
      "--dry-run",
      "--full",
      "-o"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Completed, and no acknowledged write or lease was lost"),
      @Exit(code = ExitCode.FAILED, meaning = "The run, an event or the audit failed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(
          code = ExitCode.REGRESSION,
          meaning = "A write or lease was lost, or a target was missed"),
      @Exit(code = ExitCode.INCONCLUSIVE, meaning = "A target could not be evaluated"),
      @Exit(code = ExitCode.INVALID, meaning = "Invalid result"),
      @Exit(code = ExitCode.INTERRUPTED, meaning = "Interrupted")
    })
public final class DisturbCommand implements Callable<Integer> {
  private static final String EVENT = "--event";
  private static final String TIME = "--time";
  private static final String RUNS = "--runs";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private ProfileOptions options;
  @Mixin private ClusterOptions cluster;

  @Mixin private VariantOptions variantOptions;

  @Parameters(
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description =
          "Profile to run: a YAML file or the name of a built-in profile. All its tests run concurrently, and each needs a rate.")
  private Path profile;

  @Option(
      names = EVENT,
      paramLabel = "EVENT",
      description =
          "Event to apply, such as kill-leader@30s. Replaces the profile's events. May be repeated.")
  private List<String> events = new ArrayList<>();

  @Option(
      names = "--observe",
      description =
          "With --endpoints: apply no events, and report the impact on clients while you change the cluster yourself.")
  private boolean observe;

  @Option(
      names = TIME,
      paramLabel = "DURATION",
      defaultValue = "10m",
      description = "With --observe: how long to observe. Ctrl-C stops earlier. Default: 10m.")
  private String length;

  @Option(names = "--allow-quorum-loss", description = "Allow events that cause quorum loss.")
  private boolean allowQuorumLoss;

  @Option(
      names = SloOption.NAME,
      paramLabel = SloOption.LABEL,
      description =
          "Target for the whole run, such as 'put.p99<500ms'. Exit with 10 if it is missed. May be repeated.")
  private List<String> slo = new ArrayList<>();

  @Option(
      names = RUNS,
      paramLabel = "N",
      description =
          "Apply the events N times, each time to new members, and report the median and range. Cannot be used with --observe. Default: 1, or enough to show a difference when comparing builds or settings.")
  private @Nullable Integer runs;

  @Option(
      names = "--dry-run",
      description =
          "Print the events, the load and the estimated duration without sending any load.")
  private boolean dryRun;

  @Mixin private JsonOption json;
  @Mixin private Detail detail;

  public DisturbCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    cluster.check(List.of());
    if (observe && !events.isEmpty()) {
      throw new UsageException("--observe does not apply events; remove " + EVENT);
    }
    Duration watched = Options.read(TIME, () -> Durations.parse(length));
    events.forEach(event -> Options.read(EVENT, () -> DisturbEvent.parse(event)));
    List<Variant> variants =
        variantOptions.variants(
            options.overrides(), profile(options.overrides()).settingsInTurn(), cluster.etcd());
    if (observe && variants.size() > 1) {
      throw new UsageException(
          "--observe measures one existing cluster, so it cannot compare etcd versions or settings");
    }
    RunSession session = new RunSession(surroundings, cluster, spec, options.out());
    Runner runner =
        session.prepare(
            profile(variants.get(0).overrides()),
            observe
                ? new Experiment.Observe(watched)
                : new Experiment.Disturb(
                    allowQuorumLoss,
                    variants.size() == 1 ? List.of() : session.compared(variants, this::profile)),
            variants.get(0).etcd(),
            false);
    session.announce(runner);
    List<String> names = variants.stream().map(Variant::suffix).toList();
    if (!dryRun || !observe) {
      return new DisturbRun(session, json.asked(), detail.full())
          .runOrPrint(runner, ScriptKind.IMPACT, names, dryRun);
    }
    PrintWriter out = spec.commandLine().getOut();
    DisturbDryRun.printObservation(runner.preview(), watched, out);
    out.flush();
    return ExitCode.OK;
  }

  private RunProfile profile(List<String> overrides) {
    ChosenProfile chosen =
        new ChosenProfile(new ShippedProfiles(surroundings.home()).find(profile), overrides);
    chosen.set(Settings.SLO, SloOption.NAME, slo);
    chosen.set(Settings.SCRIPT, EVENT, events);
    chosen.set(Settings.RUNS, RUNS, Optional.ofNullable(runs).stream().toList());
    chosen.set(cluster);
    return chosen.read();
  }
}
