package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;

/** Holds each managed member to its share of the CPUs. Safe for use by several threads. */
public interface CpuLimits extends AutoCloseable {

  /** Members take what the others leave, as was asked for. */
  CpuLimits NONE = new Unlimited(MemberCpus.SHARED_ON_REQUEST.how());

  /** How much each member can use, and by what means. */
  MemberCpus memberCpus();

  /**
   * The command that starts a member within its share.
   *
   * @param cluster tells its cluster from all others that are open; a file name
   * @param member its slot, from 0, which no other running member of the cluster has
   * @param command starts it without a limit
   * @throws IOException if the limit cannot be set
   */
  List<String> within(String cluster, int member, List<String> command) throws IOException;

  /**
   * Holds the members of this cluster to their shares from now on, as all are ready: before that
   * they may take more, where that can be changed, since starting would take long. A member that
   * joins or restarts afterwards is limited from its start.
   *
   * @throws IOException if the limits cannot be set
   */
  void hold(String cluster) throws IOException;

  /** Removes what was set for a cluster whose members have ended. */
  void release(String cluster) throws InterruptedException;

  /** Removes all that is left. */
  @Override
  void close();

  /**
   * Finds the first means that works on this machine.
   *
   * @param asked the share, as the profile says it
   * @param largest size of the largest cluster
   * @throws IllegalArgumentException if a number of CPUs was asked for that this machine does not
   *     have, or cannot hold members to
   */
  static CpuLimits prepare(CpuShare asked, int largest, Time time) throws InterruptedException {
    return prepare(CpuDemand.of(asked, largest), time);
  }

  /** The same for everything that a plan needs. */
  static CpuLimits prepare(CpuDemand demand, Time time) throws InterruptedException {
    return demand.asked() == CpuShare.Rule.SHARED
        ? NONE
        : new Means(CpuQuotas.here(), time).best(ShareOfMachine.here(), demand);
  }
}
