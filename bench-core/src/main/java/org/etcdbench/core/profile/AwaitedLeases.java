package org.etcdbench.core.profile;

import java.time.Duration;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.setting.NestedSettings;

/**
 * Chooses iteration lengths for a scenario that waits for leases to expire.
 *
 * @param count number of leases that expire together in an expiry scenario
 */
record AwaitedLeases(Operation operation, Load load, long count, Duration ttl) {
  /** Maximum number of leases that etcd expires per second. */
  private static final int PER_SECOND = 1000;

  /** Skips the warm-up when clients only wait for a lock. */
  Iterations warmup(Layer layer) {
    return operation.takesTurns()
        ? new Iterations(0, new IterationLength.Time(NestedSettings.WARMUP_TIME.defaultValue()))
        : layer.warmups();
  }

  Iterations measurement(Layer layer) {
    Iterations asked = layer.measurements(operation);
    if (operation.endsLeasesAtOnce()) {
      Duration shortest = ttl.plusSeconds(count / PER_SECOND);
      return new Iterations(asked.count(), new IterationLength.Time(shortest));
    }
    return load instanceof ClosedLoad closed ? inRounds(asked, closed.clients()) : asked;
  }

  /** Measures whole rounds: clients finish together, so a timed window would miss many. */
  private Iterations inRounds(Iterations asked, int clients) {
    if (!(asked.length() instanceof IterationLength.Time time)) {
      return asked;
    }
    long rounds = Math.max(1, time.duration().toSeconds() / ttl.toSeconds());
    return new Iterations(asked.count(), new IterationLength.Requests(rounds * clients, false));
  }
}
