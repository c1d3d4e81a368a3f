package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;

/**
 * Predicted write figures after a change of membership, beside the measured ones.
 *
 * @param resultId the result that the prediction is based on
 * @param members the measured cluster size
 * @param tests at least one
 * @param remarks causes, risks and assumptions, as sentences
 * @param change the changes to particular members, such as {@code without m4}; empty if none
 * @param preliminary whether the measurement was stopped to protect other clients. The forecast
 *     then rests on its completed runs, may be too good, and meets no target
 */
public record Forecast(
    String resultId,
    String etcdVersion,
    int members,
    List<Test> tests,
    List<String> remarks,
    String change,
    boolean preliminary) {
  /** The {@link Size#limit} of a cluster in which no resource is saturated. */
  public static final String NO_LIMIT = "disks and round trips";

  public Forecast {
    tests = List.copyOf(tests);
    remarks = List.copyOf(remarks);
  }

  /** The measured p99 of a test; empty if it has too few requests, or the figure was withheld. */
  public static OptionalDouble p99Ms(ScenarioResult row) {
    double ns = Metrics.LATENCY_P99.ifSupported(Measured.of(row));
    return Double.isNaN(ns) || row.verdict().withholds(Slo.Figure.P99)
        ? OptionalDouble.empty()
        : OptionalDouble.of(ns / Units.NS_PER_MS);
  }

  /**
   * One test of writes to the leader.
   *
   * @param load a unique label, such as {@code 100 clients}
   * @param modelMs the mean latency that the model gives for the measured size
   * @param sizes the predictions, in ascending order of size; a size can have two
   */
  public record Test(
      ScenarioResult row,
      String load,
      double measuredMs,
      double measuredPerSec,
      double modelMs,
      List<Size> sizes) {
    public Test {
      sizes = List.copyOf(sizes);
    }
  }

  /**
   * The prediction for one size.
   *
   * @param latencyMs the mean; empty if it is withheld
   * @param perSec empty if it is withheld
   * @param withheld why a figure is missing, as a sentence; empty if none is
   * @param limit what determines the figures; empty if they are withheld
   * @param newMembers {@code fast} or {@code slow} if the size has a prediction for each; otherwise
   *     empty
   * @param p99Ms empty if it is withheld, and for concurrent clients
   * @param measured the same test at this size, if the result has it
   * @param assumed empty for a prediction that was saved without it
   * @param causes empty if the mean is withheld, for all tests but the lightest, and for a
   *     prediction that was saved without them
   * @param clients what the clients of all members would see, whereas the other figures are about
   *     writes to the leader; empty if it is withheld, for all tests but the lightest, for
   *     concurrent clients, and for a prediction that was saved without it
   * @param sameCluster the result's tests of this load on the predicted cluster: {@code measured},
   *     and then any over all members. Empty if that size had other disks or distances
   */
  public record Size(
      int members,
      Optional<Range> latencyMs,
      Optional<Range> perSec,
      Optional<String> withheld,
      Optional<String> limit,
      String newMembers,
      Optional<Range> p99Ms,
      Optional<ScenarioResult> measured,
      Optional<Members> assumed,
      Optional<Causes> causes,
      Optional<Clients> clients,
      List<ScenarioResult> sameCluster) {
    public Size {
      sameCluster = List.copyOf(sameCluster);
    }
  }

  /**
   * The mean latencies if each member serves the same share of the requests, to clients near it.
   * The reads are linearizable, and are sent during the writes.
   *
   * @param writesPerSec the assumed rate, in addition to that of any other clients
   * @param slowestWrites through the member where they take longest
   * @param slowMembers the members through which writes would take much longer than through the
   *     best one, sorted by name
   * @param causes of the change in {@code writes}
   */
  public record Clients(
      double writesPerSec,
      Figure writes,
      Figure slowestWrites,
      Figure reads,
      Figure slowestReads,
      List<String> slowMembers,
      Causes causes) {
    public Clients {
      slowMembers = List.copyOf(slowMembers);
    }
  }

  /**
   * A mean latency before and after the change.
   *
   * @param measured whether {@code currentMs} was measured; otherwise it comes from the model
   */
  public record Figure(double currentMs, boolean measured, Range predictedMs) {}

  /**
   * Why the mean latency would change. The three parts add up to the change, and may be negative.
   *
   * @param slowQuorum whether writes would wait for slow members, because they are a majority or
   *     lead
   * @param slowMemberMs how long the slowest member would take to acknowledge a write; empty if
   *     none is much slower than the others
   * @param reason a clause such as {@code the new disks are slow}; empty if the change is small, or
   *     no part causes most of it
   * @param remedy a sentence, about writes over all members if they are predicted; empty if no step
   *     would help much
   */
  public record Causes(
      double memberCountMs,
      double disksMs,
      double networkMs,
      boolean slowQuorum,
      OptionalDouble slowMemberMs,
      String reason,
      String remedy) {}

  /**
   * The members that a prediction assumes.
   *
   * @param leaving sorted by name
   * @param joiningSyncMs the mean WAL sync time of each member that joins
   * @param improved the slow members that become like the others, sorted by name
   */
  public record Members(
      String leader, List<String> leaving, List<Double> joiningSyncMs, List<String> improved) {
    public Members {
      improved = List.copyOf(improved);
      leaving = List.copyOf(leaving);
      joiningSyncMs = List.copyOf(joiningSyncMs);
    }
  }

  /**
   * A predicted value with its interval, which covers the model's error and the runs' variation.
   */
  public record Range(double value, double low, double high) {
    /** A measured value, which is both ends of its range. */
    static Range exactly(double value) {
      return new Range(value, value, value);
    }

    /** Empty unless the numbers are positive and in order. */
    static Optional<Range> ifOrdered(double value, double low, double high) {
      return Optional.of(new Range(value, low, high))
          .filter(range -> low > 0 && Double.isFinite(value) && range.contains(value));
    }

    boolean isExact() {
      return low == high;
    }

    boolean contains(double other) {
      return low <= other && other <= high;
    }
  }

  /** Whether any outcome has a prediction for the clients of all members. */
  boolean predictsClients() {
    return tests.stream()
        .flatMap(test -> test.sizes().stream())
        .anyMatch(size -> size.clients().isPresent());
  }

  public boolean predictsAnything() {
    return tests.stream()
        .flatMap(test -> test.sizes().stream())
        .anyMatch(size -> size.latencyMs().isPresent() || size.clients().isPresent());
  }
}
