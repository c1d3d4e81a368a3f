package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.data.Percentage;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a profile, captures its traffic, and runs the captured profile. */
class CaptureRunIT {

  private static final String KNOWN =
      """
      runs: 1
      generator-warmup: 0s
      warmup: { time: 1s }
      measurement: { iterations: 1, time: 90s }
      scenarios:
        - conns: 2
          mix:
            - { keys: leases, operation: txn, rate: 60, key-size: 16, key-space: 100, value-size: 870 }
            - { keys: users, operation: put, rate: 30, key-size: 12, key-space: 50, value-size: 100 }
            - { keys: leases, operation: range, rate: 45 }
            - { keys: pods, operation: put, rate: 15, key-size: 10, key-space: 40, value-size: 3000 }
            - { keys: pods, operation: delete, rate: 15 }
      """;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @Test
  void givesTheMixBackAndRunsIt() throws Exception {
    try (LocalMember member = LocalMember.start(directory.resolve("work"))) {
      Path captured = captureTheKnownMix(member);

      assertThat(captured)
          .content()
          .contains("key-size: 16, key-space: 100, value-size: 870 }")
          .contains("key-size: 12, key-space: 50, value-size: 100 }")
          .contains("keys: leases, operation: txn", "keys: users, operation: put")
          .contains(
              "keys: pods, operation: put", "keys: pods, operation: delete", "operation: range");
      assertThat(CliRun.run("run", captured.toString(), "--dry-run").endsWith(ExitCode.OK).out())
          .startsWith("captured: 1 test x 5 runs");
      runsAgain(captured, member.url());
    }
  }

  /**
   * The load runs before and after the capture, so a stall at either end shifts the rates. {@code
   * CaptureIT} checks them with a load that lies within the capture.
   */
  @Test
  @TimingTest
  void givesTheRatesOfTheMixBack() throws Exception {
    try (LocalMember member = LocalMember.start(directory.resolve("work"))) {
      requireKnownRates(Files.readString(captureTheKnownMix(member)));
    }
  }

  private Path captureTheKnownMix(LocalMember member) throws Exception {
    Path known = Files.writeString(directory.resolve("known.yaml"), KNOWN);
    Path captured = directory.resolve("captured.yaml");
    String[] load = {
      "run",
      known.toString(),
      "--endpoints",
      member.url(),
      "--yes",
      "--stop-if",
      "never",
      "--out",
      directory.resolve("known").toString()
    };
    try (Child running = Child.start(directory, load)) {
      // these keys are not prefilled, so they show that the load has started
      Await.until("the load", () -> keysOf(member, "/users/") == 50);

      CliRun capture =
          CliRun.run(
                  "capture",
                  "--endpoints",
                  member.url(),
                  "--time",
                  "6s",
                  "--out",
                  captured.toString(),
                  "--json")
              .endsWith(ExitCode.OK);
      new JsonContract("capture", "Other commands as JSON").requireMetBy(capture.out());

      assertThat(OutputKind.CAPTURED_PROFILE.refusal(captured)).isEmpty();

      running.signal("TERM");
      assertThat(running.exitWithin(Await.LIMIT)).as(running.err()).isEqualTo(ExitCode.INTERRUPTED);
    }
    return captured;
  }

  private static int keysOf(LocalMember member, String part) {
    try {
      return (int) member.keys().stream().filter(key -> key.contains(part)).count();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void requireKnownRates(String profile) {
    double puts = rate(profile, "keys: users, operation: put");
    assertThat(rate(profile, "keys: leases, operation: txn") / puts)
        .isCloseTo(2, Percentage.withPercentage(5));
    assertThat(puts / rate(profile, "keys: pods, operation: put"))
        .isCloseTo(2, Percentage.withPercentage(5));
    assertThat(puts / rate(profile, "keys: pods, operation: delete"))
        .isCloseTo(2, Percentage.withPercentage(5));
    double reads =
        rate(profile, "keys: leases, operation: range")
            + rate(profile, "keys: users, operation: range")
            + rate(profile, "keys: pods, operation: range");
    assertThat(reads / puts).isCloseTo(1.5, Percentage.withPercentage(5));
  }

  private static double rate(String profile, String call) {
    Matcher matcher = Pattern.compile(call + ", rate: ([\\d.]+)").matcher(profile);
    assertThat(matcher.find()).as("%s in %s", call, profile).isTrue();
    return Double.parseDouble(matcher.group(1));
  }

  private void runsAgain(Path captured, String url) throws Exception {
    Path results = directory.resolve("again");
    CliRun.run(
            "run",
            captured.toString(),
            "--endpoints",
            url,
            "--yes",
            "--stop-if",
            "never",
            "--runs",
            "1",
            "-p",
            "generator-warmup=0s",
            "-p",
            "warmup.time=500ms",
            "-p",
            "measurement.iterations=1",
            "-p",
            "measurement.time=1s",
            "--out",
            results.toString())
        .measures(results);

    List<String> rows = Files.readAllLines(Repo.list(results).get(0).resolve("results.csv"));
    assertThat(rows).anyMatch(row -> row.contains("txn")).anyMatch(row -> row.contains("put"));
  }
}
