package org.etcdbench.core.run.internal.load;

import com.google.common.base.Throwables;
import java.util.LinkedHashMap;
import java.util.Map;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.run.internal.load.CustomDriver.SetUpState;
import org.etcdbench.core.scenario.Scenario;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that the set-up of each custom test created on one cluster. Not thread-safe. */
public final class CustomStates implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CustomStates.class);

  private final Map<Test, SetUpState> states = new LinkedHashMap<>();

  /** Omits the load, because the trials of a capacity search are one test. */
  private record Test(String name, Map<String, String> parameters) {}

  /** Returns the driver, ready for requests. Closes it if the set-up fails. */
  public Driver prepared(Driver driver, Scenario scenario, Cluster cluster)
      throws ClusterException, InterruptedException {
    if (!(driver instanceof CustomDriver custom)) {
      return driver;
    }
    Test test = new Test(scenario.name(), scenario.parameters());
    try {
      SetUpState state = states.get(test);
      if (state == null) {
        state = custom.setUp(cluster);
        states.put(test, state);
      }
      custom.use(state);
      return custom;
    } catch (Exception e) {
      custom.close();
      Throwables.throwIfInstanceOf(e, InterruptedException.class);
      throw new ClusterException("the set-up of " + test.name() + " failed: " + e, e);
    }
  }

  /** A failure is only logged, because the measurements are complete and cleanup must continue. */
  @Override
  public void close() {
    states.forEach(
        (test, state) -> {
          try {
            if (state.value() instanceof AutoCloseable closeable) {
              closeable.close();
            }
          } catch (Exception e) {
            log.warn("cannot close the state of {}", test.name(), e);
          }
        });
    states.clear();
  }
}
