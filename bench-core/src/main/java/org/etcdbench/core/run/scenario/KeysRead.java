package org.etcdbench.core.run.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Reports how many existing keys the lists of a mix returned. The drivers do not decode responses,
 * so each range is counted before and after the load.
 */
final class KeysRead {
  private final ControlPlane control;
  private final List<Counted> lists = new ArrayList<>();

  private record Counted(Scenario list, OptionalLong before) {}

  private KeysRead(ControlPlane control) {
    this.control = control;
  }

  /** Counts the ranges; call it after the prefill. */
  static KeysRead before(Scenario test, ControlPlane control) throws InterruptedException {
    KeysRead self = new KeysRead(control);
    for (Scenario part : test.parts()) {
      if (part.operation() == Operation.LIST && part.data().existing() != null) {
        self.lists.add(new Counted(part, self.count(part)));
      }
    }
    return self;
  }

  /** Counts the ranges again, and returns one note for each. */
  List<Finding> after() {
    return lists.stream()
        .map(one -> new Finding(Finding.Code.KEYS_READ, describe(one.list, one.before, last(one))))
        .toList();
  }

  private OptionalLong last(Counted counted) {
    try {
      return count(counted.list);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalLong.empty();
    }
  }

  /** Empty if no member answered. */
  private OptionalLong count(Scenario list) throws InterruptedException {
    if (!(control instanceof GrpcControlPlane members)) {
      return OptionalLong.empty();
    }
    ExistingKeys range = list.data().existingKeys().orElseThrow();
    try {
      return OptionalLong.of(RangeSurvey.through(members.links()).count(range));
    } catch (ClusterException e) {
      return OptionalLong.empty();
    }
  }

  static String describe(Scenario list, OptionalLong before, OptionalLong after) {
    String range = list.data().existingKeys().orElseThrow().label();
    String name = range.equals("*") ? "the store" : range;
    if (before.isEmpty() || after.isEmpty()) {
      return "the keys of " + name + " could not be counted, so the size of a read is unknown";
    }
    long least = Math.min(before.getAsLong(), after.getAsLong());
    long most = Math.max(before.getAsLong(), after.getAsLong());
    long limit = list.listed().map(Integer::longValue).orElse(most);
    String returned = "each read returned " + keys(Math.min(limit, least), Math.min(limit, most));
    if (list.listed().isEmpty()) {
      return returned + ", which is all of " + name;
    }
    return least < limit
        ? returned + " instead of " + Units.number(limit) + ", because " + name + " had no more"
        : returned + "; " + name + " had " + Units.number(most);
  }

  private static String keys(long least, long most) {
    return least == most
        ? Units.groupedCount(most, "key")
        : Units.number(least) + " to " + Units.number(most) + " keys";
  }
}
