package org.etcdbench.core.verdict;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;

/**
 * Finds out whether requests waited in the generator because a member lets only so many be under
 * way on one connection: 250 over TLS in etcd up to 3.4.19 and 3.5.4, and what its {@code
 * --max-concurrent-streams} says in later ones.
 */
public final class StreamLimitChecks {
  private StreamLimitChecks() {}

  /** That they did, on at least one of these connections; empty if not. */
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
