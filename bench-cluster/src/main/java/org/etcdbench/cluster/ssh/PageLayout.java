package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;

/** The properties that a bbolt file inherits from the machine that created it. */
record PageLayout(ByteOrder order, long pageBytes) {
  /** The first meta page: a header of 16 bytes, then the magic number, version and page size. */
  private static final int MAGIC_OFFSET = 16;

  private static final int PAGE_SIZE_OFFSET = 24;
  private static final int MAGIC = 0xED0CDAED;

  static PageLayout of(Path database) throws ClusterException {
    try (InputStream in = Files.newInputStream(database)) {
      ByteBuffer meta =
          ByteBuffer.wrap(
              Arrays.copyOf(
                  in.readNBytes(PAGE_SIZE_OFFSET + Integer.BYTES),
                  PAGE_SIZE_OFFSET + Integer.BYTES));
      meta.order(
          meta.getInt(MAGIC_OFFSET) == MAGIC ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      return new PageLayout(meta.order(), meta.getInt(PAGE_SIZE_OFFSET));
    } catch (IOException e) {
      throw new ClusterException("cannot read " + database + ": " + e.getMessage(), e);
    }
  }

  /** How a file created on this host would differ; empty if it would not. */
  Optional<String> differenceOn(HostFacts host) {
    if (host.arch().equals("s390x") != order.equals(ByteOrder.BIG_ENDIAN)) {
      return Optional.of("another byte order");
    }
    return host.pageBytes().stream()
        .filter(bytes -> bytes != pageBytes)
        .mapToObj(bytes -> "pages of " + bytes + " instead of " + pageBytes + " bytes")
        .findFirst();
  }
}
