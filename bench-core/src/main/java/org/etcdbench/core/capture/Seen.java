package org.etcdbench.core.capture;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What was seen of a cluster.
 *
 * @param cluster what it is, for people: {@code 3 members of etcd 3.5.16}
 * @param place where it is, for people
 * @param from since when clients were watched, by the wall clock
 * @param length for how long
 * @param sets its keys, and what became of them
 * @param writesOrNull all changes together; null if no member told of them
 * @param callsOrNull what clients asked for; null if no member told it
 * @param remarks what is missing, or other than was asked for, a sentence for each
 * @param interrupted whether somebody ended it early
 */
record Seen(
    String cluster,
    String place,
    Instant from,
    Duration length,
    List<KeySet> sets,
    @Nullable Writes writesOrNull,
    @Nullable ClientCalls callsOrNull,
    List<String> remarks,
    boolean interrupted) {

  Seen {
    sets = List.copyOf(sets);
    remarks = List.copyOf(remarks);
  }

  /** All changes together; empty if no member told of them. */
  Optional<Writes> writes() {
    return Optional.ofNullable(writesOrNull);
  }

  /** What clients asked for; empty if no member told it. */
  Optional<ClientCalls> calls() {
    return Optional.ofNullable(callsOrNull);
  }

  /** For how many seconds the cluster was watched. */
  double seconds() {
    return length.toNanos() / NS_PER_S;
  }

  /** How often something came that came so many times meanwhile. */
  double perSec(long count) {
    return count / seconds();
  }
}
