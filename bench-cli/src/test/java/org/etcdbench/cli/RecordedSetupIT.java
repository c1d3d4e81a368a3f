package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Members;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.ssh.StandingHosts;
import org.etcdbench.core.driver.DriverFingerprint;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks that real results record what tells a baseline from something else. */
@EnabledOnOs(OS.LINUX)
class RecordedSetupIT {
  private static final String PROFILE =
      """
      members: 1
      runs: 1
      generator-warmup: 0s
      warmup: { iterations: 0 }
      measurement: { iterations: 1, requests: 20 }
      scenarios: [{ operation: put, load: 1/1 }]
      """;

  @TempDir private Path directory;
  private int runs;

  @AfterEach
  void endWhatIsLeft() {
    CliRun.runWith(environment("own"), "cluster", "down");
  }

  @Test
  @QuickSystemTest
  void localMembersDifferByTheirSettingsAndByABuildThatTheUserDidNotName() throws Exception {
    String version = "--etcd-version=" + EtcdForTests.any().version();
    wrapper("one");
    Path named = wrapper("other");

    BenchResult one = run("one", version);
    BenchResult other = run("other", version);
    BenchResult tuned = run("one", "--etcd", named.toString(), "-p", "etcd.env.GOGC=40");

    assertThat(differences(one, other)).containsExactly(SetupDifferences.BUILD);
    assertThat(differences(one, tuned)).containsExactly(SetupDifferences.SETTINGS);
    assertThat(one.environment().methodRevision()).isEqualTo(MethodRevisions.KNOWN.latest());
    assertThat(one.environment().driverFingerprint())
        .isEqualTo(DriverFingerprint.of(DriverKind.LEAN));
  }

  @Test
  @QuickSystemTest
  void existingClustersDifferByTheirMembersUnlessWeStartedBoth() throws Exception {
    BenchResult ofLibrary;
    try (Members members = EtcdBench.start(1)) {
      ofLibrary = run("own", "--endpoints", members.endpoints().get(0).toString());
    }
    String etcd = EtcdForTests.any().path().toString();
    try (Child up =
        Child.start(
            directory,
            environment("own"),
            "cluster",
            "up",
            "--members=1",
            "--etcd",
            etcd,
            "--etcd-arg=--unsafe-no-fsync")) {
      assertThat(up.exitWithin(Await.LIMIT)).as(up.err()).isEqualTo(ExitCode.OK);
    }
    String url =
        StandingHosts.clustersOfUser(environment("own"), Time.SYSTEM)
            .all()
            .get(0)
            .urls()
            .get(0)
            .toString();

    BenchResult ofClusterUp = run("own", "--endpoints", url);
    BenchResult ofAnotherUser = run("stranger", "--endpoints", url);

    assertThat(differences(ofLibrary, ofClusterUp)).containsExactly(SetupDifferences.SETTINGS);
    assertThat(differences(ofLibrary, ofAnotherUser)).containsExactly(SetupDifferences.MEMBER_IDS);
    assertThat(differences(ofClusterUp, ofAnotherUser)).isEmpty();
  }

  /** Each user has a cache, and a directory at the start of the PATH. */
  private Map<String, String> environment(String user) {
    Path home = directory.resolve(user);
    return Map.of(
        "ETCD_BENCH_CACHE",
        home.resolve("cache").toString(),
        "PATH",
        home + File.pathSeparator + System.getenv("PATH"));
  }

  private Path wrapper(String user) throws Exception {
    Path script = Files.createDirectories(directory.resolve(user)).resolve("etcd");
    Files.writeString(
        script, "#!/bin/sh\n# " + user + "\nexec '" + EtcdForTests.any().path() + "' \"$@\"\n");
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  private BenchResult run(String user, String... options) throws Exception {
    Path results = directory.resolve("results-" + runs++);
    Path profile = Files.writeString(directory.resolve("tiny.yaml"), PROFILE);
    List<String> args =
        new ArrayList<>(List.of("run", profile.toString(), "--out", results.toString()));
    args.addAll(List.of(options));
    CliRun run = CliRun.runWith(environment(user), args.toArray(String[]::new));
    assertThat(run.code()).as(run.err()).isIn(ExitCode.OK, ExitCode.INVALID);
    return ResultStore.load(results.resolve("latest"));
  }

  private static List<String> differences(BenchResult one, BenchResult other) {
    return SetupDifferences.between(one, other).stream().map(Mismatch::name).toList();
  }
}
