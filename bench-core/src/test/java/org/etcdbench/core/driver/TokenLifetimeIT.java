package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.access.OpenSsl;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Tests requests while auth tokens age and expire. */
@SystemTest
class TokenLifetimeIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final List<DriverKind> DRIVERS = List.of(DriverKind.LEAN, DriverKind.JETCD);

  private static final Duration BETWEEN = Duration.ofMillis(20);

  /** Renewal leaves a third of this, which exceeds any pause on a busy machine. */
  private static final Duration TTL = Duration.ofSeconds(12);

  private static final Duration SERVED = TTL.plusSeconds(3);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path temp;

  private LocalClusters clusters(String version, String arg) throws Exception {
    LocalSecurity security = new LocalSecurity(false, true, temp.resolve("secrets"));
    return LocalClusters.prepare(
        EtcdForTests.secured(EtcdForTests.version(version), temp, security, arg), Time.SYSTEM);
  }

  private static Driver driver(DriverKind kind, Cluster cluster) {
    return Drivers.open(kind, DriverSamples.settings(TIMEOUT, cluster.access(), cluster.tokens()));
  }

  private static Duration sinceNs(long startNs) {
    return Duration.ofNanos(Time.SYSTEM.nanoTime() - startNs);
  }

  /** Tests both drivers concurrently, because the checks mostly wait. */
  private static void withBothDrivers(OfDriver check) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(DRIVERS.size());
    try {
      List<Future<?>> checks = new ArrayList<>();
      for (DriverKind kind : DRIVERS) {
        checks.add(
            threads.submit(
                () -> {
                  check.holds(kind);
                  return null;
                }));
      }
      for (Future<?> one : checks) {
        one.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private interface OfDriver {
    void holds(DriverKind kind) throws Exception;
  }

  @ParameterizedTest
  @EachEtcdVersion
  void keepsATokenByUseAndGetsAnotherForAMemberThatForgotIt(String version) throws Exception {
    try (LocalClusters brief = clusters(version, "--auth-token-ttl=" + TTL.toSeconds())) {
      withBothDrivers(kind -> keepsATokenByUse(brief, kind));
    }
  }

  private static void keepsATokenByUse(LocalClusters brief, DriverKind kind) throws Exception {
    try (Cluster two = brief.open(2, "brief-" + kind.label());
        Driver driver = driver(kind, two);
        Connection used = DriverContract.ready(driver, two.endpoints().get(0))) {
      String token = two.tokens().current();

      servesWithoutAFailureFor(SERVED, used);

      assertThat(two.tokens().current()).isEqualTo(token);
      try (Connection late = DriverContract.ready(driver, two.endpoints().get(1))) {
        assertThat(two.tokens().current()).isNotEqualTo(token);
        assertThat(Answer.to(late, DriverContract.PUT).outcome()).isEqualTo(Outcome.OK);
        assertThat(Answer.to(used, DriverContract.PUT).outcome()).isEqualTo(Outcome.OK);
      }
    }
  }

  private static void servesWithoutAFailureFor(Duration duration, Connection connection)
      throws Exception {
    long startNs = Time.SYSTEM.nanoTime();
    while (sinceNs(startNs).compareTo(duration) < 0) {
      Answer answer = Answer.to(connection, DriverContract.PUT);
      assertThat(answer.outcome()).as(answer.message()).isEqualTo(Outcome.OK);
      Time.SYSTEM.sleep(BETWEEN);
    }
  }

  @Test
  void renewsATokenBeforeItExpires() throws Exception {
    OpenSsl.run(temp, "genrsa", "-out", "jwt.key", "2048");
    OpenSsl.run(temp, "rsa", "-in", "jwt.key", "-pubout", "-out", "jwt.pub");
    String jwt =
        "--auth-token=jwt,pub-key="
            + temp.resolve("jwt.pub")
            + ",priv-key="
            + temp.resolve("jwt.key")
            + ",sign-method=RS256,ttl="
            + TTL.toSeconds()
            + "s";
    try (LocalClusters brief = clusters("3.5.30", jwt)) {
      withBothDrivers(kind -> renewsAToken(brief, kind));
    }
  }

  private static void renewsAToken(LocalClusters brief, DriverKind kind) throws Exception {
    try (Cluster single = brief.open(1, "jwt-" + kind.label());
        Driver driver = driver(kind, single);
        Connection connection = DriverContract.ready(driver, single.endpoints().get(0));
        Coordinator leases = connection.coordinator()) {
      String token = single.tokens().current();
      long lease = leases.grant(600).get().id();
      leases.keepAlive(lease).get();

      servesWithoutAFailureFor(SERVED, connection);

      assertThat(single.tokens().current()).isNotEqualTo(token);
      // this version checks the token of the stream at every renewal
      assertThat(leases.keepAlive(lease)).succeedsWithin(TIMEOUT);
    }
  }
}
