package org.etcdbench.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.InTurn;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.format.GateText;
import org.etcdbench.report.format.TurnsJson;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.Tolerances;
import picocli.CommandLine;

/**
 * Runs a profile on several clusters that take turns, keeps a result of each, and says whether the
 * others are worse than the first.
 */
final class TurnsRun {
  private final Surroundings surroundings;
  private final ClusterOptions cluster;
  private final Path folder;
  private final boolean json;
  private final PrintWriter out;
  private final PrintWriter err;

  /**
   * To be run.
   *
   * @param folder where the results' directories are made
   * @param json whether the decision is printed for scripts
   */
  TurnsRun(
      Surroundings surroundings,
      ClusterOptions cluster,
      CommandLine command,
      Path folder,
      boolean json) {
    this.surroundings = surroundings;
    this.cluster = cluster;
    this.folder = folder;
    this.json = json;
    this.out = command.getOut();
    this.err = command.getErr();
  }

  /**
   * One of the clusters.
   *
   * @param plan what is run on it
   */
  record Turn(Variant variant, Plan plan) {}

  /** A result that is being made. */
  private record Running(ResultStore store, ProgressLine line, Benchmark benchmark) {}

  /**
   * Does so.
   *
   * @return the exit code
   * @throws UsageException if these cannot take turns
   */
  int run(List<Turn> turns, boolean dryRun) throws ClusterException, InterruptedException {
    check(turns);
    if (dryRun) {
      for (Turn turn : turns) {
        out.println("# " + turn.variant().suffix());
        DryRun.print(turn.plan(), out);
      }
      return ExitCode.OK;
    }
    try {
      return run(turns);
    } catch (IOException | UncheckedIOException e) {
      throw RunSession.notKept("results", e);
    }
  }

  private void check(List<Turn> turns) {
    if (cluster.existing()) {
      throw new UsageException(
          "clusters that take turns are started for the run; leave out --endpoints");
    }
    if (turns.get(0).plan().drivers().contains(DriverKind.LOOPBACK)) {
      throw new UsageException(
          "driver loopback sends nothing to any member, so there is nothing that could take turns");
    }
    if (turns.get(0).plan().forked()) {
      throw new UsageException("clusters that take turns share a process: give runs, not forks");
    }
    List<String> tests = tests(turns.get(0));
    for (Turn turn : turns) {
      cluster.check(turn.plan().drivers());
      cluster.check(turn.plan().machine());
      if (!tests(turn).equals(tests)) {
        throw new UsageException(
            "what takes turns must run the same tests; to compare tests with each other give -p"
                + " several values, as in -p members=3,5");
      }
    }
  }

  private static List<String> tests(Turn turn) {
    return turn.plan().scenarios().stream().map(Scenario::id).toList();
  }

  private int run(List<Turn> turns) throws ClusterException, IOException, InterruptedException {
    Deque<AutoCloseable> open = new ArrayDeque<>();
    try {
      List<Running> running = new ArrayList<>();
      Clusters clusters = new Clusters(surroundings, cluster, line -> err.println("# " + line));
      for (Turn turn : turns) {
        running.add(prepare(turn, turns.size(), clusters, open));
      }
      List<Benchmark.End> ends = InTurn.run(running.stream().map(Running::benchmark).toList());
      return finish(running, ends);
    } finally {
      close(open);
    }
  }

  private Running prepare(Turn turn, int all, Clusters clusters, Deque<AutoCloseable> open)
      throws ClusterException, IOException, InterruptedException {
    Plan plan = turn.plan();
    String suffix = turn.variant().suffix();
    ResultStore store =
        ResultStore.create(folder, surroundings.time().now(), plan.source().name() + "-" + suffix);
    open.push(store);
    ClusterProvider provider = clusters.provider(plan, store, turn.variant().etcd());
    open.push(provider);
    ProgressLine line =
        new ProgressLine(err, surroundings.screen(), surroundings.time(), plan, suffix, all);
    RunListener listener = RunListener.both(line, new Keeper(store, err, surroundings.time()));
    return new Running(
        store,
        line,
        new Benchmark(plan, store.id(), provider, Version.text(), surroundings.time(), listener));
  }

  /** The last first: they may use what the first has. */
  private void close(Deque<AutoCloseable> open) {
    while (!open.isEmpty()) {
      try {
        open.pop().close();
      } catch (Exception e) {
        err.println("# WARNING: " + e.getMessage());
      }
    }
  }

  private int finish(List<Running> running, List<Benchmark.End> ends) throws IOException {
    running.forEach(of -> of.line().erase());
    int code = ExitCode.OK;
    List<BenchResult> results = new ArrayList<>();
    List<Path> directories = new ArrayList<>();
    for (int i = 0; i < ends.size(); i++) {
      BenchResult result = ends.get(i).result();
      ResultStore store = running.get(i).store();
      ends.get(i).failed().ifPresent(err::println);
      int own = RunCommand.code(result);
      code = code == ExitCode.OK ? own : code;
      if (!result.scenarios().isEmpty()) {
        boolean written = KeptFormats.finish(result, store, err);
        code = written || code != ExitCode.OK ? code : ExitCode.FAILED;
        LatestLink.pointTo(store.directory());
        results.add(result);
        directories.add(store.directory());
      }
    }
    List<Gate> gates = code == ExitCode.OK ? gates(results) : List.of();
    List<String> lacking =
        gates.stream()
            .flatMap(
                gate -> Stream.concat(gate.invalid().stream(), gate.invalidBaseline().stream()))
            .distinct()
            .toList();
    if (!lacking.isEmpty()) {
      err.println("cannot be compared:");
      lacking.forEach(reason -> err.println("  " + reason));
      code = ExitCode.INVALID;
    }
    List<GateReport> decisions =
        lacking.isEmpty() ? gates.stream().map(Gate::judge).toList() : List.of();
    print(results, directories, decisions);
    return code == ExitCode.OK ? code(decisions) : code;
  }

  private static List<Gate> gates(List<BenchResult> results) {
    GateRules rules =
        new GateRules(
            GateRules.DEFAULT_METRICS,
            Tolerances.parse(List.of()),
            GateRules.DEFAULT_MAX_ERROR_RATE);
    return results.stream()
        .skip(1)
        .map(result -> new Gate(results.get(0), result, rules, List.of()))
        .toList();
  }

  private static int code(List<GateReport> decisions) {
    int code = ExitCode.OK;
    for (GateReport decision : decisions) {
      code = GateCommand.worse(code, GateCommand.code(decision, false));
    }
    return code;
  }

  private void print(List<BenchResult> results, List<Path> directories, List<GateReport> decisions)
      throws IOException {
    if (json) {
      TurnsJson.write(results, directories.stream().map(Path::toString).toList(), decisions, out);
      return;
    }
    for (GateReport decision : decisions) {
      GateText.writeSummary(decision, out);
      out.println();
    }
    directories.forEach(directory -> out.println("Result:  " + directory));
    if (directories.size() > 1) {
      out.println(
          "Details: "
              + surroundings.screen().program()
              + " compare --ignore-fingerprint "
              + directories.get(0)
              + " "
              + directories.get(1));
    }
    out.flush();
  }
}
