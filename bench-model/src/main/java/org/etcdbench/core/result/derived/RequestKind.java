package org.etcdbench.core.result.derived;

import java.util.Comparator;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.ParameterText;
import org.jspecify.annotations.Nullable;

/**
 * The requests whose impact a disturbance reports together: those of one built-in operation, or of
 * one custom test.
 *
 * @param test the name and parameters of a custom test; null for a built-in operation
 */
public record RequestKind(Operation operation, @Nullable String test) {
  /** By operation, and then by name. */
  public static final Comparator<RequestKind> ORDER =
      Comparator.comparing(RequestKind::operation)
          .thenComparing(RequestKind::test, Comparator.nullsFirst(Comparator.naturalOrder()));

  public static RequestKind of(Scenario scenario) {
    String parameters = ParameterText.format(scenario.parameters());
    String test = scenario.name() + (parameters.isEmpty() ? "" : " (" + parameters + ")");
    return new RequestKind(scenario.operation(), scenario.custom() ? test : null);
  }

  public static RequestKind of(RequestImpact impact) {
    return new RequestKind(impact.operation(), impact.test());
  }

  /** A plural noun, such as {@code writes} or {@code calls of increment}. */
  public String noun() {
    return operation.noun() + ofTest();
  }

  /** The unit of a rate, such as {@code writes/s} or {@code calls/s of increment}. */
  public String perSecond() {
    return operation.noun() + "/s" + ofTest();
  }

  private String ofTest() {
    return test == null ? "" : " of " + test;
  }
}
