package org.etcdbench.api;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.api.runner.HostInspection;
import org.etcdbench.api.runner.Site;
import org.etcdbench.core.cluster.ssh.SshClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.NewMembers;

/** The cluster sizes and new members for {@link Result#predict}. Immutable. */
public final class ScaleOut {

  private final List<Integer> sizes;
  private final List<Double> syncMs;
  private final List<Double> roundTripMs;
  private final OptionalDouble cpus;
  private final Optional<Hosts> hosts;

  private ScaleOut(
      List<Integer> sizes,
      List<Double> syncMs,
      List<Double> roundTripMs,
      OptionalDouble cpus,
      Optional<Hosts> hosts) {
    this.sizes = sizes;
    this.syncMs = syncMs;
    this.roundTripMs = roundTripMs;
    this.cpus = cpus;
    this.hosts = hosts;
  }

  /** Grows the cluster to each of these sizes, with members like the current ones. */
  public static ScaleOut to(int members, int... otherSizes) {
    return new ScaleOut(
        IntStream.concat(IntStream.of(members), IntStream.of(otherSizes)).boxed().toList(),
        List.of(),
        List.of(),
        OptionalDouble.empty(),
        Optional.empty());
  }

  /**
   * Sets the new members' mean WAL sync times, in the order in which they join. The last one also
   * applies to any further member.
   */
  public ScaleOut sync(Duration... times) {
    return new ScaleOut(sizes, ms(times), roundTripMs, cpus, hosts);
  }

  /** Sets the new members' round trips to the leader, like {@link #sync}. */
  public ScaleOut roundTrip(Duration... times) {
    return new ScaleOut(sizes, syncMs, ms(times), cpus, hosts);
  }

  /** Sets the CPUs that the leader can use, for a result that does not show them. */
  public ScaleOut cpus(double count) {
    if (!(count > 0 && Double.isFinite(count))) {
      throw new IllegalArgumentException("cpus must be > 0, got: " + count);
    }
    return new ScaleOut(sizes, syncMs, roundTripMs, OptionalDouble.of(count), hosts);
  }

  /** Measures the new members' disks and distances on these hosts. It replaces {@link #sync}. */
  public ScaleOut on(Hosts candidates) {
    return new ScaleOut(sizes, syncMs, roundTripMs, cpus, Optional.of(candidates));
  }

  private static List<Double> ms(Duration... times) {
    if (Stream.of(times).anyMatch(Duration::isNegative)) {
      throw new IllegalArgumentException("times must be >= 0, got: " + List.of(times));
    }
    return Stream.of(times).map(time -> time.toNanos() / NS_PER_MS).toList();
  }

  Forecast from(BenchResult result) {
    NewMembers given = NewMembers.of(syncMs, roundTripMs, cpus);
    Forecast forecast = Forecaster.predict(result, sizes, given);
    if (hosts.isEmpty()) {
      return forecast;
    }
    Site.Hosts site = hosts.get().site();
    LogListener log = new LogListener();
    SshClusters.Context context =
        new SshClusters.Context(System.getenv(), Time.SYSTEM, log::progress, log::warning);
    return Forecaster.predict(
        result,
        sizes,
        given.on(
            BenchException.unchecked(
                () ->
                    HostInspection.candidates(
                        result, site.ssh(), site.security().tls(), context))));
  }
}
