package org.etcdbench.cli.diagnose;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.etcdbench.cli.cluster.MemberOptions;
import org.etcdbench.cli.cluster.Target;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.OptionValues;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.Steps;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.MetricsUrlsOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.ForeignPageException;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.capture.Capture;
import org.etcdbench.diagnose.capture.CaptureSettings;
import org.etcdbench.diagnose.capture.Captured;
import org.etcdbench.report.export.OutputKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes a profile with a load like that of a running cluster. */
@Command(
    name = "capture",
    description =
        "Observe the client traffic of a running cluster and write a profile with a similar load. Nothing is written to the cluster.")
@Usage(
    examples = {
      "etcd-bench capture --endpoints 10.0.0.1:2379 --cluster-members --out mine.yaml",
      "etcd-bench run mine.yaml"
    },
    commonOptions = {
      "--endpoints",
      "--cluster-members",
      "--time",
      "--out",
      "--cacert",
      "--cert",
      "--key",
      "--metrics-urls"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Completed"),
      @Exit(code = ExitCode.FAILED, meaning = "The capture failed, or no load was observed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(
          code = ExitCode.INTERRUPTED,
          meaning = "Interrupted (the profile covers the traffic observed until then)")
    })
public final class CaptureCommand implements Callable<Integer> {
  private static final String OUT = "--out";
  private static final String TIME = "--time";
  private static final Duration MIN_TIME = Duration.ofSeconds(1);
  private static final Duration MAX_TIME = Duration.ofHours(24);

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Mixin private JsonOption json;
  @Mixin private MemberOptions members;

  @Option(
      names = TIME,
      paramLabel = "DURATION",
      defaultValue = "60s",
      description = "How long to observe the cluster (1s..24h). Default: ${DEFAULT-VALUE}.")
  private String length;

  @Option(
      names = "--max-bytes",
      paramLabel = "SIZE",
      defaultValue = "100MB",
      description =
          "Stop watching writes once clients have written this much data. A single member sends all of it to etcd-bench. Default: ${DEFAULT-VALUE}.")
  private String maxBytes;

  @Mixin private MetricsUrlsOption metricsUrls = new MetricsUrlsOption();

  @Option(
      names = OUT,
      paramLabel = "FILE",
      description =
          "Write the profile to this file instead of printing it. An existing file must be empty, or a captured profile that was not edited.")
  private @Nullable Path file;

  public CaptureCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    SideFiles.checkFile(OUT, file, OutputKind.CAPTURED_PROFILE);
    ObserveSettings observe = metricsUrls.settings();
    CaptureSettings settings =
        new CaptureSettings(
            Options.read(TIME, this::length),
            Options.read("--max-bytes", () -> bytes(maxBytes)),
            observe::targets);
    Target target = members.named(true, surroundings);
    Captured captured = capture(target, settings);
    if (file != null || captured.profile().isEmpty()) {
      captured.summary().forEach(Messages.of(spec)::progress);
    }
    if (json.asked()) {
      JsonOption.print(
          Map.of("profile", captured.profile().orElse(""), "summary", captured.summary()),
          spec.commandLine().getOut());
    }
    int code = captured.profile().map(this::write).orElseGet(() -> noLoad(captured));
    return captured.interrupted() && code == ExitCode.OK ? ExitCode.INTERRUPTED : code;
  }

  private Captured capture(Target target, CaptureSettings settings)
      throws ClusterException, InterruptedException {
    try (Steps steps =
        new Steps(spec, CommandOutput.display(spec, surroundings.screen()), target.time())) {
      Capture capture =
          new Capture(target.members(), target.access(), target.time(), steps::report);
      if (!steps.live()) {
        return capture.run(settings);
      }
      return capture.run(
          settings,
          (elapsed, bytes) ->
              steps.show(
                  "watching clients, which have written " + Units.bytes(bytes),
                  settings.length().minus(elapsed)));
    } catch (ForeignPageException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private Duration length() {
    Duration parsed = Durations.parse(length);
    if (parsed.compareTo(MIN_TIME) < 0 || parsed.compareTo(MAX_TIME) > 0) {
      throw new IllegalArgumentException("must be 1s..24h, got: " + length);
    }
    return parsed;
  }

  private static long bytes(String text) {
    long bytes = OptionValues.bytes(text);
    if (bytes < 1) {
      throw new IllegalArgumentException("must be at least 1 byte, got: " + text);
    }
    return bytes;
  }

  private int write(String profile) {
    if (file == null) {
      print(OutputKind.CAPTURED_PROFILE.toSave(profile));
      return ExitCode.OK;
    }
    SideFiles files = new SideFiles(spec.commandLine().getErr());
    files.replace(OUT, file, OutputKind.CAPTURED_PROFILE, out -> out.append(profile));
    int code = files.code(ExitCode.OK);
    if (code == ExitCode.OK) {
      Messages.of(spec)
          .progress(
              "profile written to "
                  + file
                  + "; preview it with: etcd-bench run "
                  + ShellWords.quoted(file.toString())
                  + " --dry-run");
    } else {
      print(OutputKind.CAPTURED_PROFILE.toSave(profile));
    }
    return code;
  }

  private int noLoad(Captured captured) {
    captured.keys().forEach(line -> print(line + "\n"));
    Messages.of(spec)
        .progress(
            "no load was observed, so no profile was written; capture for longer or at a busier time");
    return ExitCode.FAILED;
  }

  private void print(String text) {
    if (json.asked()) {
      return;
    }
    spec.commandLine().getOut().print(text);
    spec.commandLine().getOut().flush();
  }
}
