package org.etcdbench.core.cluster.local;

import java.io.IOException;
import java.util.List;

/** Picks ports; somebody else may take one before it is used, so a start can need another try. */
public interface Ports {

  /** Ports of loopback that are free at this moment and differ from each other. */
  List<Integer> pick(int count) throws IOException;

  /** Free ports from the operating system that this process has not picked before. */
  Ports FREE = new UnusedPorts(UnusedPorts::fromKernel);
}
