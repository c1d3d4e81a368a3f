package org.etcdbench.diagnose.evidence;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipException;
import org.etcdbench.cluster.bolt.BoltFile;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextStream;
import org.etcdbench.core.util.BoundedLines;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.log.LogException;
import org.etcdbench.diagnose.rules.ClusterDiagnosis.Skipped;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.snapshot.SnapshotReader;
import org.jspecify.annotations.Nullable;

/** Reads files, and keeps track of which had evidence, which had none and which were unreadable. */
final class FileReadings {
  private static final String FORMATS =
      "diagnose reads etcd's logs, a snapshot, a dump of /metrics, the output of fio, or the table, text or JSON of etcdctl endpoint status, health or hashkv, member list or alarm list";

  private static final String INSTEAD_OF_FIGURES =
      "a dump of /metrics, or use --endpoints or --prometheus";

  /** A binary file has several NULs within this many characters. A log may only begin with some. */
  private static final int PROBE_CHARS = 512;

  private static final int MAX_NAMED = 3;

  private final Collected collected;
  private final Conclusions found;
  private final Set<String> inputs = new LinkedHashSet<>();
  private final List<Skipped> skipped = new ArrayList<>();
  private final List<Snapshot> snapshots = new ArrayList<>();

  /** The files that could not be read, by the reason. */
  private final SetMultimap<String, String> unreadable = LinkedHashMultimap.create();

  /** The first line of pasted figures that no reader took, by file. */
  private final Map<String, Long> unreadFigures = new LinkedHashMap<>();

  /** Why the first file that the user named has no evidence. */
  private @Nullable EvidenceException firstWithout;

  /** Why a database was not read. */
  private @Nullable EvidenceException skippedDatabase;

  private boolean hasLogs;

  FileReadings(Collected collected, Conclusions found) {
    this.collected = collected;
    this.found = found;
  }

  /**
   * Reads a file to its end, and returns the formats that it has.
   *
   * @param named whether the user named it, and so can correct it
   */
  Set<EvidenceFormat> read(String source, InputStream in, boolean named)
      throws IOException, EvidenceException {
    BufferedInputStream content = new BufferedInputStream(in);
    if (!isDatabase(content)) {
      return readText(source, content, named);
    }
    // its pages are read in any order, and a temporary copy would put its secrets on another disk
    skipDatabase(
        source,
        "packed database",
        "is a database, which cannot be read from an archive or a pipe; unpack it, and pass the file itself");
    return Set.of(EvidenceFormat.DATABASE);
  }

  /** Leaves the stream at its start. */
  private static boolean isDatabase(BufferedInputStream in) throws IOException {
    byte[] start = new byte[BoltFile.SIGNATURE_BYTES];
    in.mark(start.length);
    try {
      in.readNBytes(start, 0, start.length);
    } catch (IOException e) {
      // the same error occurs again when the text is read
    }
    in.reset();
    return BoltFile.hasSignature(start);
  }

  /** Reads a regular file if it is a database, and returns whether it is. */
  boolean readDatabase(String source, Path file, boolean named, SnapshotReader reader)
      throws IOException, EvidenceException {
    try (InputStream in = new FileInputStream(file.toFile())) {
      if (!BoltFile.hasSignature(in.readNBytes(BoltFile.SIGNATURE_BYTES))) {
        return false;
      }
    }
    try {
      reader
          .read(source, file)
          .ifPresentOrElse(
              this::add,
              () ->
                  skipDatabase(
                      source,
                      "unrelated",
                      "is a bbolt database, but lacks etcd's buckets. " + FORMATS));
    } catch (IOException e) {
      String problem =
          e instanceof DamagedFileException
              ? "is truncated or damaged: "
                  + e.getMessage()
                  + ". Save it again with etcdctl snapshot save, or copy it while the member is stopped"
              : "cannot be read: " + e.getMessage();
      if (named) {
        throw new EvidenceException(source, problem);
      }
      unreadable(source, problem);
    }
    return true;
  }

  private void add(Snapshot snapshot) {
    snapshots.add(snapshot);
    inputs.add(snapshot.file() + " (" + EvidenceFormat.DATABASE.noun() + ")");
  }

  private void skipDatabase(String source, String reason, String problem) {
    skippedDatabase = new EvidenceException(source, problem);
    skipped.add(new Skipped(source, reason));
  }

  private Set<EvidenceFormat> readText(String source, InputStream in, boolean named)
      throws IOException, EvidenceException {
    EvidenceFile file = new EvidenceFile(source, named, collected);
    Optional<String> problem;
    boolean text = true;
    try {
      try {
        text = readLines(in, file);
        problem = Optional.empty();
      } catch (NoTextException e) {
        problem = Optional.of(String.valueOf(e.getMessage()));
      } catch (IOException e) {
        if (named && !(e instanceof EOFException || e instanceof ZipException)) {
          throw e;
        }
        problem = Optional.of("is truncated or damaged; copy it again");
      }
      file.end();
    } catch (LogException e) {
      throw new EvidenceException(source, e.problem());
    }
    file.formats().forEach(format -> inputs.add(source + " (" + format.noun() + ")"));
    hasLogs |= file.formats().contains(EvidenceFormat.LOG);
    file.unreadFigures().ifPresent(line -> unreadFigures.put(source, line));
    Optional<EvidenceException> badRow = file.badRow();
    if (badRow.isPresent() && named) {
      throw badRow.get();
    }
    problem =
        problem
            .or(file::unusable)
            .or(
                () ->
                    badRow.map(
                        any ->
                            "has a row of etcdctl that is cut short or altered; save the output again"));
    if (problem.isPresent() && named && file.formats().isEmpty()) {
      throw new EvidenceException(source, problem.get());
    } else if (problem.isPresent()) {
      unreadable(source, problem.get());
    } else if (file.formats().isEmpty() && file.unreadFigures().isEmpty()) {
      skip(source, file, text, named);
    }
    return file.formats();
  }

  /** Returns false for a binary file, of which nothing is read. */
  private static boolean readLines(InputStream in, EvidenceFile file)
      throws IOException, EvidenceException, LogException {
    BoundedLines lines = new BoundedLines(TextStream.open(in));
    int probed = 0;
    int nuls = 0;
    for (String line = lines.next(); line != null; line = lines.next()) {
      if (probed < PROBE_CHARS) {
        String start = CharMatcher.is('\0').trimLeadingFrom(line);
        String probe = Ascii.truncate(start, PROBE_CHARS - probed, "");
        nuls += CharMatcher.is('\0').countIn(probe);
        if (nuls > 1 && file.isWithoutEvidence()) {
          return false;
        }
        probed += probe.length();
      }
      file.read(line);
    }
    return true;
  }

  private void skip(String source, EvidenceFile file, boolean text, boolean named) {
    if (named && firstWithout == null) {
      String why = text ? file.whyNoLog() : "is a binary file";
      firstWithout = new EvidenceException(source, file.isClientLog() ? why : why + ". " + FORMATS);
    }
    String other = file.isClientLog() ? "client log" : "unrelated";
    skipped.add(new Skipped(source, text && file.isEmpty() ? "empty" : other));
  }

  void unreadable(String source, String problem) {
    unreadable.put(problem, source);
  }

  /** A file that could not be read may have had the evidence of a fault. */
  void reportUnreadable() {
    unreadable
        .asMap()
        .forEach(
            (problem, sources) ->
                found.missing(
                    "all of " + someOf(sources),
                    (sources.size() == 1 ? "It " : "Each ") + problem + "."));
    if (hasUnreadFigures()) {
      List<String> places =
          unreadFigures.entrySet().stream()
              .map(one -> one.getKey() + " (from line " + one.getValue() + ")")
              .toList();
      found.missing("the figures in " + someOf(places), "Add " + INSTEAD_OF_FIGURES + ".");
    }
  }

  private static String someOf(Collection<String> all) {
    List<String> names = new ArrayList<>(all.stream().limit(MAX_NAMED).toList());
    if (all.size() > MAX_NAMED) {
      names.add((all.size() - MAX_NAMED) + " more");
    }
    return Words.list(names);
  }

  boolean hasUnreadFigures() {
    return !unreadFigures.isEmpty();
  }

  void requireEvidence(String given) throws EvidenceException {
    if (!inputs.isEmpty()) {
      return;
    }
    if (!unreadable.isEmpty()) {
      Map.Entry<String, String> first = unreadable.entries().iterator().next();
      throw new EvidenceException(first.getValue(), first.getKey());
    }
    if (hasUnreadFigures()) {
      Map.Entry<String, Long> first = unreadFigures.entrySet().iterator().next();
      throw new EvidenceException(
          first.getKey() + ", line " + first.getValue(),
          "has figures that diagnose cannot read; pass " + INSTEAD_OF_FIGURES);
    }
    if (skippedDatabase != null) {
      throw skippedDatabase;
    }
    throw firstWithout != null && skipped.size() == 1
        ? firstWithout
        : new EvidenceException(
            given, "no evidence in " + Units.count(skipped.size(), "file") + ". " + FORMATS);
  }

  List<String> inputs() {
    return List.copyOf(inputs);
  }

  List<Snapshot> snapshots() {
    return List.copyOf(snapshots);
  }

  List<Skipped> skipped() {
    return List.copyOf(skipped);
  }

  boolean hasLogs() {
    return hasLogs;
  }
}
