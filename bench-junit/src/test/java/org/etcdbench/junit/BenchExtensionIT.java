package org.etcdbench.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.etcdbench.api.Bench;
import org.etcdbench.api.Members;
import org.etcdbench.api.OwnOperation;
import org.etcdbench.api.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

class BenchExtensionIT {
  private static final Set<URI> SEEN = new HashSet<>();

  /** A fixture that only the test below runs. */
  @EtcdBench(members = 1, failIfInconclusive = false)
  static class Subject {
    private static Result run(Bench bench, OwnOperation operation) {
      return bench
          .measure("mine", operation)
          .rate(100)
          .warmup(Duration.ofMillis(10))
          .time(Duration.ofSeconds(1))
          .runs(1)
          .run();
    }

    @BeforeEach
    void note(Members members) {
      SEEN.addAll(members.endpoints());
    }

    @Test
    void timed(Bench bench) {
      Result result =
          run(
              bench,
              i -> new CompletableFuture<>().completeOnTimeout(i, 20, TimeUnit.MILLISECONDS));

      assertThat(result.row("mine").details().ok().count()).isEqualTo(100);
      assertThat(result.row("mine").details().ok().minNs()).isGreaterThan(20_000_000);
      assertThat(result.toString()).contains("Calls of mine");
      assertThat(result.as("html")).contains("mine");
    }

    @Test
    void overloaded(Bench bench) {
      assertThat(
              run(
                      bench.set("max-in-flight", 1),
                      i ->
                          new CompletableFuture<>().completeOnTimeout(i, 25, TimeUnit.MILLISECONDS))
                  .row("mine")
                  .p50())
          .isZero();
    }

    @Test
    void broken(Bench bench) {
      assertThat(
              run(
                      bench,
                      i -> {
                        throw new IllegalStateException("no lock");
                      })
                  .row("mine")
                  .p50())
          .isZero();
    }
  }

  @Test
  void abortsWhatCannotTellFailsWhatIsBrokenAndEndsItsMembers() {
    Map<String, TestExecutionResult> ends =
        EngineTestKit.engine("junit-jupiter")
            .selectors(DiscoverySelectors.selectClass(Subject.class))
            .execute()
            .testEvents()
            .finished()
            .stream()
            .collect(
                Collectors.toMap(
                    event -> event.getTestDescriptor().getDisplayName(),
                    event -> event.getRequiredPayload(TestExecutionResult.class)));

    assertThat(ends.get("timed(Bench)").getThrowable()).isEmpty();
    assertThat(ends.get("overloaded(Bench)").toString()).contains("ABORTED", "are invalid");
    assertThat(ends.get("broken(Bench)").toString()).contains("FAILED", "no lock");
    assertThat(SEEN).hasSize(1);
    assertThat(ProcessHandle.current().descendants())
        .noneMatch(
            process ->
                process
                    .info()
                    .commandLine()
                    .orElse("")
                    .contains(SEEN.iterator().next().toString()));
  }
}
