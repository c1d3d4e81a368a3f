package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.report.disturb.DisturbAnswer;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every event on members with TLS and authentication, under a load of large values. */
@SystemTest
class EveryEventIT {

  private static final String EVENTS =
      "upgrade=3.5.16@1s move-leader@+0s stall=500ms@+0s lagging-watch=500@+0s defragment@+0s compact@+0s snapshot@+0s pause-follower@+0s resume@+3s"
          + " kill-follower@+0s restart@+6s stop-follower@+0s restart@+0s cut-off-follower@+0s reconnect@+0s"
          + " add-member@+0s promote@caught-up remove-m4@+0s replace-follower@+0s"
          + " list@+0s paged-list@+0s";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private CliRun disturb(String options, String events) {
    Stream<String> where =
        Stream.of(
            "--work-dir",
            directory.resolve("work").toString(),
            "--out",
            directory.resolve("results").toString());
    return CliRun.run(
        Stream.of(
                Stream.of(("disturb failures " + options).split(" ")),
                Stream.of(events.split(" ")).map(event -> "--event=" + event),
                where)
            .flatMap(words -> words)
            .toArray(String[]::new));
  }

  @Test
  void succeedsAndTheWritesAreAudited() throws Exception {
    Components.program("strace");
    EtcdForTests.version("3.5");
    assertThat(Stream.of(EVENTS.split(" ")).map(event -> DisturbEvent.parse(event).action()))
        .contains(Action.values());

    CliRun run =
        disturb(
                "--full --etcd-version 3.5.16 --tls --auth -p etcd.args=--bcrypt-cost=4 -p generator-warmup=0s -p rate=20 -p value-size=10KiB -p key-space=100",
                EVENTS)
            .measures(directory.resolve("results"));

    DisturbResult result =
        ResultFiles.load(directory.resolve("results/latest")).disturbed().orElseThrow();
    assertThat(result.steps())
        .as(run.err())
        .hasSize(EVENTS.split(" ").length)
        .allMatch(step -> step.failed().isEmpty());
    assertThat(result.steps())
        .filteredOn(step -> step.event().startsWith("kill"))
        .flatExtracting(DisturbStep::seen)
        .anyMatch(change -> change.kind() == DisturbStep.SeenChange.Kind.STOPPED_RESPONDING);
    assertThat(run.out()).contains("Impact of each event", "etcd-bench version:");
    assertThat(result.audited().orElseThrow().acknowledged()).isPositive();
    assertThat(DisturbAnswer.of(ResultFiles.load(directory.resolve("results/latest"))).sentences())
        .anyMatch(sentence -> sentence.matches("The cluster .*: the joins? took .*"));
  }

  @Test
  void anUpgradeFromThreeFourSucceedsWithoutAuthentication() throws Exception {
    EtcdForTests.version("3.4");
    EtcdForTests.version("3.5");

    disturb("--etcd-version 3.4 -p generator-warmup=0s -p rate=20", "upgrade=3.5.16@1s")
        .measures(directory.resolve("results"));

    assertThat(
            ResultFiles.load(directory.resolve("results/latest")).disturbed().orElseThrow().steps())
        .singleElement()
        .matches(step -> step.failed().isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--etcd-version 3.5 | upgrade=3.4@1s | cannot be downgraded",
        "--etcd-version 3.4 -p etcd.args=--experimental-backend-bbolt-freelist-type=map | upgrade=3.5@1s | does not accept etcd.args",
        "--etcd-version 3.4 --auth | upgrade=3.5@1s | from 3.4 with authentication",
        "--etcd-version 3.4 | add-member@1s add-member@2s | 1 learner at a time",
        "--etcd-version 3.5 -p etcd.args=--max-learners=2 | add-member@1s add-member@2s | -max-learners",
        "--etcd-version 3.5 -p etcd.flags.max-learners=2 --dry-run | add-member@1s add-member@2s | -max-learners",
        "--etcd-version 3.4 | kill-follower@1s add-member@2s | while a voter is down"
      })
  void isRefusedBeforeAnythingStartsIfEtcdWouldRefuseIt(String options, String events, String why)
      throws Exception {
    EtcdForTests.version("3.4");
    EtcdForTests.version("3.5");

    assertThat(disturb(options, events).endsWith(ExitCode.USAGE).err()).contains(why);
    assertThat(directory).isEmptyDirectory();
  }
}
