package org.etcdbench.core.run.load;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.result.Finding;
import org.jspecify.annotations.Nullable;

/** A driver that calls a library user's code. */
public interface CustomDriver extends Driver {
  /** Runs the user's set-up. All loads of this test on this cluster share its result. */
  SetUpState setUp(Cluster cluster) throws Exception;

  /** Gives the driver its state. Called once, before the first request. */
  void use(SetUpState state);

  /** How the code distorted its own measurement so far, apart from a {@link #missingWait}. */
  List<Finding> findings();

  /**
   * Returns a finding if the calls so far did not wait for a response.
   *
   * @param received asked only in that case; empty if the requests cannot be counted
   */
  Optional<Finding> missingWait(Supplier<Optional<ReceivedRequests>> received);

  /** Leaves what the code threw to the findings of this test's next run, as this load has none. */
  void passOnFailures();

  /** The result of a set-up. */
  record SetUpState(@Nullable Object value) {}
}
