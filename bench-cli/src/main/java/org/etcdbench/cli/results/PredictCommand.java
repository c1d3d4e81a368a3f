package org.etcdbench.cli.results;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.api.runner.HostInspection;
import org.etcdbench.api.runner.ResultFiles;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Version;
import org.etcdbench.cli.internal.CommandOutput;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ssh.SshClusters;
import org.etcdbench.core.cluster.ssh.SshSettings;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.format.ForecastJson;
import org.etcdbench.report.format.ForecastText;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.NewMembers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Predicts writes at larger cluster sizes from a saved result. */
@Command(
    name = "predict",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Predict write latency and throughput with more members, from a result at the current size. The cluster is not changed.",
    footer = {
      "",
      "Examples:",
      "  etcd-bench predict results/latest --members 5,7",
      "  etcd-bench predict results/latest --members 7 --sync 28ms --round-trip 1ms",
      "  etcd-bench predict results/latest --members 5,7 --hosts @candidates.txt",
      "",
      "Exit codes: 0 something was predicted; 1 a host could not be measured; 2 usage error, or an unsuitable result; 11 every figure was withheld."
    })
public final class PredictCommand implements Callable<Integer> {
  private static final String SYNC = "--sync";
  private static final String ROUND_TRIP = "--round-trip";
  private static final String MARKDOWN = "--markdown";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private JsonOption json;
  @Mixin private HostOptions hosts = new HostOptions();

  @Parameters(
      paramLabel = "DIR",
      description =
          "Result directory or its run.json. It needs a test of puts to the leader, as in the quick profile.")
  private Path path;

  @Option(
      names = "--members",
      paramLabel = "N",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Cluster sizes to predict (at most 9). Default: those of 5 and 7 that are larger than the smallest measured size.")
  private List<Integer> members = new ArrayList<>();

  @Option(
      names = SYNC,
      paramLabel = "TIME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Mean WAL sync time of the new members, such as 28ms: one value for all, or one for each in the order in which they join. Default: like the current members, or as measured with --hosts.")
  private List<String> sync = new ArrayList<>();

  @Option(
      names = ROUND_TRIP,
      paramLabel = "TIME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Round trip between the new members and the leader, in the same form. Default: like the current members, or as measured with --hosts.")
  private List<String> roundTrip = new ArrayList<>();

  @Option(
      names = "--cpus",
      paramLabel = "N",
      description =
          "CPUs that the leader can use. Default: from the result; etcd reports them from version 3.6.")
  private @Nullable Double cpus;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = MARKDOWN,
      paramLabel = "FILE",
      description = "Also append the prediction to this file, as Markdown.")
  private @Nullable Path markdown;

  public PredictCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    hosts.check(false);
    SideFiles.checkAppendable(MARKDOWN, markdown);
    if (cpus != null && !(cpus > 0 && Double.isFinite(cpus))) {
      throw new UsageException("--cpus must be > 0, got: " + cpus);
    }
    if (hosts.given() && !sync.isEmpty()) {
      throw new UsageException(
          "--hosts measures the sync times, so it cannot be used with " + SYNC);
    }
    BenchResult result = ResultFiles.load(path);
    List<Integer> sizes = sizes(result);
    int added =
        Collections.max(sizes)
            - Options.read("--members", () -> Forecaster.currentSize(result, sizes));
    NewMembers given =
        NewMembers.of(
            times(SYNC, sync, added),
            times(ROUND_TRIP, roundTrip, added),
            cpus == null ? OptionalDouble.empty() : OptionalDouble.of(cpus));
    // reject an unsuitable result before connecting to any host
    Forecast forecast = predict(result, sizes, given);
    return print(
        hosts.given() ? predict(result, sizes, given.on(measure(result, added))) : forecast);
  }

  private List<Integer> sizes(BenchResult result) {
    int smallest =
        result.scenarios().stream().mapToInt(row -> row.scenario().members()).min().orElse(0);
    List<Integer> usual = Stream.of(5, 7).filter(size -> size > smallest).toList();
    return !members.isEmpty() ? members : usual.isEmpty() ? List.of(Scenario.MAX_MEMBERS) : usual;
  }

  private static List<Double> times(String option, List<String> texts, int added) {
    if (texts.size() > 1 && texts.size() != added) {
      throw new UsageException(
          option
              + " needs one value, or one for each of the "
              + added
              + " new members, got: "
              + texts.size());
    }
    return texts.stream()
        .map(
            text ->
                Options.read(option, () -> PeerDelay.parseTime(text.strip())).toNanos() / NS_PER_MS)
        .toList();
  }

  private static Forecast predict(BenchResult result, List<Integer> sizes, NewMembers joining) {
    try {
      return Forecaster.predict(result, sizes, joining);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private List<NewMembers.Candidate> measure(BenchResult result, int added)
      throws ClusterException, InterruptedException {
    Consumer<String> warnings = line -> say("WARNING: " + line);
    SshSettings settings = hosts.settings(HostSetup.Order.FIXED, Optional.empty(), warnings);
    if (settings.hosts().size() < added) {
      throw new UsageException(
          added
              + " new members need "
              + added
              + " hosts, but --hosts lists "
              + settings.hosts().size()
              + "; add hosts, or predict smaller sizes with --members");
    }
    return HostInspection.candidates(
        result,
        settings.first(added),
        hosts.tls(),
        new SshClusters.Context(
            surroundings.environment(), surroundings.time(), this::say, warnings));
  }

  private void say(String line) {
    CommandOutput.progress(spec, line);
  }

  private int print(Forecast forecast) {
    CommandOutput.print(
        spec,
        out -> {
          if (json.asked()) {
            ForecastJson.write(forecast, out);
          } else {
            new ForecastText(forecast).write(surroundings.screen().width(), out);
          }
        });
    SideFiles side = new SideFiles(spec.commandLine().getErr());
    if (markdown != null) {
      side.append(MARKDOWN, markdown, new ForecastText(forecast)::writeMarkdown);
    }
    return side.code(forecast.predictsAnything() ? ExitCode.OK : ExitCode.INCONCLUSIVE);
  }
}
