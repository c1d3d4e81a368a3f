package org.etcdbench.cluster.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A row of Linux's tables {@code net/tcp} and {@code net/tcp6}; see proc_net(5).
 *
 * @param inode identifies the socket in all network namespaces
 */
record TcpSocket(InetSocketAddress local, int remotePort, boolean listening, long uid, long inode) {
  private static final Logger log = LoggerFactory.getLogger(TcpSocket.class);

  /** Column indices. */
  private static final int LOCAL = 1;

  private static final int REMOTE = 2;
  private static final int STATE = 3;
  private static final int UID = 7;
  private static final int INODE = 9;

  private static final String LISTEN = "0A";
  private static final int HEX = 16;
  private static final int DIGITS_PER_WORD = 8;

  /**
   * The wanted sockets in the network namespace of a process. Every user can read these tables.
   *
   * @param process its directory in {@code /proc}
   */
  static List<TcpSocket> seenBy(Path process, Predicate<TcpSocket> wanted) {
    List<TcpSocket> sockets = new ArrayList<>();
    for (String name : List.of("net/tcp", "net/tcp6")) {
      Path table = process.resolve(name);
      try (Stream<String> lines = Files.lines(table, StandardCharsets.US_ASCII)) {
        for (String line : (Iterable<String>) lines.skip(1)::iterator) {
          TcpSocket socket = parse(line.strip().split("\\s+", -1));
          if (wanted.test(socket)) {
            sockets.add(socket);
          }
        }
      } catch (IOException | UncheckedIOException e) {
        // the process has ended, or the kernel has no IPv6
        log.debug("{} cannot be read", table, e);
      }
    }
    return sockets;
  }

  private static TcpSocket parse(String[] columns) throws UnknownHostException {
    return new TcpSocket(
        new InetSocketAddress(address(columns[LOCAL]), port(columns[LOCAL])),
        port(columns[REMOTE]),
        columns[STATE].equals(LISTEN),
        Long.parseLong(columns[UID]),
        Long.parseUnsignedLong(columns[INODE]));
  }

  /** The kernel prints an address as 32-bit words in the machine's byte order. */
  private static InetAddress address(String column) throws UnknownHostException {
    int digits = column.indexOf(':');
    ByteBuffer bytes = ByteBuffer.allocate(digits / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at < digits; at += DIGITS_PER_WORD) {
      bytes.putInt(Integer.parseUnsignedInt(column, at, at + DIGITS_PER_WORD, HEX));
    }
    return InetAddress.getByAddress(bytes.array());
  }

  private static int port(String column) {
    return Integer.parseInt(column.substring(column.indexOf(':') + 1), HEX);
  }

  /** The target of a link to this socket in a process's directory {@code fd}. */
  String link() {
    return "socket:[" + inode + "]";
  }
}
