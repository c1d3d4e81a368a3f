package org.etcdbench.report.export;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.report.summary.TargetLine;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.write.JUnitXml;

/**
 * JUnit cases for targets. An unknown target is an error, because CI servers pass a skipped case.
 */
public final class TargetCases {
  private TargetCases() {}

  public static List<JUnitXml.Case> of(String className, Targets targets) {
    Optional<String> skipped = targets.skippedTests();
    return targets.lines().stream()
        .map(
            line ->
                new JUnitXml.Case(
                    className,
                    "target " + line.name(),
                    Duration.ZERO,
                    outcome(line, skipped),
                    Map.of()))
        .toList();
  }

  private static JUnitXml.Outcome outcome(TargetLine line, Optional<String> skipped) {
    return switch (line.verdict()) {
      case MET -> new JUnitXml.Outcome.Passed();
      case MISSED -> new JUnitXml.Outcome.Failed("TARGET_MISSED", line.figure(), line.test());
      case UNKNOWN ->
          new JUnitXml.Outcome.Erred("TARGET_UNKNOWN", line.figure(), skipped.orElse(line.test()));
    };
  }
}
