package org.etcdbench.cluster.connected;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;

/** A managed member, started by etcd-bench. Thread-safe. */
public interface OwnMember {

  /** Returns the member's name and client URL. */
  Endpoint endpoint();

  /** Describes how the member exited; empty while it is running or paused. */
  Optional<String> gone();

  /** Returns the local process ID; empty if it is unknown or the member has exited. */
  default OptionalLong processId() {
    return OptionalLong.empty();
  }

  /** Returns the log file, which exists for the member's lifetime. */
  Path log();

  /** Writes what the member has logged so far to a file, replacing it. */
  default void writeLog(Path file) throws IOException {
    Files.copy(log(), file, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Suspends the member's process. */
  void pause() throws ClusterException, InterruptedException;

  void resume() throws ClusterException, InterruptedException;

  /** Kills the member if it is alive, and waits for it to exit. */
  void end() throws ClusterException, InterruptedException;
}
