package org.etcdbench.core.run.load;

import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.driver.Driver;

/** Opens the driver of one load. The caller closes it. */
@FunctionalInterface
public interface DriverOpener {
  Driver open() throws ClusterException, InterruptedException;
}
