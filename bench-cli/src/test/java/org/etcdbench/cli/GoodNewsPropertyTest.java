package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.Diagnoses.line;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another cluster, however alike, makes neither the words, the JSON nor the exit code milder. */
@QuickSystemTest
class GoodNewsPropertyTest {
  private static final int CASES = Integer.getInteger("cases", 20);

  /** The answers from the mildest to the worst, and their codes with {@code --fail-on}. */
  private static final List<String> LEVELS =
      List.of("no-problem", "incomplete", "warning", "critical");

  private static final List<Integer> CODES = List.of(0, 11, 14, 15);

  private final Random random = new Random(Long.getLong("seed", 13));

  @TempDir private Path directory;

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static String run(String prompt, String command, String output) {
    return prompt + " " + command + "\n" + output;
  }

  private String status(HealthyOutputs cluster) {
    return random.nextBoolean() ? cluster.status() : cluster.statusJson();
  }

  private String trouble(HealthyOutputs cluster, String prompt) {
    String full =
        status(cluster)
            .replace(", \n", ", alarm:NOSPACE\n")
            .replace("\"dbSize\"", "\"errors\":[\"alarm:NOSPACE\"],\"dbSize\"");
    String status = "endpoint status --cluster";
    String known = run(prompt, status, status(cluster));
    String start = line(0, "info", "skipped", "'local-member-id':'" + cluster.id(1) + "'");
    return any(
        List.of(
            run(prompt, status, full),
            run(prompt, "endpoint status", full),
            run(prompt, status, cluster.status().replace("20 MB", "2.0 GB")),
            known + run(prompt, "alarm list", "alarm:CORRUPT\n"),
            known + run(prompt, "endpoint health", cluster.url(1) + " is unhealthy: EOF\n"),
            known + run(prompt, "put a 1", "Error: etcdserver: request timed out\n"),
            known + run(prompt, "put a 1", "Error: etcdserver: mvcc: database space exceeded\n"),
            known + start + "panic: invalid database\n",
            known + start + line(1, "warn", "alarm raised", "'alarm':'NOSPACE'")));
  }

  /**
   * Successful commands in any order.
   *
   * @param listFirst whether nothing else tells the commands before it from the first cluster's
   */
  private String healthy(HealthyOutputs cluster, String prompt, boolean listFirst) {
    List<String> commands =
        new ArrayList<>(
            List.of(
                run(prompt, "endpoint status --cluster", status(cluster)),
                run(prompt, "endpoint health --cluster", cluster.health()),
                run(prompt, "alarm list", ""),
                run(prompt, "put probe 1", "OK\n")));
    Collections.shuffle(commands, random);
    commands.subList(0, random.nextInt(commands.size())).clear();
    if (listFirst || random.nextBoolean()) {
      String list = random.nextBoolean() ? cluster.list() : cluster.listJson();
      commands.add(
          listFirst ? 0 : random.nextInt(commands.size()), run(prompt, "member list", list));
    }
    return String.join("", commands);
  }

  private static String withDefaultIds(HealthyOutputs cluster, String text) {
    return text.replace(cluster.id(1), "8e9e05c52164694d")
        .replace(cluster.clusterId(), "cdf818194e3a8c32");
  }

  /** Checks that all forms of the answer agree, and returns its level. */
  private int level(String text) throws IOException {
    String file = Files.writeString(directory.resolve("session.txt"), text).toString();
    JsonNode json = DiagnoseCommandTest.json(file);
    String status = json.path("status").asText();
    int level = LEVELS.indexOf(status);
    int failOn = 1 + random.nextInt(LEVELS.size() - 1);
    CliRun run = CliRun.runBare("diagnose", file, "--fail-on", LEVELS.get(failOn));

    assertThat(run.out()).as(text).startsWith(status.toUpperCase(Locale.ROOT).replace('-', ' '));
    assertThat(run.code()).as(text).isEqualTo(level < failOn ? 0 : CODES.get(level));
    assertThat(json.at("/problems/0/severity").asText()).as(text).isEqualTo(status);
    return level;
  }

  @Test
  void failingAddressesStayCriticalBesideAllMembersOfAnotherCluster() throws IOException {
    HealthyOutputs down = new HealthyOutputs("db", 9, 1, 2, 9000);
    HealthyOutputs other = new HealthyOutputs("db", 20);
    String bad =
        down.command("endpoint health")
            + down.health().replaceAll("is healthy.*", "is unhealthy: EOF");

    assertThat(
            List.of(
                level(bad),
                level(bad + other.transcript()),
                level(bad + other.command("endpoint status --cluster") + other.status())))
        .containsOnly(LEVELS.indexOf("critical"));
  }

  @Test
  void aHealthyOutputOfAnotherClusterNeverLowersTheAnswer() throws IOException {
    for (int i = 0; i < CASES; i++) {
      int size = any(List.of(1, 3, 5));
      boolean sameAddresses = random.nextBoolean();
      boolean defaultIds = random.nextInt(3) == 0;
      // without IDs and addresses of their own, only their namespaces tell two clusters apart
      boolean pods = (sameAddresses && (defaultIds || size == 1)) || random.nextBoolean();
      HealthyOutputs first = new HealthyOutputs("db", 9, 1, size, 9000);
      HealthyOutputs other =
          new HealthyOutputs("db", 20, 1, any(List.of(size, 3)), 1L << random.nextInt(30));
      List<String> prompts =
          Stream.of(first, other)
              .map(
                  one ->
                      pods
                          ? "$ kubectl -n team-" + one.number() + " exec db-1 -- etcdctl"
                          : "$ etcdctl --endpoints " + one.url(1))
              .toList();
      String bad = trouble(first, prompts.get(0));
      String good = healthy(other, prompts.get(1), sameAddresses && !pods);
      if (defaultIds) {
        bad = withDefaultIds(first, bad);
        good = withDefaultIds(other, good);
      }
      if (sameAddresses) {
        good = good.replace("198.51.20.", "198.51.9.");
      }

      assertThat(level(bad + good)).as(bad + good).isGreaterThanOrEqualTo(level(bad));
    }
  }
}
