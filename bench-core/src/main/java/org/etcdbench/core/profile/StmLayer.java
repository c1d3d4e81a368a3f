package org.etcdbench.core.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Require;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;

/** Profile settings for STM transactions. */
record StmLayer(
    Axis<Integer> keys,
    Axis<Integer> writes,
    Axis<Stm.Isolation> isolation,
    Axis<Stm.Locker> locker) {
  static StmLayer read(Section section) {
    return new StmLayer(
        section.single("stm-keys", StmLayer::count),
        section.single("stm-writes", StmLayer::count),
        section.axis("stm-isolation", Values.oneOf(Stm.Isolation.class, Stm.Isolation::label)),
        section.axis("stm-locker", Values.oneOf(Stm.Locker.class, Stm.Locker::label)));
  }

  private static int count(String name, String text) {
    int count = Values.count(name, text);
    Require.inRange(name, count, 0, Stm.MAX_KEYS);
    return count;
  }

  StmLayer over(StmLayer below) {
    return new StmLayer(
        keys.over(below.keys),
        writes.over(below.writes),
        isolation.over(below.isolation),
        locker.over(below.locker));
  }

  List<Axis<?>> axes() {
    return List.of(keys, writes, isolation, locker);
  }

  /** Returns the settings of each combination of isolation and locker. */
  List<Stm> each() {
    int reads = keys.only(Stm.DEFAULT.keys());
    List<Stm> all = new ArrayList<>();
    for (Stm.Isolation level : isolation.orDefault(Stm.DEFAULT.isolation()).plain()) {
      for (Stm.Locker lock : locker.orDefault(Stm.DEFAULT.locker()).plain()) {
        all.add(new Stm(reads, writes.only(reads), level, lock));
      }
    }
    return all;
  }

  /** Returns an error message if the scenario's driver cannot send its transactions. */
  static Optional<String> settingsError(Scenario scenario) {
    return scenario
        .stm()
        .filter(stm -> scenario.driver() != DriverKind.LEAN)
        .map(stm -> "stm requires the lean driver, got: " + scenario.driver().label());
  }
}
