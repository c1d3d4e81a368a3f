package org.etcdbench.cli.scaleout;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.DocumentFormatOption;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.SloOption;
import org.etcdbench.cli.results.ResultLocation;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.scaleout.Adviser;
import org.etcdbench.report.scaleout.ForecastJson;
import org.etcdbench.report.scaleout.ForecastView;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.MembershipPlan;
import org.etcdbench.report.scaleout.NewMembers;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.scaleout.SecondMeasurementView;
import org.etcdbench.report.scaleout.TargetCheck;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.write.MarkdownWriter;
import org.etcdbench.runner.HostInspection;
import org.etcdbench.runner.PredictionStore;
import org.etcdbench.runner.ResultFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Predicts writes after a change of membership, from a running cluster or a saved result. */
@Command(
    name = "predict",
    description =
        "List the options for a cluster with slow members, or predict latency through every member after adding, removing or replacing members, or moving the leadership. The membership is not changed.")
@Usage(
    examples = {
      "etcd-bench predict --endpoints http://10.0.0.1:2379",
      "etcd-bench predict --endpoints http://10.0.0.1:2379 --members 5,7",
      "etcd-bench predict results/latest --members 7 --sync 28ms --slo 'p99<50ms'",
      "etcd-bench predict results/latest --members 5,7 --hosts @candidates.txt",
      "etcd-bench predict results/latest --remove m4,m5 --leader m2"
    },
    commonOptions = {
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--members",
      "--remove",
      "--sync",
      "--hosts",
      "--slo",
      "-o"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Something was predicted"),
      @Exit(code = ExitCode.FAILED, meaning = "The cluster or a host could not be measured"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error, or an unsuitable result"),
      @Exit(
          code = ExitCode.REGRESSION,
          meaning = "An --slo target would be missed, or is missed now in a table of options"),
      @Exit(
          code = ExitCode.INCONCLUSIVE,
          meaning = "Every figure was withheld, or an --slo target is undecided"),
      @Exit(code = ExitCode.INVALID, meaning = "Invalid measurement"),
      @Exit(code = ExitCode.INTERRUPTED, meaning = "Interrupted")
    })
public final class PredictCommand implements Callable<Integer> {
  private static final String MARKDOWN = "--markdown";

  private final Surroundings surroundings;
  @Spec private CommandSpec spec;
  @Mixin private DocumentFormatOption format;
  @Mixin private ChangeOptions change;
  @Mixin private WriteMeasurement measurement;
  @Mixin private HostOptions hosts = new HostOptions();

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description =
          "Result directory or its run.json, with a test of puts to the leader. Without it, the cluster at --endpoints is measured with the writes profile, which takes about a minute.")
  private @Nullable Path path;

  @Option(
      names = SloOption.NAME,
      paramLabel = SloOption.LABEL,
      description =
          "Target for the predicted mean, p99 or qps of puts, such as 'p99<50ms'. It is met only if the whole interval meets it, for a latency also over all members. May be repeated.")
  private List<String> slo = new ArrayList<>();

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
    if ((path == null) != measurement.given()) {
      throw new UsageException(
          "specify either a saved result, or a cluster to measure with --endpoints");
    }
    measurement.check();
    hosts.checkWithoutLocalMembers();
    SideFiles.checkAppendable(MARKDOWN, markdown);
    SloOption.parse(slo)
        .forEach(target -> Options.read(SloOption.NAME, () -> TargetCheck.predictable(target)));
    MembershipPlan plan = change.plan(hosts.given());
    plan.warnings().forEach(Messages.of(spec)::warning);
    if (path != null) {
      return predict(ResultFiles.load(path), ResultLocation.of(path).directory(), plan);
    }
    return measurement.run(
        surroundings,
        voters -> {
          usable(
              () -> {
                plan.check(voters);
                return plan;
              });
          candidates(plan.mostAdded(voters.size()));
        },
        (result, directory) -> predict(result, directory, plan));
  }

  private int predict(BenchResult result, Path directory, MembershipPlan plan)
      throws ClusterException, InterruptedException {
    List<Slo> targets = SloOption.parse(slo);
    // reject an unsuitable result before connecting to any host
    SavedForecast answer =
        usable(
            () ->
                hosts.given()
                    ? new SavedForecast(Forecaster.predict(result, plan), targets)
                    : Adviser.answer(result, plan, targets));
    Optional<SshSettings> candidates = candidates(plan.mostAdded(answer.forecast().members()));
    if (candidates.isPresent()) {
      Messages messages = Messages.of(spec);
      SshClusters.Context context =
          new SshClusters.Context(
              surroundings.environment(),
              surroundings.time(),
              messages::progress,
              messages::warning);
      NewMembers measured =
          plan.joining()
              .on(HostInspection.candidates(result, candidates.get(), hosts.tls(), context));
      answer = usable(() -> Adviser.answer(result, plan.with(measured), targets));
    }
    boolean leads = PredictionStore.add(directory, result, answer, Messages.of(spec)::warning);
    Path page = directory.resolve(ResultFiles.PAGE);
    if (leads && Files.exists(page)) {
      Messages.of(spec).progress("Report: " + page);
    } else if (format.isText()) {
      Messages.of(spec).progress("For a page of this answer, add -o html.");
    }
    return print(answer, result, directory);
  }

  /** Turns a refusal into a usage error. */
  static <T> T usable(Supplier<T> step) {
    try {
      return step.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** Checks the description of the new members, and returns their hosts if there are any. */
  private Optional<SshSettings> candidates(int added) {
    change.check(added);
    if (!hosts.given()) {
      return Optional.empty();
    }
    if (added == 0) {
      throw new UsageException(
          "--hosts describes new members, but none joins; add --replace, or a larger size with --members");
    }
    SshSettings settings =
        hosts.settings(HostSetup.Order.FIXED, Optional.empty(), Messages.of(spec)::warning);
    if (settings.hosts().size() < added) {
      throw new UsageException(
          added
              + " new members need "
              + added
              + " hosts, but --hosts lists "
              + settings.hosts().size()
              + "; add hosts, or predict smaller sizes with --members");
    }
    return Optional.of(settings.first(added));
  }

  private int print(SavedForecast answer, BenchResult result, Path directory) {
    if (format.isText()) {
      PrintWriter out = spec.commandLine().getOut();
      SummaryOutput output = new SummaryOutput(surroundings.screen(), out);
      output.print(ForecastView.of(answer));
      SecondMeasurementView.of(
              result, directory, answer.forecast(), surroundings.screen().program())
          .ifPresent(
              next -> {
                out.println();
                output.print(next);
              });
    } else {
      CommandOutput.print(
          spec,
          format.content(
              () -> ForecastView.withCharts(answer).withContext(SummaryView.context(result)),
              out -> ForecastJson.write(answer, out)));
    }
    SideFiles side = new SideFiles(spec.commandLine().getErr());
    if (markdown != null) {
      side.append(
          MARKDOWN, markdown, out -> MarkdownWriter.write(ForecastView.withCharts(answer), out));
    }
    return side.code(
        switch (answer.verdict()) {
          case MISSED -> ExitCode.REGRESSION;
          case UNKNOWN -> ExitCode.INCONCLUSIVE;
          case MET -> answer.forecast().predictsAnything() ? ExitCode.OK : ExitCode.INCONCLUSIVE;
        });
  }
}
