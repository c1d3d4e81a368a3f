package org.etcdbench.diagnose.capture;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The activity observed during a capture.
 *
 * @param cluster a description, such as {@code 3 members running etcd 3.5.16}
 * @param place the cluster's host, for display
 * @param from the wall-clock start time
 * @param writesOrNull null if writes could not be watched
 * @param callsOrNull null if no member reported metrics
 * @param remarks one sentence for each gap or deviation from the settings
 */
record CapturedActivity(
    String cluster,
    String place,
    Instant from,
    Duration length,
    List<KeySet> sets,
    @Nullable WriteTotals writesOrNull,
    @Nullable ClientCalls callsOrNull,
    List<String> remarks,
    boolean interrupted) {

  CapturedActivity {
    sets = List.copyOf(sets);
    remarks = List.copyOf(remarks);
  }

  /** Totals of all changes; empty if writes could not be watched. */
  Optional<WriteTotals> writes() {
    return Optional.ofNullable(writesOrNull);
  }

  /** Client request rates; empty if no member reported metrics. */
  Optional<ClientCalls> calls() {
    return Optional.ofNullable(callsOrNull);
  }

  double seconds() {
    return length.toNanos() / NS_PER_S;
  }

  /** Converts a count over the whole capture to a rate. */
  double perSec(long count) {
    return count / seconds();
  }
}
