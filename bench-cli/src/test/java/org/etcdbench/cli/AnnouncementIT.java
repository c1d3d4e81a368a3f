package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The announced number of writes bounds the growth of the raft index. */
@SystemTest
class AnnouncementIT {

  private static final Pattern WRITES = Pattern.compile("# Writes: at most ([\\d,]+) ");

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  /**
   * Excludes profiles that set etcd flags or a database size, which cannot run on an existing
   * cluster.
   */
  static Stream<String> profiles() {
    return BuiltInProfiles.names().stream()
        .filter(
            name ->
                Stream.of("\netcd:", "\ndb-size:")
                    .noneMatch(BuiltInProfiles.text(name).orElseThrow()::contains));
  }

  @ParameterizedTest
  @MethodSource("profiles")
  void isAnUpperBoundFor(String profile) throws Exception {
    boolean observed =
        profile.equals("observe")
            || BuiltInProfiles.text(profile).orElseThrow().contains("\nevents:");
    String command =
        (observed
                ? "disturb --observe --time 2s"
                : "run --runs 1 -p measurement.iterations=1 -p measurement.time=1s -p warmup.iterations=0")
            + switch (profile) {
              case "kubernetes" -> " -p nodes=10";
              case "locks", "regression" -> "";
              default -> " -p key-space=100";
            }
            + " -p sync-delay=0ms -p leader=any"
            + " -p peer-delay=0ms -p peer-jitter=0ms -p member-cpus=shared -p generator-warmup=0s --stop-if never";
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(profile.equals("zones") ? 3 : 1, "theirs")) {
      long before = cluster.control().statuses().get(0).raftIndex();
      Stream<String> where =
          Stream.of(
              profile,
              "--endpoints",
              cluster.endpoints().stream()
                  .map(member -> member.uri().toString())
                  .collect(Collectors.joining(",")),
              "--out",
              directory.resolve("results").toString());

      CliRun run =
          CliRun.run(Stream.concat(Stream.of(command.split(" ")), where).toArray(String[]::new));

      assertThat(directory.resolve("results/latest")).as(run.err()).exists();
      assertThat(ResultFiles.load(directory.resolve("results/latest")).status())
          .as(run.err())
          .isEqualTo(BenchResult.Status.COMPLETE);
      long announced =
          Long.parseLong(
              WRITES
                  .matcher(run.err())
                  .results()
                  .findFirst()
                  .orElseThrow()
                  .group(1)
                  .replace(",", ""));
      assertThat(cluster.control().statuses().get(0).raftIndex() - before)
          .isBetween(50L, announced);
    }
  }
}
