package org.etcdbench.core.run.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.workload.Request;
import org.junit.jupiter.api.Test;

class StreamLimitChecksTest {

  /** A connection that reports the given stream limit. */
  private record Limited(OptionalInt reachedStreamLimit) implements Connection {
    @Override
    public Endpoint endpoint() {
      return new FakeCluster(1).endpoints().get(0);
    }

    @Override
    public CompletionStage<Void> ready() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public Executor loop() {
      return Runnable::run;
    }

    @Override
    public void submit(Request request, Completion completion) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  @Test
  void namesTheLimitThatMadeRequestsWait() {
    Connection free = new Limited(OptionalInt.empty());
    Connection limited = new Limited(OptionalInt.of(250));

    assertThat(StreamLimitChecks.of(List.of(free, free))).isEmpty();
    assertThat(StreamLimitChecks.of(List.of(free, limited, limited)))
        .hasValueSatisfying(
            finding -> {
              assertThat(finding.code()).isEqualTo(Finding.Code.STREAM_LIMIT);
              assertThat(finding.invalidates()).isFalse();
              assertThat(finding.message())
                  .startsWith("a member allows at most 250 concurrent requests per connection")
                  .contains("2 of 3 connections");
            });
  }
}
