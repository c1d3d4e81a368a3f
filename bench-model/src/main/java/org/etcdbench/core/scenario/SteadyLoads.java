package org.etcdbench.core.scenario;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Turns the phases of an API server load into the constant load that other commands need. */
public final class SteadyLoads {
  /** With fewer keys, a multiple of the usual rate would make updates of one key overlap. */
  private static final long MIN_UPDATED_KEYS = 2000;

  private SteadyLoads() {}

  /**
   * Returns the first phase as a constant load. The API servers then watch without timing the
   * events, so that they can reconnect. Other loads are returned unchanged.
   */
  public static Scenario firstPhase(Scenario test) {
    if (test.apiServers().isEmpty() || test.mix() == null) {
      return test;
    }
    return test.phases().isEmpty()
        ? with(test, test.load(), test.mix(), 0)
        : inPhase(test, test.phases().get(0), test.mix().name(), UnaryOperator.identity(), 0);
  }

  /** The phase that writes the most bytes, for a capacity search. Other loads are unchanged. */
  public static Scenario heaviestPhase(Scenario test) {
    if (test.apiServers().isEmpty() || test.mix() == null || test.phases().isEmpty()) {
      return test;
    }
    Mix mix = test.mix();
    Phase heaviest =
        Collections.max(
            test.phases(), Comparator.comparingDouble(phase -> bytesPerSec(mix, phase)));
    return inPhase(
        test,
        heaviest,
        mix.name() == null || heaviest.name() == null
            ? mix.name()
            : Identifiers.mixInPhase(mix.name(), heaviest.name()),
        SteadyLoads::enoughKeys,
        test.watchers());
  }

  private static double bytesPerSec(Mix mix, Phase phase) {
    double all = mix.calls().stream().mapToDouble(phase::weight).sum();
    return mix.calls().stream()
        .filter(call -> call.operation().carriesValue())
        .mapToDouble(
            call -> phase.fromPerSec() * phase.weight(call) / all * call.data().meanValueBytes())
        .sum();
  }

  private static Data enoughKeys(Data data) {
    return data.withKeySpace(Math.max(MIN_UPDATED_KEYS, data.keySpace()));
  }

  private static Scenario inPhase(
      Scenario test, Phase phase, @Nullable String name, UnaryOperator<Data> data, int watchers) {
    List<Call> calls =
        test.mixed().orElseThrow().calls().stream()
            .filter(call -> phase.weight(call) > 0)
            .map(
                call ->
                    new Call(
                        call.operation(),
                        call.consistency(),
                        call.limit(),
                        data.apply(call.data()),
                        call.keys(),
                        phase.weight(call),
                        null))
            .toList();
    OpenLoad load = (OpenLoad) test.load();
    return with(
        test,
        new OpenLoad(
            load.conns(),
            new Rate.Constant(phase.fromPerSec()),
            load.arrival(),
            load.maxInFlight()),
        new Mix(calls, name, null),
        watchers);
  }

  private static Scenario with(Scenario test, Load load, Mix mix, int watchers) {
    ApiServers servers = test.apiServers().orElseThrow();
    return ScenarioBuilder.copyOf(test)
        .load(load)
        .mix(mix)
        .watching(
            new Watching(
                watchers,
                test.watched().orElseThrow().prevKv(),
                null,
                null,
                new ApiServers(servers.count(), servers.nodes(), null, servers.perMember()),
                null))
        .build();
  }
}
