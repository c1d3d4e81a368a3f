package org.etcdbench.core.verdict.cause;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/** Detects loads that read most of their bytes in responses of 1 MiB or more. */
final class LargeRanges {
  /** A member reads, copies and sends each response as a whole. */
  private static final double MIN_BYTES = 1 << 20;

  private static final double DOMINANT_SHARE = 0.5;

  private LargeRanges() {}

  /** The size of one kind of response, and its share of all requests. */
  private record Responses(double bytes, double share) {
    double all() {
      return bytes * share;
    }
  }

  /** The evidence, such as {@code large ranges, 4.9 MiB each}; empty if there are none. */
  static Optional<String> of(Scenario scenario) {
    List<Responses> responses =
        scenario.mixed().isEmpty() || scenario.partOfMix()
            ? List.of(
                new Responses(bytes(scenario.operation(), scenario.listed(), scenario.data()), 1))
            : scenario.mixed().stream()
                .flatMap(mix -> mix.calls().stream().map(call -> responses(mix, call)))
                .toList();
    double all = responses.stream().mapToDouble(Responses::all).sum();
    double large =
        responses.stream()
            .filter(one -> one.bytes() >= MIN_BYTES)
            .mapToDouble(Responses::all)
            .sum();
    return responses.stream()
        .max(Comparator.comparingDouble(Responses::all))
        .filter(most -> large > DOMINANT_SHARE * all)
        .map(most -> "large range responses, " + Units.bytes(Math.round(most.bytes())) + " each");
  }

  private static Responses responses(Mix mix, Call call) {
    return new Responses(
        bytes(call.operation(), Optional.ofNullable(call.limit()), call.data()), mix.share(call));
  }

  private static double bytes(Operation operation, Optional<Integer> limit, Data data) {
    long keys = Math.min(limit.orElse(1), data.keySpace());
    return (double) keys
        * (data.keySizeBytes() + (operation.readsValues() ? data.meanValueBytes() : 0));
  }
}
