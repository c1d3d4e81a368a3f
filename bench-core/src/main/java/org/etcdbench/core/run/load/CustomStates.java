package org.etcdbench.core.run.load;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.run.load.CustomDriver.SetUpState;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Scenario;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that the set-up of each custom test created on one cluster. Not thread-safe. */
public final class CustomStates implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CustomStates.class);

  /** A call that never returned may hold a lock that closing needs. */
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

  private final Map<Test, SetUpState> states = new LinkedHashMap<>();
  private final Duration closeLimit;

  /** Omits the load, because the trials of a capacity search are one test. */
  private record Test(String name, Map<String, String> parameters) {}

  public CustomStates() {
    this(CLOSE_LIMIT);
  }

  CustomStates(Duration closeLimit) {
    this.closeLimit = closeLimit;
  }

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
    } catch (Exception | AssertionError | LinkageError e) {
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
          if (state.value() instanceof AutoCloseable closeable) {
            close(test.name(), closeable);
          }
        });
    states.clear();
  }

  private void close(String test, AutoCloseable state) {
    FutureTask<Boolean> closing =
        new FutureTask<>(
            () -> {
              state.close();
              return true;
            });
    Thread thread = new Thread(closing, "close-" + test);
    thread.setDaemon(true);
    thread.start();
    try {
      Uninterruptibles.getUninterruptibly(closing, closeLimit);
    } catch (ExecutionException e) {
      log.warn("cannot close the state of {}", test, e.getCause());
    } catch (TimeoutException e) {
      closing.cancel(true);
      log.warn("the state of {} did not close within {}", test, Durations.format(closeLimit));
    }
  }
}
