package org.etcdbench.core.workers;

import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.scenario.IterationLength;

/**
 * An instruction to all workers to run one iteration.
 *
 * @param load the settings common to all iterations of the run
 * @param pinned the member for each connection, across all workers
 * @param index the one-based index among iterations of this kind
 */
public record Order(
    SharedLoad load,
    List<Endpoint> pinned,
    IterationResult.Kind kind,
    int index,
    IterationLength length) {
  /** The names of the members that receive load. */
  public List<String> members() {
    return pinned.stream().map(Endpoint::member).distinct().toList();
  }

  /** Creates one worker's load loop on its own connections. */
  public LoadLoop loop(Loops loops, List<Connection> connections, Limits limits) {
    return kind == IterationResult.Kind.WARMUP
        ? loops.warmup(connections, length, index, limits)
        : loops.measurement(connections, length, index, limits);
  }
}
