package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What is known about the range of one kind of read.
 *
 * @param line announces it
 * @param responseBytes the measured or estimated size of a response
 * @param time how much longer a run takes than with empty responses
 * @param excess what makes these reads a heavy load
 * @param deferred whether it must still be measured, which needs the user's consent
 */
record RangeSize(
    String testId,
    String line,
    long responseBytes,
    Duration time,
    List<Excess> excess,
    boolean deferred) {

  /** The size of each test's largest response, by test ID. */
  static Map<String, Long> responseBytes(List<RangeSize> ranges) {
    return ranges.stream()
        .collect(Collectors.toMap(RangeSize::testId, RangeSize::responseBytes, Math::max));
  }

  static List<String> lines(List<RangeSize> ranges) {
    return ranges.stream().map(RangeSize::line).distinct().toList();
  }
}
