package org.etcdbench.core.scenario.setting;

import java.util.Optional;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Watching;

/** Finds the values of settings that a scenario stores indirectly. */
final class ScenarioValues {
  private ScenarioValues() {}

  /** A watch test sends puts, and a test of deletions is a mix. */
  static boolean sends(Scenario test, Operation operation) {
    return operation == Operation.WATCH
        ? test.watched().isPresent()
        : test.operations().contains(operation);
  }

  /** Custom code opens its own connections. */
  static Optional<Scenario> builtIn(Scenario test) {
    return test.custom() ? Optional.empty() : Optional.of(test);
  }

  static boolean connects(Scenario test, int conns) {
    int rounded =
        PerMemberServers.determine(ScenarioKey.CONNS, test)
            ? PerMemberServers.roundConns(conns, test.apiServers().orElseThrow().count())
            : conns;
    return !test.custom() && test.load().conns() == rounded;
  }

  static Optional<OpenLoad> openLoad(Scenario test) {
    return test.load() instanceof OpenLoad open ? Optional.of(open) : Optional.empty();
  }

  static boolean sendsAt(Scenario test, double perSec) {
    return test.load() instanceof OpenLoad open && open.rate().equals(new Rate.Constant(perSec));
  }

  static Optional<Integer> maxInFlight(Scenario test) {
    return openLoad(test).map(OpenLoad::maxInFlight);
  }

  /** A capacity search raises the limit to one request for each connection. */
  static boolean limitsInFlight(Scenario test, int limit) {
    return maxInFlight(test).equals(Optional.of(Math.max(limit, test.load().conns())));
  }

  static Optional<Data> generatedKeys(Scenario test) {
    return ownData(test).filter(data -> test.operation().hasKeys());
  }

  static Optional<Data> generatedValues(Scenario test) {
    return ownData(test).filter(data -> test.operation().hasValues());
  }

  /** The data of a whole mix is only a default for its calls. */
  private static Optional<Data> ownData(Scenario test) {
    return test.operation() != Operation.MIX && test.generatesKeys()
        ? Optional.of(test.data())
        : Optional.empty();
  }

  static boolean spans(Scenario test, KeySpace space) {
    return generatedKeys(test)
        .filter(data -> data.keySpace() == space.keys(data.keySizeBytes(), ValueSize.of(data)))
        .isPresent();
  }

  /** Unlike {@link Scenario#stm}, it assumes no default for an imported row. */
  static Optional<Stm> stm(Scenario test) {
    return Optional.ofNullable(test.data().stm());
  }

  static Optional<PeriodicCompaction> compaction(Scenario test) {
    return Optional.ofNullable(test.compaction());
  }

  static boolean hasServers(Scenario test, Optional<Integer> fixedCount) {
    return PerMemberServers.in(test)
        ? fixedCount.isEmpty()
        : fixedCount.isPresent() && test.apiServers().map(ApiServers::count).equals(fixedCount);
  }

  static Optional<String> housekeeping(Scenario test) {
    return test.apiServers().map(ApiServers::housekeeping);
  }

  static Optional<String> rewatch(Scenario test) {
    return test.watched().map(Watching::rewatch);
  }

  static boolean warmsUp(Scenario test) {
    return !(test.operation().takesTurns() && test.operation().waitsForLeases());
  }

  /** An expiry lasts until its leases have ended, but it can be repeated. */
  static boolean measuresBy(Scenario test, String entry) {
    boolean expiry = test.operation().endsLeasesAtOnce() || test.whileLeasesEnd();
    return test.phases().isEmpty() && (!expiry || entry.equals("measurement.iterations"));
  }
}
