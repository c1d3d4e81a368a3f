package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.connected.OwnCluster;
import org.etcdbench.cluster.connected.OwnMember;

/** Thrown if managed members were started but did not become healthy. */
public final class NotReadyException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public NotReadyException(String message) {
    super(message);
  }

  /**
   * Reports a member that exited.
   *
   * @param gone see {@link OwnMember#gone}
   */
  public static NotReadyException exited(OwnMember member, String gone, String logLines) {
    String name = member.endpoint().member();
    return new NotReadyException(
        "member " + name + " did not start: " + gone + "; its log:\n" + logLines);
  }

  /** Saves the logs and returns this failure with their location, or with the error saving them. */
  public ClusterException keeping(List<? extends OwnMember> members, Path directory) {
    try {
      OwnCluster.writeLogs(members, directory);
      return new ClusterException(getMessage() + "\nMember logs: " + directory, this);
    } catch (IOException e) {
      return new ClusterException(
          getMessage() + "\nMember logs could not be saved: " + LocalClusters.describe(e), this);
    }
  }
}
