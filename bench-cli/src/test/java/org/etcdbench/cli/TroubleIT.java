package org.etcdbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.time.Time;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Tests how faults on real members are reported. */
@SystemTest
class TroubleIT {
  /** A light load that is still enough to reveal faults. */
  private static final String SOME = "conns: 3, rate: 300";

  /** Midway between detecting an unresponsive member (2.5 s) and declaring it lost (6.5 s). */
  private static final Duration PAUSE = Duration.ofMillis(4500);

  private static final String SMALL_QUOTA = "--quota-backend-bytes=" + (24 << 20);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private final ExecutorService beside = Executors.newCachedThreadPool();
  private Path work;

  @BeforeEach
  void nameTheWorkDirectory() {
    work = directory.resolve("work").toAbsolutePath();
  }

  @AfterEach
  void stopBackgroundTasks() {
    beside.shutdownNow();
  }

  @Test
  void namesADatabaseThatBecameFull() throws Exception {
    Path profile = profile(1, SMALL_QUOTA, "requests: 20000", 20_000, "load: 3/6");

    Output said = run(() -> null, args(profile, "3.5"));

    assertThat(said.code()).isEqualTo(ExitCode.INVALID);
    assertThat(BusyMachine.otherMainCauseOf(row())).isEqualTo(Cause.Kind.NO_SPACE);
    assertThat(said.words())
        .contains("the database ran out of space: ")
        .containsPattern("NO_SPACE: .*NOSPACE on member")
        .contains("mvcc: database space exceeded");
  }

  @ParameterizedTest
  @EachEtcdVersion
  void namesALeaderThatWasPausedWithWhatMembersLogged(String version) throws Exception {
    Path profile = profile(3, "", "time: 12s", 256, "load: 3/6");

    Output said = run(this::pauseTheLeader, args(profile, version));

    assertThat(said.code()).isEqualTo(ExitCode.INVALID);
    assertThat(BusyMachine.otherMainCauseOf(row())).isEqualTo(Cause.Kind.MEMBER);
    assertThat(row().cause().also()).contains(Cause.Kind.LEADER_CHANGE);
    assertThat(said.words())
        .containsPattern("MEMBER_SILENT: member m\\d did not respond from \\S+Z to \\S+Z")
        .contains("LEADER_CHANGED: ")
        .contains("Member logs during measurement")
        .containsPattern(": m1(, m\\d)*: the leader was lost or changed \\((once|\\d+ times)\\)");
    // requests waited for a new leader or etcd's 7 s timeout; 3.4 does not log them
    if (version.equals("3.5")) {
      assertThat(said.words())
          .containsPattern(
              "m\\d: a request took too long.* \\((once|\\d+ times)\\), (max )?duration \\d+\\.\\d+ s")
          .containsPattern("NOTE SLOW_APPLY: m\\d logged in run 1 that a request took too long");
    }
  }

  private ScenarioResult row() throws Exception {
    return ResultFiles.load(directory.resolve("results/latest")).scenarios().get(0);
  }

  private Void pauseTheLeader() throws Exception {
    ProcessHandle leader =
        IntStream.rangeClosed(1, 3)
            .mapToObj(i -> EtcdProcesses.member(work, "m" + i))
            .filter(TroubleIT::leads)
            .findFirst()
            .orElseThrow();
    EtcdProcesses.pause(leader);
    CompletableFuture.runAsync(
            () -> EtcdProcesses.resume(leader),
            CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS))
        .get();
    return null;
  }

  private static boolean leads(ProcessHandle member) {
    try (RawEtcd raw = new RawEtcd(endpoint(member))) {
      return raw.leads();
    }
  }

  @ParameterizedTest
  @EachEtcdVersion
  void namesLargeRangesThatOthersAskedForMeanwhile(String version) throws Exception {
    // lower the threshold: these ranges exceed the default 100 ms only on slow machines
    Path profile = profile(1, "--experimental-warning-apply-duration=10ms", "time: 7s", 256, SOME);

    Output said = run(this::writeLargeRange, this::readLargeRanges, args(profile, version));

    assertThat(said.words())
        .contains("Member logs during measurement")
        .containsPattern(
            "m1: a request took too long to apply \\(\\d+ times\\), max duration [\\d.]+ m?s \\(expected:"
                + " 10 ms\\):\\s+read-only\\s+range key:\"/big/\" range_end:\"/big0\": 2900"
                + " keys,\\s+12\\.\\d MiB")
        .containsPattern("NOTE SLOW_APPLY: m1 logged in run 1 that a request took too long");
  }

  private void writeLargeRange() {
    Endpoint endpoint = endpoint(EtcdProcesses.member(work, "m1"));
    try (RawEtcd raw = new RawEtcd(endpoint)) {
      String value = "v".repeat(4_500);
      for (int from = 0; from < 2_900; from += 100) {
        raw.putAll(
            IntStream.range(from, from + 100).mapToObj("/big/%06d"::formatted).toList(), value);
      }
    }
  }

  private Void readLargeRanges() throws Exception {
    try (RawEtcd raw = new RawEtcd(endpoint(EtcdProcesses.member(work, "m1")))) {
      inParallel(4, thread -> readWhileThereAreMembers(raw));
    }
    return null;
  }

  /** On a busy machine, the run may stop the members before the response is complete. */
  private static void readWhileThereAreMembers(RawEtcd raw) {
    try {
      assertThat(raw.under("/big/")).hasSize(2_900);
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  private interface Part {
    void run(int thread);
  }

  private void inParallel(int threads, Part part) throws Exception {
    List<Future<?>> parts = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int thread = i;
      parts.add(beside.submit(() -> part.run(thread)));
    }
    for (Future<?> each : parts) {
      each.get();
    }
  }

  private static Endpoint endpoint(ProcessHandle member) {
    String option = "--listen-client-urls=";
    return List.of(member.info().arguments().orElseThrow()).stream()
        .filter(argument -> argument.startsWith(option))
        .map(argument -> new Endpoint("it", URI.create(argument.substring(option.length()))))
        .findFirst()
        .orElseThrow();
  }

  private Path profile(int members, String etcdArg, String length, int valueBytes, String load)
      throws IOException {
    return Files.writeString(
        directory.resolve("trouble.yaml"),
        """
        members: %d
        runs: 1
        generator-warmup: 300ms
        warmup: { iterations: 1, requests: 20 }
        measurement: { iterations: 1, %s }
        key-space: 2000
        value-size: %d
        etcd: { args: [%s] }
        max-error-pct: 100
        scenarios:
          - { operation: put, target: all, %s }
        """
            .formatted(
                members, length, valueBytes, etcdArg.isEmpty() ? "" : '"' + etcdArg + '"', load),
        UTF_8);
  }

  private List<String> args(Path profile, String version, String... more) throws Exception {
    List<String> args =
        new ArrayList<>(
            List.of(
                "run",
                "--full",
                profile.toString(),
                "--out",
                directory.resolve("results").toString(),
                "--work-dir",
                work.toString(),
                "--etcd",
                EtcdForTests.version(version).path().toString()));
    args.addAll(List.of(more));
    return args;
  }

  private record Output(int code, String out, String err) {
    /** The output without line wrapping or alignment. */
    String words() {
      return out.replaceAll("\\s+", " ");
    }
  }

  /** Runs the command, and starts {@code action} concurrently when measurement begins. */
  private Output run(Callable<Void> action, List<String> args) throws Exception {
    return run(() -> {}, action, args);
  }

  /** Also holds the run at the start of its warm-up until {@code preparation} is done. */
  private Output run(Runnable preparation, Callable<Void> action, List<String> args)
      throws Exception {
    StringWriter out = new StringWriter();
    Watcher err = new Watcher(preparation, action);
    int code =
        new Cli(
                new Surroundings(System.getenv(), Repo.root(), Time.SYSTEM),
                new PrintWriter(out),
                new PrintWriter(err))
            .run(args.toArray(String[]::new));
    Output said = new Output(code, out.toString(), err.toString());
    assertThat(err.acted).as(said.err()).isNotNull();
    err.acted.get();
    return said;
  }

  /** Captures stderr and starts the action when the measured iteration is announced. */
  private final class Watcher extends Writer {
    private final StringBuilder all = new StringBuilder();
    private final Runnable preparation;
    private final Callable<Void> action;
    private boolean prepared;
    private Future<Void> acted;

    Watcher(Runnable preparation, Callable<Void> action) {
      this.preparation = preparation;
      this.action = action;
    }

    @Override
    public void write(char[] chars, int offset, int length) {
      all.append(chars, offset, length);
      if (!prepared && all.indexOf("Warmup Iteration ") >= 0) {
        prepared = true;
        preparation.run();
      }
      if (acted == null && all.indexOf("\nIteration ") >= 0) {
        acted = beside.submit(action);
      }
    }

    @Override
    public void flush() {
      // unbuffered
    }

    @Override
    public void close() {
      // no resources to release
    }

    @Override
    public String toString() {
      return all.toString();
    }
  }
}
