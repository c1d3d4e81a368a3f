package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.RequestSamples;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract tests that do not depend on TLS, and so run only without it. */
@Tag(EachEtcdVersion.TAG)
abstract class OpenEtcdDriverContract extends EtcdDriverContract {
  @Test
  void isReadyOnlyWhenTheMemberHasServedARequest() throws Exception {
    try (RawEtcd raw = raw(endpoint());
        Driver driver = driver(TIMEOUT)) {
      raw.revision();
      long before = raw.started("Range");
      try (Connection connection = ready(driver, endpoint())) {
        assertThat(connection.ready().toCompletableFuture()).isCompleted();
        assertThat(raw.started("Range")).isEqualTo(before + 1);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void reportsAMissingKey(Consistency consistency) throws Exception {
    byte[] none = "no such key".getBytes(StandardCharsets.UTF_8);
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, endpoint())) {
      Answer answer = Answer.to(connection, RequestSamples.range(none, consistency));

      assertThat(answer.outcome()).isEqualTo(Outcome.MISSING_KEY);
      assertThat(answer.message()).isEqualTo("the key does not exist");
    }
  }

  @Test
  void sendsEachRequestOnceAndOnlyToThePinnedMember() throws Exception {
    List<RawEtcd> members = members().stream().map(this::raw).toList();
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, members().get(1))) {
      long[] before = puts(members);
      for (Answer answer : Answer.toAll(connection, Collections.nCopies(123, PUT))) {
        assertThat(answer.outcome()).isEqualTo(Outcome.OK);
      }
      long[] after = puts(members);

      assertThat(after).containsExactly(before[0], before[1] + 123, before[2]);
    } finally {
      members.forEach(RawEtcd::close);
    }
  }

  private static long[] puts(List<RawEtcd> members) throws IOException, InterruptedException {
    long[] puts = new long[members.size()];
    for (int i = 0; i < puts.length; i++) {
      puts[i] = members.get(i).started("Put");
    }
    return puts;
  }

  @Test
  void cannotConnectToAClosedPort() throws Exception {
    int port = FreePorts.next();
    Endpoint nobody = new Endpoint("m9", URI.create("http://127.0.0.1:" + port));
    try (Driver driver = driver(TIMEOUT);
        Connection connection = driver.connect(nobody)) {
      CompletableFuture<Void> ready = connection.ready().toCompletableFuture();

      assertThatThrownBy(() -> ready.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .isInstanceOf(ExecutionException.class)
          .cause()
          .isInstanceOf(ConnectFailedException.class)
          .hasMessageStartingWith("cannot connect to member m9 at http://127.0.0.1:" + port + ": ")
          .hasMessageContaining("Connection refused");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1700000,etcdserver: request is too large",
    "2097152,received message larger than max"
  })
  void reportsTheMembersErrorForAnOversizedValue(int valueSize, String words) throws Exception {
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, endpoint())) {
      Answer answer = Answer.to(connection, RequestSamples.put(KEY, new byte[valueSize]));

      assertThat(answer.outcome()).isEqualTo(Outcome.REJECTED);
      assertThat(answer.message()).contains(words);
      assertThat(Answer.to(connection, PUT).outcome()).isEqualTo(Outcome.OK);
    }
  }
}
