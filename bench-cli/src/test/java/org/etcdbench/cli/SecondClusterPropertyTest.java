package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Good news about one cluster says nothing about another. */
@QuickSystemTest
class SecondClusterPropertyTest {
  private static final int CASES = Integer.getInteger("cases", 4);

  /** From the mildest to the worst. */
  private static final List<String> LEVELS =
      List.of("note", "no-problem", "incomplete", "warning", "critical");

  private static final List<String> DIRECTORIES =
      List.of(
          "bench-cli/src/test/resources/evidence",
          "bench-cli/src/test/resources/incidents",
          "bench-diagnose/src/test/resources/org/etcdbench/diagnose/evidence",
          "bench-core/src/test/resources/org/etcdbench/core/observe/log");

  @TempDir private Path directory;

  static List<Path> fixtures() throws IOException {
    List<Path> all = new ArrayList<>();
    for (String name : DIRECTORIES) {
      try (Stream<Path> files = Files.list(Repo.root().resolve(name))) {
        files
            .filter(file -> file.toString().matches(".*\\.(?:txt|log|metrics)"))
            .sorted()
            .forEach(all::add);
      }
    }
    Stream.of(
            "added-voter.log",
            "endpoint-status.txt",
            "failover.txt",
            "two-clusters.txt",
            "after.metrics")
        .map(Repo.root().resolve("docs/examples")::resolve)
        .forEach(all::add);
    return all;
  }

  /** A member list and other successful commands, in any order. */
  private static String healthy(Random random) {
    HealthyOutputs cluster =
        new HealthyOutputs(
            "events", 100, 1, random.nextBoolean() ? 3 : 5, 1L << random.nextInt(40));
    List<String> commands =
        new ArrayList<>(
            List.of(
                cluster.command("endpoint status --cluster")
                    + (random.nextBoolean() ? cluster.status() : cluster.statusJson()),
                cluster.command("endpoint health --cluster") + cluster.health(),
                cluster.command("endpoint hashkv --cluster") + cluster.hashes(),
                cluster.command("alarm list"),
                cluster.command("put probe 1") + "OK\n",
                cluster.command("check perf") + "PASS\n",
                "$ curl " + cluster.url(1) + "/metrics\n" + cluster.metrics(20_000_000)));
    Collections.shuffle(commands, random);
    commands.subList(0, random.nextInt(3)).clear();
    // without endpoints, the commands before the list would be those of the fixture's cluster
    boolean endpoints = random.nextBoolean();
    commands.add(
        endpoints ? random.nextInt(commands.size()) : 0,
        cluster.command("member list")
            + (random.nextBoolean() ? cluster.list() : cluster.listJson()));
    String text = String.join("", commands);
    return endpoints ? text : text.replace(" --endpoints " + cluster.url(1), "");
  }

  /** The level of the answer, and of each problem by its code. */
  private static Map<String, Integer> levels(JsonNode json) {
    Map<String, Integer> levels = new HashMap<>();
    levels.put("status", LEVELS.indexOf(json.path("status").asText()));
    json.path("problems")
        .forEach(
            one ->
                levels.put(
                    one.path("code").asText(), LEVELS.indexOf(one.path("severity").asText())));
    return levels;
  }

  @ParameterizedTest
  @MethodSource("fixtures")
  void aHealthyClusterWithOtherIdsAndAddressesNeverMakesADiagnosisMilder(Path fixture)
      throws IOException {
    Random random = new Random(fixture.getFileName().toString().hashCode());
    String text = Files.readString(fixture);
    // unrelated text beside it keeps a fixture without evidence from being refused
    String disk = "99th percentile of fsync is 300000 ns\n";
    Map<String, Integer> alone = levels(Diagnoses.json(directory, text, disk));

    for (int i = 0; i < CASES; i++) {
      String healthy = healthy(random);
      Map<String, Integer> both =
          levels(
              i % 4 == 3
                  ? Diagnoses.json(directory, text, disk, healthy)
                  : Diagnoses.json(directory, text + "\n" + healthy, disk));

      alone.forEach(
          (code, level) ->
              assertThat(both.getOrDefault(code, 0))
                  .as("%s in %s after%n%s", code, fixture.getFileName(), healthy)
                  .isGreaterThanOrEqualTo(level));
    }
  }
}
