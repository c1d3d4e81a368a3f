package org.etcdbench.jmh.sizes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.binary.EtcdNotFoundException;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.jmh.Harness;
import org.etcdbench.jmh.Members;

/** Repeats the tests behind the headline of {@code quick}, each time on new members. */
public final class SizesBenchmark {

  private static final String SAME = "same";
  private static final String PLACEMENTS = "placements";

  private SizesBenchmark() {}

  /**
   * Arguments: a results directory, the number of results, {@code same} or {@code placements}, and
   * overrides.
   */
  public static void main(String[] args) throws Exception {
    if (args.length < 2 || !args[1].matches("[1-9]\\d{0,3}")) {
      System.err.println("usage: sizes DIR STARTS [same | placements] [key=value ...]");
      System.exit(2);
    }
    Path folder = Files.createDirectories(Path.of(args[0]));
    List<String> options = List.of(args).subList(2, args.length);
    Plan plan =
        plan(
            options.stream()
                .filter(option -> !List.of(SAME, PLACEMENTS).contains(option))
                .toList());
    for (int done = results(folder).size(); done < Integer.parseInt(args[1]); done++) {
      measure(plan, variation(options, done), folder);
    }
    if (options.contains(PLACEMENTS)) {
      new EstimateErrors(results(folder)).write();
    } else {
      new SizesTable(results(folder)).write();
    }
    System.exit(0);
  }

  private static UnaryOperator<ClusterProvider> variation(List<String> options, int start) {
    if (options.contains(PLACEMENTS) && start % 2 == 1) {
      return clusters -> new LeadersApart(clusters, false);
    }
    return options.contains(SAME) ? EqualSizes::new : UnaryOperator.identity();
  }

  private static Plan plan(List<String> overrides) throws ProfileException {
    Plan quick =
        Profiles.parse(
            "quick.yaml",
            BuiltInProfiles.text("quick").orElseThrow(),
            overrides.stream().map(ProfileOverride::parse).toList(),
            MemberNames.ours());
    return quick.with(quick.scenarios().stream().filter(Scenario::saturates).toList());
  }

  private static void measure(Plan plan, UnaryOperator<ClusterProvider> variation, Path folder)
      throws ClusterException, EtcdNotFoundException, IOException, InterruptedException {
    ClusterProvider local = Members.prepare(plan, Path.of(System.getProperty("java.io.tmpdir")));
    try (ClusterProvider clusters = variation.apply(local);
        ResultStore store = ResultStore.create(folder, Time.SYSTEM.now(), plan.source().name())) {
      Benchmark.End end = Harness.run(plan, store.id(), clusters, new RunListener() {});
      if (end.failed().isPresent()) {
        throw new ClusterException(end.failed().get());
      }
      store.finish(end.result());
    }
  }

  private static List<BenchResult> results(Path folder) throws IOException {
    List<BenchResult> results = new ArrayList<>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path directory : all.filter(path -> !LatestLink.is(path)).sorted().toList()) {
        if (Files.exists(directory.resolve(ResultStore.RUN_JSON))) {
          results.add(ResultStore.load(directory));
        }
      }
    }
    return results;
  }
}
