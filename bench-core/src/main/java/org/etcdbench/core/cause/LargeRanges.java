package org.etcdbench.core.cause;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;

/** Detects loads that read most of their bytes in responses of 1 MiB or more. */
final class LargeRanges {
  /** A member reads, copies and sends each response as a whole. */
  private static final double LEAST_BYTES = 1 << 20;

  private static final double MOST_OF_ALL = 0.5;

  private LargeRanges() {}

  /** The size of one kind of response, and its share of all requests. */
  private record Answers(double bytes, double share) {
    double all() {
      return bytes * share;
    }
  }

  /** The evidence, such as {@code large ranges, 4.9 MiB each}; empty if there are none. */
  static Optional<String> of(Scenario scenario) {
    List<Answers> answers =
        scenario.mixed().isEmpty() || scenario.partOfMix()
            ? List.of(
                new Answers(bytes(scenario.operation(), scenario.listed(), scenario.data()), 1))
            : scenario.mixed().stream()
                .flatMap(mix -> mix.calls().stream().map(call -> answers(mix, call)))
                .toList();
    double all = answers.stream().mapToDouble(Answers::all).sum();
    double large =
        answers.stream().filter(one -> one.bytes() >= LEAST_BYTES).mapToDouble(Answers::all).sum();
    return answers.stream()
        .max(Comparator.comparingDouble(Answers::all))
        .filter(most -> large > MOST_OF_ALL * all)
        .map(most -> "large range responses, " + Units.bytes(Math.round(most.bytes())) + " each");
  }

  private static Answers answers(Mix mix, Call call) {
    return new Answers(
        bytes(call.operation(), Optional.ofNullable(call.limit()), call.data()), mix.share(call));
  }

  private static double bytes(Operation operation, Optional<Integer> limit, Data data) {
    long keys = Math.min(limit.orElse(1), data.keySpace());
    return (double) keys
        * (data.keySizeBytes() + (operation.readsValues() ? data.meanValueBytes() : 0));
  }
}
