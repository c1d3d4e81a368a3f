package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code capacity} with two workers, of which only the second may be slow. */
@SystemTest
class CapacityWorkersIT {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final String PROFILE =
      "{ generator-warmup: 0s, stop-if: never, target: all, scenarios: [{ operation: put, load: 2/2 }] }";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @Test
  void aCapacityIsJudgedByTheRequestsOfAll() throws Exception {

    CapacityResult delayed = withTheSecondWorkerDelayedBy(Duration.ofMillis(2100));

    assertThat(delayed.askedVerdict()).isNotEqualTo(TrialVerdict.HOLDS);
    // the second worker sends every other request
    assertThat(delayed.trials())
        .isNotEmpty()
        .allSatisfy(trial -> assertThat(trial.latePct()).isBetween(30.0, 70.0));
  }

  @Test
  @TimingTest
  void aCapacityHoldsIfNoWorkerIsSlow() throws Exception {
    assertThat(withTheSecondWorkerDelayedBy(Duration.ZERO).askedVerdict())
        .isEqualTo(TrialVerdict.HOLDS);
  }

  /** Workers must name the same endpoints, so the second resolves the host name to a slow link. */
  private CapacityResult withTheSecondWorkerDelayedBy(Duration delay) throws Exception {
    Path own = Files.createDirectory(directory.resolve("delay-" + delay.toMillis()));
    try (LocalMember member = LocalMember.start(own.resolve("work"))) {
      URI url = URI.create(member.url());
      try (SlowLink link = SlowLink.to(url, new InetSocketAddress("127.0.0.2", url.getPort()));
          Child first = worker(1, url, own);
          Child second = worker(2, url, own)) {
        link.delayResponses(delay);
        assertThat(second.exitWithin(LIMIT)).as(first.err() + second.err()).isZero();
        first.exitWithin(LIMIT);
      }
    }
    return ResultStore.load(Repo.list(own.resolve("results")).get(0)).searches().get(0);
  }

  private static Child worker(int number, URI member, Path parent) throws Exception {
    Path own = Files.createDirectory(parent.resolve("worker-" + number));
    Path hosts = Files.writeString(own.resolve("hosts"), "127.0.0." + number + " localhost\n");
    return Child.start(
        own,
        Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts),
        "capacity",
        Files.writeString(own.resolve("put.yaml"), PROFILE).toString(),
        "--quick",
        "--at-least=16",
        "--max-rate=16",
        "--slo=p90<2s",
        "--endpoints=http://localhost:" + member.getPort(),
        "--rendezvous=" + member,
        "--out=" + parent.resolve("results"),
        "--worker=" + number + "/2");
  }
}
