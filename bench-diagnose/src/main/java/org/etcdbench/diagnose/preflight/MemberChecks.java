package org.etcdbench.diagnose.preflight;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.io.IOException;
import java.net.ProtocolException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Locale;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/** Checks a member's round-trip time and clock offset. */
final class MemberChecks {
  /** A higher median round trip affects every result, so it warrants a warning. */
  static final long ROUND_TRIP_LIMIT_NS = 10_000_000;

  /** The clock drift above which etcd itself warns about a peer. */
  static final Duration CLOCK_LIMIT = Duration.ofSeconds(1);

  /** The default of etcdctl's {@code --dial-timeout}. */
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);

  private final RoundTripProbe roundTrips;
  private final ClockProbe clocks;

  /** Uses a driver and an HTTP client that are already configured to access the members. */
  MemberChecks(Driver driver, HttpClient client, Time time) {
    this.roundTrips = new RoundTripProbe(driver, time);
    this.clocks = new ClockProbe(client, time);
  }

  /** Checks the round-trip time of a minimal read. */
  Check roundTrip(Endpoint member) throws InterruptedException {
    try {
      return roundTrip(member, roundTrips.measure(member));
    } catch (RoundTripProbe.NoResponseException e) {
      return roundTrip(member, Verdict.FAIL, String.valueOf(e.getMessage()));
    }
  }

  static Check roundTrip(Endpoint member, RoundTripProbe.Measured measured) {
    RoundTripProbe.Finding finding = measured.roundTrip();
    boolean slowToConnect = measured.connectNs() > CONNECT_LIMIT.toNanos();
    return roundTrip(
        member,
        finding.p50Ns() <= ROUND_TRIP_LIMIT_NS && !slowToConnect ? Verdict.PASS : Verdict.WARN,
        "p50 "
            + Units.shortTime(finding.p50Ns())
            + ", p99 "
            + Units.shortTime(finding.p99Ns())
            + " for a minimal read"
            + (slowToConnect
                ? String.format(
                    Locale.ROOT, "; connecting took %.1f s", measured.connectNs() / NS_PER_S)
                : ""));
  }

  private static Check roundTrip(Endpoint member, Verdict verdict, String found) {
    return new Check(
        Topic.ROUND_TRIP,
        member.member(),
        verdict,
        found,
        "p50 <= 10 ms, connect <= 2 s",
        MachineChecks.OWN_SOURCE);
  }

  /** Checks the member's clock against the local clock. Takes just over a second. */
  Check clock(Endpoint member) throws InterruptedException {
    try {
      return clock(member, clocks.measure(member.uri()));
    } catch (ProtocolException e) {
      return clock(
          member,
          Verdict.UNKNOWN,
          "cannot be measured: the URL does not serve HTTP; set --metrics-urls to a port on the same host");
    } catch (IOException e) {
      return clock(member, Verdict.UNKNOWN, "cannot be measured: " + e.getMessage());
    }
  }

  static Check clock(Endpoint member, ClockProbe.Offset offset) {
    boolean near =
        offset.atMost().compareTo(CLOCK_LIMIT) <= 0
            && offset.atLeast().compareTo(CLOCK_LIMIT.negated()) >= 0;
    // slow responses widen the bounds, and say nothing about the clock
    boolean mayBeExact =
        !offset.atMost().isNegative() && offset.atLeast().compareTo(Duration.ZERO) <= 0;
    Verdict otherwise = mayBeExact ? Verdict.UNKNOWN : Verdict.WARN;
    return clock(
        member,
        near ? Verdict.PASS : otherwise,
        String.format(
            Locale.ROOT,
            "%+.0f ms from the generator's clock (± %.0f ms)",
            ms(offset.middle()),
            Math.ceil(ms(offset.error()))));
  }

  private static double ms(Duration duration) {
    return duration.toNanos() / NS_PER_MS;
  }

  private static Check clock(Endpoint member, Verdict verdict, String found) {
    return new Check(
        Topic.CLOCK,
        member.member(),
        verdict,
        found,
        "within 1 s",
        "etcd: 'prober found high clock drift'");
  }
}
