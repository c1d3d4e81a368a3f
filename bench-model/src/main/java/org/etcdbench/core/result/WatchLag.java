package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cost of a watch that started at an old revision, for the member that served it.
 *
 * @param revisions how far behind it started
 * @param remainingRevisions how far behind it was when it was closed; 0 if it had caught up
 * @param seconds how long it was open
 * @param before the requests to that member before the first event, for each operation
 * @param during the requests to that member while the watch was open
 * @param residentBeforeBytes the member's resident memory when the watch was opened; null if
 *     unknown
 * @param residentPeakBytes the highest sample of it while the watch was open; null if unknown
 */
public record WatchLag(
    String member,
    long revisions,
    long remainingRevisions,
    double seconds,
    List<StorageRun.Requests> before,
    List<StorageRun.Requests> during,
    @Nullable Long residentBeforeBytes,
    @Nullable Long residentPeakBytes) {
  public WatchLag {
    Objects.requireNonNull(member, "member is null");
    before = List.copyOf(before);
    during = List.copyOf(during);
  }
}
