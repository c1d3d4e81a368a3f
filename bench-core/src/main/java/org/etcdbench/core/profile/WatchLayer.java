package org.etcdbench.core.profile;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;

/** What one map says of watchers. */
record WatchLayer(Axis<Integer> watchers, Axis<Boolean> prevKv, Axis<String> rewatch) {
  static WatchLayer read(Section section) {
    return new WatchLayer(
        section.axis("watchers", (name, text) -> Watching.by(Values.count(name, text)).watchers()),
        section.single("prev-kv", Values::flag),
        section.single("rewatch", Values.text(Call.NAME, "the name of a phase")));
  }

  WatchLayer over(WatchLayer below) {
    return new WatchLayer(
        watchers.over(below.watchers), prevKv.over(below.prevKv), rewatch.over(below.rewatch));
  }

  /** One for each scenario of a load that writes values; none if it says nothing of watchers. */
  List<Watching> each(Operation asked) {
    return (asked == Operation.WATCH ? watchers.orDefault(Defaults.WATCHERS) : watchers)
        .plain().stream()
            .map(
                count ->
                    new Watching(
                        count, prevKv.only(false), rewatch.given() ? rewatch.only("") : null, null))
            .toList();
  }

  /** Why a scenario cannot have its watchers; empty if it can, or has none. */
  static Optional<String> objection(Scenario scenario) {
    if (scenario.operations().stream().noneMatch(Operation::watches)) {
      return Optional.empty();
    }
    if (scenario.driver() == DriverKind.LOOPBACK) {
      return Optional.of(
          "watchers require an etcd cluster and cannot run with the loopback driver");
    }
    if (scenario.operation().catchesUp() && scenario.data().keySpace() > Integer.MAX_VALUE) {
      return Optional.of(
          "key-space for catch-up must be <= "
              + Integer.MAX_VALUE
              + ", got: "
              + scenario.data().keySpace());
    }
    return scenario.kinds().stream()
        .filter(kind -> kind.operation().makesEvent() || kind.operation().catchesUp())
        .map(kind -> kind.data().shortestValueBytes())
        .filter(bytes -> bytes < Watching.LEAST_VALUE_BYTES)
        .findFirst()
        .map(
            bytes ->
                "value-size must be >= "
                    + Watching.LEAST_VALUE_BYTES
                    + " with watchers, because each value carries its scheduled send time, got: "
                    + bytes);
  }
}
