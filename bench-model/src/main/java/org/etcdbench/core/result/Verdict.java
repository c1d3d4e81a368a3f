package org.etcdbench.core.result;

import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * Whether a test's figures are valid, with the reasons and caveats.
 *
 * @param findings in the order in which they were made; those of one code may repeat
 * @param withheld latencies of a valid test that the load generator raised by more than 10%, so
 *     that they are only upper bounds; null if there are none
 */
public record Verdict(List<Finding> findings, @Nullable List<Slo.Figure> withheld) {
  public Verdict {
    findings = List.copyOf(findings);
    withheld = withheld == null || withheld.isEmpty() ? null : List.copyOf(withheld);
  }

  /** Creates a verdict that withholds no figure. */
  public Verdict(List<Finding> findings) {
    this(findings, null);
  }

  /** Returns whether this figure must not be used, although the test's other figures may be. */
  public boolean withholds(Slo.Figure figure) {
    return withheld != null && withheld.contains(figure);
  }

  /** Whether no finding invalidates the numbers. */
  public boolean valid() {
    return findings.stream().noneMatch(Finding::invalidates);
  }

  /** Returns {@code VALID}, or the invalidating finding codes joined by {@code +}. */
  public String label() {
    if (valid()) {
      return "VALID";
    }
    return findings.stream()
        .filter(Finding::invalidates)
        .map(finding -> finding.code().name())
        .distinct()
        .collect(Collectors.joining("+"));
  }
}
