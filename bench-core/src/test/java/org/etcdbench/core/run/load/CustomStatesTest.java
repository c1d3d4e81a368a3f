package org.etcdbench.core.run.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.run.loopback.LoopbackCluster;
import org.junit.jupiter.api.Test;

class CustomStatesTest {
  private final CustomStates states = new CustomStates(Duration.ofMillis(1));

  private static final class Code implements CustomDriver {
    private final Callable<Object> setUp;
    private boolean closed;

    Code(Callable<Object> setUp) {
      this.setUp = setUp;
    }

    @Override
    public SetUpState setUp(Cluster cluster) throws Exception {
      return new SetUpState(setUp.call());
    }

    @Override
    public void use(SetUpState state) {}

    @Override
    public Optional<Finding> missingWait(Supplier<Optional<ReceivedRequests>> received) {
      return Optional.empty();
    }

    @Override
    public void passOnFailures() {}

    @Override
    public List<Finding> findings() {
      return List.of();
    }

    @Override
    public Connection connect(Endpoint endpoint) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private void prepare(Code code) throws Exception {
    try (LoopbackCluster cluster = LoopbackCluster.start(List.of("m1"))) {
      states.prepared(code, ResultSamples.put(1), cluster);
    }
  }

  @Test
  void aStateThatNeverClosesIsAbandoned() throws Exception {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    AutoCloseable stuck = released::join;
    prepare(new Code(() -> stuck));

    states.close();

    assertThat(released.complete(true)).isTrue();
  }

  @Test
  void aFailedAssertionInTheSetUpClosesTheDriver() {
    AssertionError failure = new AssertionError("no such table");
    Code code =
        new Code(
            () -> {
              throw failure;
            });

    assertThatThrownBy(() -> prepare(code)).isInstanceOf(ClusterException.class).hasCause(failure);
    assertThat(code.closed).isTrue();
  }
}
