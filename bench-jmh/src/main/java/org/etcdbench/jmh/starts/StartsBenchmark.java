package org.etcdbench.jmh.starts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;

/** Repeats an identical invocation, and gates each result against the earlier ones. */
public final class StartsBenchmark {
  private static final Duration MAX_TIME = Duration.ofMinutes(8);

  private StartsBenchmark() {}

  /** Arguments: the launcher, a profile, a results directory, a result count and run options. */
  public static void main(String[] args) throws Exception {
    if (args.length < 4 || !args[3].matches("[1-9]\\d{0,3}")) {
      System.err.println("starts: give a directory and the number of starts, 1..9999");
      System.exit(2);
    }
    Path folder = Files.createDirectories(Path.of(args[2]));
    start(args, folder, Integer.parseInt(args[3]));
    List<BenchResult> results = results(folder);
    new StartsTable(results).write();
    System.exit(0);
  }

  private static void start(String[] args, Path folder, int wanted)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(args[0], "run", args[1]));
    command.addAll(Arrays.asList(args).subList(4, args.length));
    command.addAll(List.of("--out", folder.toString(), "--json"));
    long began = System.nanoTime();
    int there = directories(folder).size();
    while (there < wanted && System.nanoTime() - began < MAX_TIME.toNanos()) {
      int code =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("last.log").toFile())
              .start()
              .waitFor();
      int now = directories(folder).size();
      if (now == there) {
        throw new IOException("a run ended with " + code + "; see " + folder.resolve("last.log"));
      }
      there = now;
    }
  }

  private static List<Path> directories(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(path -> Files.exists(path.resolve(ResultStore.RUN_JSON)))
          .filter(path -> !LatestLink.is(path))
          .sorted()
          .toList();
    }
  }

  private static List<BenchResult> results(Path folder) throws IOException {
    List<BenchResult> results = new ArrayList<>();
    for (Path directory : directories(folder)) {
      results.add(ResultStore.load(directory));
    }
    results.sort(Comparator.comparing(BenchResult::startedAt));
    return results;
  }
}
