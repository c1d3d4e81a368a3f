package org.etcdbench.core.scenario;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives a scenario's additional result rows, such as mix calls and watch events. */
final class Parts {
  private Parts() {}

  /**
   * Returns the rows for request types, for watch events and for watch creations, in this order.
   */
  static List<Scenario> of(Scenario whole) {
    if (whole.partOfAnother()) {
      return List.of();
    }
    if (whole.operation().endsLeasesAtOnce()) {
      return List.of(backgroundWrites(whole));
    }
    return Stream.concat(kinds(whole).stream(), events(whole)).toList();
  }

  static List<Scenario> kinds(Scenario whole) {
    Mix mix = whole.mix();
    return mix == null || whole.partOfAnother()
        ? List.of()
        : mix.calls().stream()
            .map(call -> part(whole, call, share(whole, mix, List.of(call)), mix, whole.watching()))
            .toList();
  }

  static Scenario backgroundWrites(Scenario whole) {
    return part(whole, call(Operation.PUT, whole.data()), whole.load(), null, null);
  }

  /** Event rows always carry a mix, to distinguish put events from transaction events. */
  private static Stream<Scenario> events(Scenario whole) {
    Watching watching = whole.watching();
    if (watching == null || watching.watchers() == 0) {
      return Stream.empty();
    }
    Mix mix =
        whole
            .mixed()
            .orElseGet(() -> new Mix(List.of(call(whole.operation(), whole.data())), null, null));
    Load load =
        share(
            whole,
            mix,
            mix.calls().stream().filter(call -> call.operation().makesEvent()).toList());
    return Stream.concat(
        watching.rows().stream()
            .map(
                one ->
                    part(whole, call(Operation.WATCH, whole.data()), load, mix, watching.of(one))),
        whole
            .keyWatches()
            .map(
                keys ->
                    part(whole, call(Operation.CREATE_WATCH, whole.data()), load, mix, watching))
            .stream());
  }

  private static Call call(Operation operation, Data data) {
    return new Call(operation, null, null, data, null, 1, null);
  }

  private static Load share(Scenario whole, Mix mix, List<Call> calls) {
    return whole.load() instanceof OpenLoad all ? all.part(mix, calls) : whole.load();
  }

  private static Scenario part(
      Scenario whole, Call call, Load load, @Nullable Mix mix, @Nullable Watching watching) {
    return ScenarioBuilder.copyOf(whole)
        .operation(call.operation())
        .consistency(call.consistency())
        .load(load)
        .data(call.data())
        .limit(call.limit())
        .mix(mix)
        .keys(call.keys())
        .watching(watching)
        .build();
  }
}
