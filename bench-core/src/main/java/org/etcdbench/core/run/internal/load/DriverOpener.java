package org.etcdbench.core.run.internal.load;

import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.driver.Driver;

/** Opens the driver of one load. The caller closes it. */
@FunctionalInterface
public interface DriverOpener {
  Driver open() throws ClusterException, InterruptedException;
}
