package org.etcdbench.jmh.paired;

import java.io.IOException;

/** The cumulative CPU time of the client and of all members at one instant. */
record CpuSnapshot(long clientCpuNs, long serverCpuNs) {

  static CpuSnapshot take(TestBed bed, long clientPid) throws IOException {
    return new CpuSnapshot(ProcessCpu.ofNs(clientPid), bed.membersCpuNs());
  }

  /** Builds a sample, dividing the CPU time since this reading among the requests. */
  Sample until(CpuSnapshot end, double requests, double okPerSec, double meanNs, long failed) {
    return new Sample(
        okPerSec,
        (end.clientCpuNs - clientCpuNs) / requests,
        (end.serverCpuNs - serverCpuNs) / requests,
        meanNs,
        failed);
  }
}
