package org.etcdbench.cli;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.api.Bench;
import org.etcdbench.api.BenchException;
import org.etcdbench.api.CapacitySearch;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.ResultFiles;

/** A way to start an experiment: from the command line or from the library. */
record EntryPoint(Caller caller, Kind kind) {

  enum Caller {
    CLI,
    LIBRARY
  }

  /** One for each kind of {@link Experiment}; {@link EntryPointsTest} checks that. */
  enum Kind {
    RUN(Experiment.Run.class, true),
    CAPACITY(Experiment.Capacity.class, true),
    OBSERVE(Experiment.Observe.class, true),
    DISTURB(Experiment.Disturb.class, false),
    COMPARE(Experiment.Compare.class, false);

    final Class<? extends Experiment> experiment;
    final boolean acceptsExistingCluster;

    Kind(Class<? extends Experiment> experiment, boolean acceptsExistingCluster) {
      this.experiment = experiment;
      this.acceptsExistingCluster = acceptsExistingCluster;
    }
  }

  /**
   * An experiment to run on an existing cluster.
   *
   * @param profile a file whose one test has this rate and length
   * @param quotaBytes the quota that the user states
   */
  record Request(
      Path profile,
      List<URI> urls,
      int perSec,
      Duration length,
      String capacityTarget,
      boolean allowGrowth,
      OptionalLong quotaBytes,
      Path results) {}

  /**
   * The outcome of an experiment.
   *
   * @param succeeded whether a valid result was reported
   * @param text all output, plus the findings of the saved result
   */
  record Outcome(boolean succeeded, String text, Optional<BenchResult> saved) {

    List<Finding.Code> codes() {
      return findings(saved).stream().map(Finding::code).toList();
    }
  }

  static List<EntryPoint> all() {
    return Stream.of(Caller.values())
        .flatMap(caller -> Stream.of(Kind.values()).map(kind -> new EntryPoint(caller, kind)))
        .toList();
  }

  Outcome call(Request request) {
    boolean succeeded;
    String text;
    if (caller == Caller.CLI) {
      CliRun run = CliRun.run(arguments(request).toArray(String[]::new));
      succeeded = run.code() == ExitCode.OK;
      text = run.out() + run.err();
    } else {
      try {
        Result result = callLibrary(request);
        succeeded = result.valid();
        text = result.toString();
      } catch (BenchException | IllegalArgumentException e) {
        succeeded = false;
        text = e.getMessage();
      }
    }
    Path latest = request.results().resolve("latest");
    Optional<BenchResult> saved = Optional.of(latest).filter(Files::exists).map(ResultFiles::load);
    return new Outcome(succeeded, text + findings(saved), saved);
  }

  private static List<Finding> findings(Optional<BenchResult> result) {
    return result.stream()
        .flatMap(one -> one.scenarios().stream())
        .flatMap(row -> row.verdict().findings().stream())
        .toList();
  }

  private List<String> arguments(Request request) {
    List<String> words =
        new ArrayList<>(
            switch (kind) {
              case RUN -> List.of("run");
              case CAPACITY ->
                  List.of(
                      "capacity",
                      "--quick",
                      "--slo",
                      request.capacityTarget(),
                      "--at-least",
                      "" + request.perSec());
              case OBSERVE ->
                  List.of("disturb", "--observe", "--time", Durations.format(request.length()));
              case DISTURB -> List.of("disturb", "--event", "kill-leader@1s");
              case COMPARE -> List.of("run", "-p", "etcd.version=3.4,3.5");
            });
    String urls = request.urls().stream().map(URI::toString).collect(Collectors.joining(","));
    words.addAll(
        List.of(
            request.profile().toString(),
            "--endpoints",
            urls,
            "--yes",
            "--out",
            request.results().toString()));
    if (request.allowGrowth()) {
      words.add("--allow-growth");
    }
    request.quotaBytes().ifPresent(bytes -> words.addAll(List.of("--quota", bytes + "B")));
    return words;
  }

  private Result callLibrary(Request request) {
    Bench bench =
        EtcdBench.existing(request.urls().stream().map(URI::toString).toArray(String[]::new))
            .profile(request.profile())
            .saturate()
            .saveTo(request.results());
    bench = request.allowGrowth() ? bench.allowGrowth() : bench;
    bench =
        request.quotaBytes().isPresent() ? bench.quota(request.quotaBytes().getAsLong()) : bench;
    return switch (kind) {
      case RUN -> bench.run();
      case CAPACITY ->
          bench.capacity(
              CapacitySearch.meeting(request.capacityTarget()).quick().atLeast(request.perSec()));
      case OBSERVE -> bench.observe(request.length());
      case DISTURB -> bench.disturb("kill-leader@1s");
      case COMPARE -> bench.compareVersions("3.4", "3.5").get(0);
    };
  }
}
