package org.etcdbench.runner;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads each page of metrics once for all the checks of a plan. Not thread-safe. */
final class PlanningMetrics {
  private static final Logger log = LoggerFactory.getLogger(PlanningMetrics.class);

  private final Access access;
  private final Time time;
  private final Map<MetricsTarget, Optional<Lifetime>> read = new HashMap<>();

  PlanningMetrics(Access access, Time time) {
    this.access = access;
    this.time = time;
  }

  /** Empty if the page cannot be read, which the run reports. */
  Optional<Lifetime> at(MetricsTarget page) throws InterruptedException {
    if (!read.containsKey(page)) {
      read.put(page, fetch(page));
    }
    return Objects.requireNonNull(read.get(page));
  }

  private Optional<Lifetime> fetch(MetricsTarget page) throws InterruptedException {
    try {
      return Optional.of(new LifetimeReader(access, time).read(page));
    } catch (IOException e) {
      log.debug("no metrics at {}", page.url(), e);
      return Optional.empty();
    }
  }
}
