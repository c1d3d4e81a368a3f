package org.etcdbench.cli.diagnose;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.text.TextStream;
import org.etcdbench.diagnose.evidence.Diagnoser;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.snapshot.SnapshotReader;

/** Hands the files of directories, tar archives and zip archives to a diagnosis, unpacking none. */
final class Bundles {
  /** A collector may zip the archives of each node, which have compressed logs. */
  private static final int MAX_DEPTH = 3;

  private static final int BUFFER_BYTES = 64 << 10;

  /** One header of tar. */
  private static final int SIGNATURE_BYTES = 512;

  private static final String DAMAGED = "is truncated or damaged; copy it again";

  private static final String UNREADABLE = "is not readable; check its permissions";

  /** commons-compress rejects the size of a sparse file from 2 GiB (pax) or 8 GiB (GNU). */
  private static final String UNKNOWN_HEADER =
      "has a large sparse file or an invalid header; unpack it, and pass the directory";

  private final Diagnoser diagnoser;
  private final SnapshotReader snapshots;
  private final ReadingProgress progress;

  /** The real paths so far, because the kubelet links to each log from a second directory. */
  private final Set<Path> seen = new HashSet<>();

  Bundles(Diagnoser diagnoser, SnapshotReader snapshots, ReadingProgress progress) {
    this.diagnoser = diagnoser;
    this.snapshots = snapshots;
    this.progress = progress;
  }

  /** Leaves out a file, such as the page of an earlier diagnosis. */
  void exclude(Path file) throws IOException {
    if (Files.exists(file)) {
      seen.add(file.toRealPath());
    }
  }

  /** Reads an input that the user named, which may be an archive. */
  void read(String name, InputStream in) throws IOException, EvidenceException {
    BufferedInputStream content =
        new BufferedInputStream(TextStream.decompressed(in), BUFFER_BYTES);
    if (!readIfArchive(name, content, 1)) {
      diagnoser.read(name, progress.ofPlainFile(content));
    }
  }

  /** Refuses a zip archive beyond the limits at once, from the index at its end. */
  static void checkIndex(Path file) {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ReadingProgress.checkLimits(
          file.toString(), zip.size(), zip.stream().mapToDouble(ZipEntry::getSize).sum());
    } catch (IOException | IllegalArgumentException e) {
      // it is no zip archive, or a damaged one, which reading it reports
    }
  }

  /** Reads a directory or a database that the user named. Returns false for any other file. */
  boolean readPath(String name, Path path) throws IOException, EvidenceException {
    if (Files.isDirectory(path)) {
      readDirectory(name, path);
      return true;
    }
    return diagnoser.readDatabase(name, path, true, snapshots);
  }

  /** Reads the files in and below a directory, in the order of their paths. */
  private void readDirectory(String name, Path directory) throws IOException, EvidenceException {
    Path root = directory.toRealPath();
    for (Path file : filesIn(name, root)) {
      String path = name + "/" + root.relativize(file);
      // the files of /proc have no size, and reading some of them blocks
      try (InputStream in =
          Files.size(file) == 0 ? InputStream.nullInputStream() : Files.newInputStream(file)) {
        if (!diagnoser.readDatabase(path, file, false, snapshots)) {
          readEntry(path, in, 0);
        }
      } catch (IOException e) {
        diagnoser.unreadable(path, UNREADABLE);
      }
    }
  }

  /** Follows links to files, but not to directories. */
  private List<Path> filesIn(String name, Path root) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          private double bytes;

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            files.add(file);
            bytes += attributes.size();
            ReadingProgress.checkLimits(name, files.size(), bytes);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            diagnoser.unreadable(name + "/" + root.relativize(file), UNREADABLE);
            return FileVisitResult.CONTINUE;
          }
        });
    // a file is named by its own path if a link to it is there too
    files.sort(
        Comparator.comparing((Path file) -> Files.isSymbolicLink(file))
            .thenComparing(Comparator.naturalOrder()));
    List<Path> distinct = new ArrayList<>();
    for (Path file : files) {
      if (Files.isRegularFile(file) && seen.add(file.toRealPath())) {
        distinct.add(file);
      }
    }
    return distinct;
  }

  /** Returns false, with the stream at its start, if it is no archive. */
  private boolean readIfArchive(String name, BufferedInputStream in, int depth)
      throws IOException, EvidenceException {
    byte[] start = peek(in);
    boolean tar = TarArchiveInputStream.matches(start, start.length) || isV7Tar(start);
    if (!tar && !ZipArchiveInputStream.matches(start, start.length)) {
      return false;
    }
    try {
      readArchive(
          name,
          tar ? new TarArchiveInputStream(in, StandardCharsets.UTF_8.name()) : new ZipStream(in),
          depth);
    } catch (EOFException | ZipException e) {
      diagnoser.unreadable(name, DAMAGED);
    } catch (IOException | IllegalArgumentException e) {
      diagnoser.unreadable(name, tar && peek(in).length > 0 ? UNKNOWN_HEADER : DAMAGED);
    }
    return true;
  }

  private void readArchive(String name, ArchiveInputStream<?> archive, int depth)
      throws IOException, EvidenceException {
    if (depth > MAX_DEPTH) {
      throw new UsageException(
          name + ": archives are nested more than " + MAX_DEPTH + " deep; unpack the outer ones");
    }
    for (ArchiveEntry entry = archive.getNextEntry();
        entry != null;
        entry = archive.getNextEntry()) {
      String path =
          name + "/" + entry.getName().replace('\\', '/').replaceFirst("^(?:\\.?/)++", "");
      progress.entry(name, entry.getSize());
      if (!isFile(entry)) {
        continue;
      }
      if (archive.canReadEntryData(entry)) {
        readEntry(path, archive, depth);
      } else {
        diagnoser.unreadable(
            path, "is encrypted or has an unknown compression; unpack the archive");
        // without a size in the header, only a decoder finds the next entry
        if (entry.getSize() == ArchiveEntry.SIZE_UNKNOWN) {
          diagnoser.unreadable(
              name, "has an entry that cannot be skipped; unpack it, and pass the directory");
          return;
        }
      }
    }
  }

  private static boolean isFile(ArchiveEntry entry) {
    return !entry.isDirectory()
        && !(entry instanceof TarArchiveEntry tar && (tar.isSymbolicLink() || tar.isLink()));
  }

  private void readEntry(String path, InputStream in, int depth) throws EvidenceException {
    try {
      BufferedInputStream content = new BufferedInputStream(TextStream.decompressed(in));
      if (readIfArchive(path, content, depth + 1)) {
        return;
      }
      InputStream counted = progress.ofBundledFile(path, content);
      diagnoser.readBundled(path, counted);
      if (depth > 0) {
        // skipping the rest of a binary file takes time too, so it counts toward the limit
        counted.transferTo(OutputStream.nullOutputStream());
      }
    } catch (IOException e) {
      diagnoser.unreadable(path, DAMAGED);
    }
  }

  /** Leaves the stream at its start. The reader of the content reports a damaged file. */
  private static byte[] peek(BufferedInputStream in) throws IOException {
    byte[] first = new byte[SIGNATURE_BYTES];
    in.mark(SIGNATURE_BYTES);
    int length = 0;
    try {
      length = in.readNBytes(first, 0, first.length);
    } catch (EOFException | ZipException e) {
      // the same error occurs again
    }
    in.reset();
    return Arrays.copyOf(first, length);
  }

  /** That format has no signature, but its header has a checksum and a name that NULs pad. */
  private static boolean isV7Tar(byte[] start) {
    try {
      return start.length == SIGNATURE_BYTES
          && start[TarConstants.NAMELEN - 1] == 0
          && TarUtils.verifyCheckSum(start);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
