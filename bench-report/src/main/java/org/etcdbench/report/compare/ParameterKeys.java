package org.etcdbench.report.compare;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.util.Results;

/** The parts of variants, as keys to compare by. */
public final class ParameterKeys {
  /** As in {@code results.csv}. It selects a parameter that has the name of another key. */
  private static final String COLUMN_PREFIX = "param_";

  private ParameterKeys() {}

  /** Returns a key for each parameter of custom code, and for each varying part of a variant. */
  public static List<ComparedKey> of(List<BenchResult> results) {
    Stream<String> settings = Parameters.varyingSettings(Results.rows(results).toList()).stream();
    return Stream.concat(ofCode(results).stream(), settings.map(ComparedKey.OfParameter::new))
        .distinct()
        .toList();
  }

  private static List<ComparedKey> ofCode(List<BenchResult> results) {
    return Results.rows(results)
        .flatMap(row -> row.scenario().parameters().keySet().stream())
        .distinct()
        .<ComparedKey>map(ComparedKey.OfParameter::new)
        .toList();
  }

  /**
   * Like {@link ComparedKey#parse}, but also accepts the parameters of these results.
   *
   * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
   */
  public static ComparedKey parse(String label, List<BenchResult> results) {
    List<ComparedKey> parameters = ofCode(results);
    try {
      ComparedKey key = ComparedKey.parse(label);
      // custom code can name a parameter like a setting, and spell it with a hyphen
      ComparedKey own = new ComparedKey.OfParameter(label);
      return key instanceof ComparedKey.OfParameter && parameters.contains(own) ? own : key;
    } catch (IllegalArgumentException unknown) {
      return parameters.stream()
          .filter(key -> label.equals(key.label()) || label.equals(COLUMN_PREFIX + key.label()))
          .findFirst()
          .orElseThrow(() -> parameters.isEmpty() ? unknown : listing(parameters, unknown));
    }
  }

  private static IllegalArgumentException listing(
      List<ComparedKey> parameters, IllegalArgumentException unknown) {
    return new IllegalArgumentException(
        parameters.stream()
            .map(ComparedKey::label)
            .collect(
                Collectors.joining(", ", unknown.getMessage() + "; parameters of your code: ", "")),
        unknown);
  }
}
