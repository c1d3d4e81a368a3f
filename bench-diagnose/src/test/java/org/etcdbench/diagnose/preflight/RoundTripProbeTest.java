package org.etcdbench.diagnose.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.workload.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundTripProbeTest {
  @ParameterizedTest
  @CsvSource({
    "1000, 1000, true",
    "1000, 900, true",
    "900, 1000, true",
    "1000, 899, false",
    "899, 1000, false",
    "0, 0, true"
  })
  void takesMediansForSteadyThatAreWithinATenth(long p50Ns, long nextNs, boolean expected) {
    assertThat(RoundTripProbe.steady(p50Ns, nextNs)).isEqualTo(expected);
  }

  @Test
  void measuresAVerySlowMemberInSecondsAndWarnsOfIt() throws Exception {
    ManualTime time = new ManualTime();
    Endpoint member = new Endpoint("m1", URI.create("http://127.0.0.1:1"));
    long startedNs = time.nanoTime();

    RoundTripProbe.Measured measured =
        new RoundTripProbe(new SlowMember(time, member), time).measure(member);

    assertThat(Duration.ofNanos(time.nanoTime() - startedNs)).isEqualTo(Duration.ofSeconds(9));
    assertThat(measured.roundTrip().p50Ns()).isEqualTo(3_000_000_000L);
    assertThat(MemberChecks.roundTrip(member, measured).verdict()).isEqualTo(Check.Verdict.WARN);
  }

  /** Takes three seconds for each request. */
  private record SlowMember(ManualTime time, Endpoint endpoint) implements Driver, Connection {
    @Override
    public Connection connect(Endpoint member) {
      return this;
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
      time.advance(Duration.ofSeconds(3));
      completion.succeeded();
    }

    @Override
    public void close() {
      // Nothing to release.
    }
  }
}
