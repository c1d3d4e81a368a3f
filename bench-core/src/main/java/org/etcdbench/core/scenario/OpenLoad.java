package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Objects;

/**
 * An open load: requests are due at their rate whether earlier ones are answered or not, spread
 * round robin over {@code conns} connections. One that is due while {@code maxInFlight} are under
 * way waits with its intended time; none is dropped.
 *
 * @param conns gRPC connections, at least 1
 * @param rate requests per second, over time
 * @param arrival how requests are spread around the rate
 * @param maxInFlight the largest number of requests under way, at least one for each connection
 */
public record OpenLoad(int conns, Rate rate, Arrival arrival, int maxInFlight) implements Load {

  private static final MathContext DIGITS = new MathContext(6);

  /** The largest number of requests under way that a load may ask for. */
  public static final int MAX_IN_FLIGHT = 1_000_000;

  public OpenLoad {
    Objects.requireNonNull(rate, "rate is null");
    Objects.requireNonNull(arrival, "arrival is null");
    check("conns", conns, MAX_CONNS);
    check("max-in-flight", maxInFlight, MAX_IN_FLIGHT);
    if (maxInFlight < conns) {
      throw new IllegalArgumentException(
          "max-in-flight must be >= conns so that each connection can have one request in flight, got: "
              + maxInFlight
              + " with conns "
              + conns);
    }
  }

  private static void check(String name, int value, int max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(name + " must be 1.." + max + ", got: " + value);
    }
  }

  /** Conns and rate: {@code 10@1000/s}, {@code 10@500..5000/s poisson}. */
  @Override
  public String label() {
    String even = conns + "@" + rate.label();
    return arrival == Arrival.CONSTANT ? even : even + " " + arrival.label();
  }

  /** What falls to some calls of a mix. */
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

  /** Sums and shares of rates, as one would write them. */
  private static double rounded(double perSec) {
    return new BigDecimal(perSec).round(DIGITS).doubleValue();
  }

  /** The same, with as many requests per second as the weights of a mix add up to. */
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

  /** Requests per second before the measurement: those with which its phases begin. */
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
