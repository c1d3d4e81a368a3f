package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Objects;
import org.etcdbench.core.util.Require;

/**
 * An open load: requests are scheduled at a rate regardless of earlier responses, round robin over
 * the connections. A request that exceeds {@code maxInFlight} waits and keeps its intended send
 * time; none is dropped.
 *
 * @param conns number of gRPC connections, at least 1
 * @param maxInFlight the limit on concurrent requests, at least {@code conns}
 */
public record OpenLoad(int conns, Rate rate, Arrival arrival, int maxInFlight) implements Load {

  private static final MathContext DIGITS = new MathContext(6);

  /** The highest allowed in-flight limit. */
  public static final int MAX_IN_FLIGHT = 1_000_000;

  public OpenLoad {
    Objects.requireNonNull(rate, "rate is null");
    Objects.requireNonNull(arrival, "arrival is null");
    Require.inRange("conns", conns, 1, MAX_CONNS);
    Require.inRange("max-in-flight", maxInFlight, 1, MAX_IN_FLIGHT);
    if (maxInFlight < conns) {
      throw new IllegalArgumentException(
          "max-in-flight must be >= conns so that each connection can have one request in flight, got: "
              + maxInFlight
              + " with conns "
              + conns);
    }
  }

  /** Conns and rate: {@code 10@1000/s}, {@code 10@500..5000/s poisson}. */
  @Override
  public String label() {
    String even = conns + "@" + rate.label();
    return arrival == Arrival.CONSTANT ? even : even + " " + arrival.label();
  }

  /** Returns the portion of this load that the given calls of a mix account for. */
  OpenLoad part(Mix mix, List<Call> calls) {
    Rate some =
        rate instanceof Rate.Phases phased
            ? new Rate.Phases(
                phased.phases().stream().map(phase -> part(phase, mix, calls)).toList())
            : new Rate.Constant(
                rounded(
                    ((Rate.Constant) rate).perSec()
                        * calls.stream().mapToDouble(mix::share).sum()));
    return new OpenLoad(conns, some, arrival, maxInFlight);
  }

  private static Phase part(Phase phase, Mix mix, List<Call> calls) {
    double share =
        calls.stream().mapToDouble(phase::weight).sum()
            / mix.calls().stream().mapToDouble(phase::weight).sum();
    return new Phase(
        phase.at(),
        phase.length(),
        rounded(phase.fromPerSec() * share),
        rounded(phase.toPerSec() * share),
        phase.name(),
        phase.factors());
  }

  /** Rounds away floating-point noise in computed rates. */
  private static double rounded(double perSec) {
    return new BigDecimal(perSec).round(DIGITS).doubleValue();
  }

  /** Returns a copy whose rate is the sum of the mix's weights. */
  public OpenLoad ofRates(Mix mix) {
    Rate all =
        rate instanceof Rate.Phases phased
            ? new Rate.Phases(phased.phases().stream().map(phase -> ofRates(phase, mix)).toList())
            : new Rate.Constant(rounded(mix.calls().stream().mapToDouble(Call::weight).sum()));
    return new OpenLoad(conns, all, arrival, maxInFlight);
  }

  private static Phase ofRates(Phase phase, Mix mix) {
    double perSec = rounded(mix.calls().stream().mapToDouble(phase::weight).sum());
    return new Phase(phase.at(), phase.length(), perSec, perSec, phase.name(), phase.factors());
  }

  /** Returns the warm-up rate: the constant rate, or the first phase's starting rate. */
  public double warmupPerSec() {
    return rate instanceof Rate.Constant constant
        ? constant.perSec()
        : ((Rate.Phases) rate).phases().get(0).fromPerSec();
  }

  /** The highest rate of any phase, in requests per second. */
  public double peakPerSec() {
    return rate instanceof Rate.Phases phased
        ? phased.phases().stream()
            .mapToDouble(phase -> Math.max(phase.fromPerSec(), phase.toPerSec()))
            .max()
            .orElseThrow()
        : warmupPerSec();
  }
}
