package org.etcdbench.cli.diagnose;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** Reads a zip archive without the optional decoders that commons-compress expects to find. */
final class ZipStream extends ZipArchiveInputStream {
  private static final Set<ZipMethod> DECODED =
      Set.of(
          ZipMethod.STORED,
          ZipMethod.UNSHRINKING,
          ZipMethod.IMPLODING,
          ZipMethod.DEFLATED,
          ZipMethod.ENHANCED_DEFLATED,
          ZipMethod.BZIP2);

  ZipStream(InputStream in) {
    super(in, StandardCharsets.UTF_8.name(), true, true);
  }

  @Override
  public boolean canReadEntryData(ArchiveEntry entry) {
    return entry instanceof ZipArchiveEntry zip
        && DECODED.stream().anyMatch(method -> method.getCode() == zip.getMethod())
        && super.canReadEntryData(entry);
  }

  /** The decoder is created with the entry's header, even if the entry is then skipped. */
  @Override
  protected InputStream createZstdInputStream(InputStream in) {
    return InputStream.nullInputStream();
  }
}
