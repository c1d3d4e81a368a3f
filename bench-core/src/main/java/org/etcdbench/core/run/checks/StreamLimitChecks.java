package org.etcdbench.core.run.checks;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;

/**
 * Detects requests that queued because of a member's limit on concurrent streams per connection:
 * 250 over TLS up to etcd 3.4.19 and 3.5.4, and {@code --max-concurrent-streams} in later versions.
 */
public final class StreamLimitChecks {
  private StreamLimitChecks() {}

  /** Returns a finding if any connection reached the limit. */
  public static Optional<Finding> of(List<Connection> connections) {
    int[] limits =
        connections.stream()
            .map(Connection::reachedStreamLimit)
            .flatMapToInt(OptionalInt::stream)
            .toArray();
    return IntStream.of(limits).min().stream()
        .mapToObj(
            least ->
                new Finding(
                    Code.STREAM_LIMIT,
                    "a member allows at most "
                        + least
                        + " concurrent requests per connection; requests were queued on "
                        + limits.length
                        + " of "
                        + connections.size()
                        + " connections, and their response times include the wait; use more connections or fewer clients per connection"))
        .findFirst();
  }
}
