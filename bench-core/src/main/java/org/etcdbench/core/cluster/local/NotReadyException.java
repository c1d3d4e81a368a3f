package org.etcdbench.core.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import org.etcdbench.core.cluster.ClusterException;

/** Members of ours were started, but are of no use; their logs may say why. */
public final class NotReadyException extends ClusterException {
  private static final long serialVersionUID = 1L;

  /** With a sentence for people. */
  public NotReadyException(String message) {
    super(message);
  }

  /** Writes the logs of members to a directory. */
  @FunctionalInterface
  public interface Logs {
    /** Makes the directory, if it is not there. */
    void writeTo(Path directory) throws IOException;
  }

  /** Keeps the logs and says where, or why not: that must not hide why members are of no use. */
  public ClusterException keeping(Logs logs, Path directory) {
    try {
      logs.writeTo(directory);
      return new ClusterException(getMessage() + "\nMember logs: " + directory, this);
    } catch (IOException e) {
      return new ClusterException(
          getMessage() + "\nMember logs could not be saved: " + LocalClusters.describe(e), this);
    }
  }
}
