package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Predicted write figures for larger clusters. Only {@link Test#measuredMs} and {@link
 * Test#measuredPerSec} were measured.
 *
 * @param resultId the result that the prediction is based on
 * @param members the measured cluster size
 * @param tests at least one
 * @param remarks causes, risks and assumptions, as sentences
 */
public record Forecast(
    String resultId, String etcdVersion, int members, List<Test> tests, List<String> remarks) {
  /** The {@link Size#limit} of a cluster in which no resource is saturated. */
  public static final String NO_LIMIT = "disks and round trips";

  public Forecast {
    tests = List.copyOf(tests);
    remarks = List.copyOf(remarks);
  }

  /**
   * One test of writes to the leader.
   *
   * @param load a unique label, such as {@code 100 clients}
   * @param modelMs the mean latency that the model gives for the measured size
   * @param sizes the predictions, in ascending order of size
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
   */
  public record Size(
      int members,
      Optional<Range> latencyMs,
      Optional<Range> perSec,
      Optional<String> withheld,
      Optional<String> limit) {}

  /**
   * A predicted value with its interval, which covers the model's error and the runs' variation.
   */
  public record Range(double value, double low, double high) {}

  public boolean predictsAnything() {
    return tests.stream()
        .flatMap(test -> test.sizes().stream())
        .anyMatch(size -> size.latencyMs().isPresent());
  }
}
