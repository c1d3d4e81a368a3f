package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cluster.ClusterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the process that owns a TCP connection, using Linux's {@code /proc}. */
final class SocketOwners {
  private static final Logger log = LoggerFactory.getLogger(SocketOwners.class);
  static final Path PROC = Path.of("/proc");

  private SocketOwners() {}

  /** Fails if the TCP tables are unreadable, because a partition would then have no effect. */
  static void require(Path proc) throws ClusterException {
    if (!Files.isReadable(proc.resolve("net/tcp")) || !Files.isDirectory(proc.resolve("self/fd"))) {
      throw new ClusterException(
          "cut-off requires Linux: it looks up each member's connections in "
              + proc
              + ", which cannot be read on this machine");
    }
  }

  /** Whether the process owns the socket from local {@code port} to remote {@code otherPort}. */
  static boolean holds(long process, int port, int otherPort) {
    Path directory = PROC.resolve(Long.toString(process));
    return TcpSocket.seenBy(
            PROC.resolve("self"),
            socket -> socket.local().getPort() == port && socket.remotePort() == otherPort)
        .stream()
        .anyMatch(socket -> openFiles(directory).orElse(Set.of()).contains(socket.link()));
  }

  /**
   * The targets of a process's file descriptors; empty if it belongs to another user.
   *
   * @param process its directory in {@code /proc}
   */
  static Optional<Set<String>> openFiles(Path process) {
    Set<String> targets = new HashSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path file : files) {
        try {
          targets.add(Files.readSymbolicLink(file).toString());
        } catch (NoSuchFileException e) {
          log.trace("{} was closed meanwhile", file, e);
        }
      }
      return Optional.of(targets);
    } catch (IOException | DirectoryIteratorException e) {
      log.debug("the files of {} cannot be read", process, e);
      return Optional.empty();
    }
  }
}
