package org.etcdbench.core.capacity;

import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.capacity.RateTrials.Ended;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult.End;

/**
 * Keeps a search below the rates that the generator or the databases' quota cannot test, and
 * decides how such a search ends.
 */
final class RateCeiling {
  private final Search search;
  private double highestTriedPerSec;
  private Optional<Untestable> lowest = Optional.empty();

  /**
   * A rate that could not be tested.
   *
   * @param ended how the search ends if it finds no limit below that rate
   */
  private record Untestable(double perSec, Ended ended) {}

  RateCeiling(Search search) {
    this.search = search;
  }

  void tried(double perSec) {
    highestTriedPerSec = Math.max(highestTriedPerSec, perSec);
  }

  /** Notes a rate that the generator cannot test. Returns the end, unless lower rates remain. */
  Optional<Ended> generatorLimited(double perSec, String evidence) {
    String why = String.format(Locale.ROOT, "at %,.0f requests/s, %s", perSec, evidence);
    lowest = Optional.of(new Untestable(perSec, new Ended(End.GENERATOR, why)));
    return search.staysBelow(perSec) ? Optional.empty() : lowest.map(Untestable::ended);
  }

  /** Notes a rate whose trial does not fit. Returns the end, unless lower rates remain. */
  Optional<Ended> withoutRoom(double perSec) {
    String why =
        String.format(
            Locale.ROOT,
            "a trial at %,.0f requests/s was skipped, because it could fill the database; raise the quota with -p etcd.args=--quota-backend-bytes=N",
            perSec);
    lowest = Optional.of(new Untestable(perSec, new Ended(End.HIGHEST_ALLOWED, why)));
    boolean continues = search.staysBelow(perSec);
    if (continues && perSec > highestTriedPerSec) {
      return Optional.empty();
    }
    // if this rate fitted before, the keys have used up the room, and lower rates would add more
    boolean answered = continues && search.bounds().lower().isPresent();
    return Optional.of(new Ended(answered ? conclusion().end() : End.FAILED, why));
  }

  /** How the search ends when it has no further trial. */
  Ended conclusion() {
    if (lowest.isEmpty()) {
      return new Ended(End.COMPLETE, "");
    }
    Untestable limit = lowest.get();
    Optional<CapacityEstimate> estimate = search.estimate();
    if (estimate.isPresent()) {
      // the reason matters only if it left the upper part of the interval untested
      boolean matters = estimate.get().highPerSec() > limit.perSec();
      return new Ended(End.COMPLETE, matters ? limit.ended().why() : "");
    }
    boolean failedBelow =
        search.bounds().upper().filter(fails -> fails.perSec() < limit.perSec()).isPresent();
    return failedBelow ? new Ended(End.COMPLETE, "") : limit.ended();
  }
}
