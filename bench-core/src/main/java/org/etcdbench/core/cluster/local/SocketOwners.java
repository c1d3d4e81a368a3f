package org.etcdbench.core.cluster.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.cluster.ClusterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the process that owns a TCP connection, using Linux's {@code /proc}. */
final class SocketOwners {
  private static final Logger log = LoggerFactory.getLogger(SocketOwners.class);
  static final Path PROC = Path.of("/proc");

  private static final List<Path> TABLES =
      List.of(PROC.resolve("net/tcp"), PROC.resolve("net/tcp6"));

  /** Column indices in the TCP tables: the hexadecimal addresses and the socket's inode. */
  private static final int LOCAL = 1;

  private static final int REMOTE = 2;
  private static final int INODE = 9;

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
    return inode(port, otherPort)
        .filter(inode -> has(process, "socket:[" + inode + "]"))
        .isPresent();
  }

  private static Optional<String> inode(int port, int otherPort) {
    String local = String.format(Locale.ROOT, ":%04X", port);
    String remote = String.format(Locale.ROOT, ":%04X", otherPort);
    for (Path table : TABLES) {
      try {
        for (String line : Files.readAllLines(table, StandardCharsets.US_ASCII)) {
          String[] columns = line.strip().split("\\s+", -1);
          if (columns.length > INODE
              && columns[LOCAL].endsWith(local)
              && columns[REMOTE].endsWith(remote)) {
            return Optional.of(columns[INODE]);
          }
        }
      } catch (IOException e) {
        log.debug("{} cannot be read", table, e);
      }
    }
    return Optional.empty();
  }

  private static boolean has(long process, String socket) {
    Path files = Path.of("/proc", Long.toString(process), "fd");
    try (DirectoryStream<Path> all = Files.newDirectoryStream(files)) {
      for (Path file : all) {
        if (links(file, socket)) {
          return true;
        }
      }
    } catch (IOException e) {
      log.debug("{} cannot be read", files, e);
    }
    return false;
  }

  /** Returns false if the descriptor was closed concurrently. */
  private static boolean links(Path file, String socket) {
    try {
      return Files.readSymbolicLink(file).toString().equals(socket);
    } catch (IOException e) {
      return false;
    }
  }
}
