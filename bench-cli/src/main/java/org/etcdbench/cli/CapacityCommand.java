package org.etcdbench.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.CapacityBenchmark;
import org.etcdbench.core.run.CapacityPlan;
import org.etcdbench.core.run.Plan;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.format.CapacityJUnit;
import org.etcdbench.report.format.CapacityJson;
import org.etcdbench.report.format.CapacityMarkdown;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.summary.CapacityAnswer.Standing;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Searches the highest rate that holds a latency target. */
@Command(
    name = "capacity",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Finds the highest rate that holds a latency target, and what limits it there, for each test"
            + " and cluster size of a profile.",
    footer = {
      "",
      "Examples:",
      "  etcd-bench capacity quick --slo 'put.p99<20ms' --quick",
      "  etcd-bench capacity quick --slo 'put.p99<20ms' --slo 'errors<0.1%%' --cluster local:3,5",
      "  etcd-bench capacity quick --slo 'put.p99<50ms' --at-least 4000",
      "",
      "Exit codes: 0 found, or --at-least holds; 1 failed; 2 usage; 10 no rate holds, or that of"
          + " --at-least does not; 11 undecided; 13 the load generator was the limit; 130"
          + " interrupted."
    })
final class CapacityCommand implements Callable<Integer> {
  private static final String JUNIT = "--junit";
  private static final String MARKDOWN = "--markdown";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private ProfileOptions options;
  @Mixin private ClusterOptions cluster;
  @Mixin private CapacityOptions capacity;

  @Parameters(
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description = "A YAML file, or a built-in profile; of its loads only the connections count.")
  private Path profile;

  @Option(
      names = SloOption.NAME,
      paramLabel = SloOption.LABEL,
      description =
          "The target to hold, like 'put.p99<20ms' or 'errors<0.1%%': p50, p90, p99, p99.9 or errors."
              + " May be repeated; all must hold.")
  private List<String> slo = new ArrayList<>();

  @Mixin private JsonOption json;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = JUNIT,
      paramLabel = "FILE",
      description = "Write the answer as JUnit's XML: a test case for each test and size.")
  private @Nullable Path junit;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = MARKDOWN,
      paramLabel = "FILE",
      description = "Append the answer as Markdown, such as to $GITHUB_STEP_SUMMARY.")
  private @Nullable Path markdown;

  CapacityCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    cluster.check(List.of());
    capacity.check(cluster.existing());
    SideFiles.checkFile(JUNIT, junit);
    SideFiles.checkAppendable(MARKDOWN, markdown);
    CapacityPlan plan = plan();
    cluster.check(plan.plan().drivers());
    cluster.check(plan.plan().machine());
    announce(plan);
    return run(plan);
  }

  private CapacityPlan plan() throws ClusterException {
    ChosenProfile chosen =
        new ChosenProfile(
            new ShippedProfiles(surroundings.home()).find(profile), options.overrides());
    chosen.set("slo", SloOption.NAME, slo);
    chosen.set(cluster);
    if (!cluster.existing()) {
      return capacity(chosen);
    }
    ExistingMembers there = chosen.ask(cluster, surroundings);
    CapacityPlan plan = capacity(chosen);
    notice(plan.plan(), there);
    return plan;
  }

  private CapacityPlan capacity(ChosenProfile chosen) {
    try {
      return capacity.plan(chosen.plan());
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void notice(Plan plan, ExistingMembers there) {
    new LoadNotice(plan, there.size(), there.members(), false, cluster.keep())
        .lines()
        .forEach(line -> Verbosity.always(spec.commandLine().getErr()).println("# " + line));
    say(
        "It begins at a tenth of "
            + Amounts.number(capacity.mostPerSec())
            + " requests/s or less, and never sends more than that");
    session(this::say).confirm();
  }

  /** The total comes first: whoever waits wants to know for how long. */
  private void announce(CapacityPlan plan) {
    int searches = plan.plan().scenarios().size() * plan.effort().repetitions();
    Duration each =
        plan.asked().isPresent()
            ? plan.effort().confirmation().plusSeconds(20)
            : plan.effort().budget().plusSeconds(20);
    say(
        Decimals.count(searches, "search").replace("searchs", "searches")
            + (plan.asked().isPresent() ? ", about " : ", at most ")
            + Clock.text(each.multipliedBy(searches))
            + " in all");
  }

  private void say(String line) {
    spec.commandLine().getErr().println("# " + line);
    spec.commandLine().getErr().flush();
  }

  private RunSession session(Consumer<String> say) {
    return new RunSession(surroundings, cluster, spec.commandLine().getErr(), say);
  }

  private int run(CapacityPlan plan) throws ClusterException, InterruptedException {
    CapacityProgress progress = new CapacityProgress(spec.commandLine().getErr());
    RunSession session = session(progress::say);
    return session.keeping(
        plan.plan(),
        options.out(),
        plan.plan().source().name() + "-capacity",
        store ->
            finish(
                session.measure(
                    plan.plan(),
                    store,
                    progress,
                    with -> new CapacityBenchmark(plan, with, progress).run()),
                store));
  }

  private int finish(Benchmark.End end, ResultStore store) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    BenchResult result = end.result();
    boolean written = KeptFormats.finish(result, store, err);
    if (!result.searches().isEmpty()) {
      print(result);
    }
    SideFiles side = new SideFiles(err);
    if (junit != null) {
      side.replace(JUNIT, junit, to -> CapacityJUnit.write(result, to));
    }
    if (markdown != null) {
      side.append(MARKDOWN, markdown, to -> CapacityMarkdown.write(result, to));
    }
    say("Result: " + store.directory());
    end.failed().ifPresent(err::println);
    int code = side.code(code(result));
    return written || code != ExitCode.OK ? code : ExitCode.FAILED;
  }

  private void print(BenchResult result) throws IOException {
    PrintWriter to = spec.commandLine().getOut();
    if (json.asked()) {
      CapacityJson.write(result, to);
    } else {
      new SummaryOutput(surroundings.screen(), to).print(result);
    }
    to.flush();
  }

  private static int code(BenchResult result) {
    if (result.status() == BenchResult.Status.INTERRUPTED) {
      return ExitCode.INTERRUPTED;
    }
    if (result.status() != BenchResult.Status.COMPLETE) {
      return ExitCode.FAILED;
    }
    List<CapacityResult> searches = result.searches();
    if (searches.stream().allMatch(search -> search.asked().isPresent())) {
      List<TrialVerdict> verdicts = searches.stream().map(CapacityResult::askedVerdict).toList();
      return switch (TrialVerdict.all(verdicts)) {
        case HOLDS -> ExitCode.OK;
        case FAILS -> ExitCode.REGRESSION;
        case UNDECIDED ->
            standings(result).contains(Standing.GENERATOR)
                ? ExitCode.INVALID
                : ExitCode.INCONCLUSIVE;
      };
    }
    List<Standing> standings = standings(result);
    if (standings.contains(Standing.GENERATOR)) {
      return ExitCode.INVALID;
    }
    if (standings.contains(Standing.NONE)) {
      return ExitCode.REGRESSION;
    }
    return standings.contains(Standing.UNDECIDED) ? ExitCode.INCONCLUSIVE : ExitCode.OK;
  }

  private static List<Standing> standings(BenchResult result) {
    return CapacityAnswer.of(result).stream().map(CapacityAnswer::standing).toList();
  }
}
