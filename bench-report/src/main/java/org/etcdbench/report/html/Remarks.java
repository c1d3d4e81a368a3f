package org.etcdbench.report.html;

import java.util.List;

/**
 * The textual notes that {@link HtmlReport} shows with a result.
 *
 * @param partial why the result is incomplete; empty if it is complete
 * @param environment the machine, versions and profile
 * @param generator the results of the load generator's self-checks
 * @param clusters notable changes in the state of the clusters
 * @param logs the events in the members' logs
 * @param findings the problems and conditions that affect the figures
 */
public record Remarks(
    String partial,
    List<Named> environment,
    List<String> generator,
    List<String> clusters,
    List<String> logs,
    List<FindingRemark> findings) {

  public Remarks {
    environment = List.copyOf(environment);
    generator = List.copyOf(generator);
    clusters = List.copyOf(clusters);
    logs = List.copyOf(logs);
    findings = List.copyOf(findings);
  }

  /** A name and its value. */
  public record Named(String name, String value) {}

  /**
   * A finding, ready for display.
   *
   * @param invalidates whether the affected figures are invalid
   * @param scope the affected tests and runs; empty for all
   */
  public record FindingRemark(boolean invalidates, String code, String text, String scope) {}
}
