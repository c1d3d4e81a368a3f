package org.etcdbench.cluster.local;

import java.io.IOException;
import java.util.List;

/** Picks free ports. Another process may take one before it is bound, so callers must retry. */
public interface Ports {

  /** Returns distinct loopback ports that are currently free. */
  List<Integer> pick(int count) throws IOException;

  /** Free ports from the operating system that this process has not picked before. */
  Ports FREE = new UnusedPorts(UnusedPorts::fromKernel);
}
