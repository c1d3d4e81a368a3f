package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import org.etcdbench.cluster.ClusterException;

/** Thrown if managed members were started but did not become healthy. */
public final class NotReadyException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public NotReadyException(String message) {
    super(message);
  }

  /** Writes the logs of members to a directory. */
  @FunctionalInterface
  public interface Logs {
    /** Writes the logs, creating the directory if necessary. */
    void writeTo(Path directory) throws IOException;
  }

  /** Saves the logs and returns this failure with their location, or with the error saving them. */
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
