package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.util.Printable;

/** Renders all reports in memory, then writes each file atomically. */
final class ReportFiles {
  /** Result IDs that are safe as directory names: no path traversal. */
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

  private final Map<Path, String> contents;

  private ReportFiles(Map<Path, String> contents) {
    this.contents = Collections.unmodifiableMap(new LinkedHashMap<>(contents));
  }

  /**
   * Renders the reports. With several results, each gets a subdirectory named after its ID.
   *
   * @param directory need not exist
   * @throws UsageException if {@code directory} is a file, two results have the same ID, or a
   *     report must not replace the file with its name
   */
  static ReportFiles of(Path directory, List<LoadedResult> results, List<ReportFormat> formats) {
    Map<Path, String> contents = new LinkedHashMap<>();
    Set<String> ids = new TreeSet<>();
    for (LoadedResult kept : results) {
      BenchResult result = kept.result();
      if (!ids.add(result.id())) {
        throw new UsageException("--out: two of the results have the same id: " + result.id());
      }
      Path of = results.size() == 1 ? directory : directory.resolve(checked(result.id()));
      SideFiles.checkDirectory("--out", of);
      Set<String> beside = beside(formats, of);
      for (ReportFormat format : formats) {
        Path file = of.resolve(format.fileName());
        Optional<String> refusal = OutputKind.ofFormat(format.name()).refusal(file);
        if (refusal.isPresent()) {
          throw new UsageException("--out: " + refusal.get());
        }
        contents.put(file, text(format, kept, beside));
      }
    }
    return new ReportFiles(contents);
  }

  private static String checked(String id) {
    if (!ID.matcher(id).matches()) {
      throw new UsageException(
          "--out: a result's id must match " + ID + " to name a directory, got: '" + id + "'");
    }
    return id;
  }

  /** Returns the names of the existing and planned files in the directory. */
  private static Set<String> beside(List<ReportFormat> formats, Path directory) {
    Set<String> names = new TreeSet<>();
    formats.forEach(format -> names.add(format.fileName()));
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        files.forEach(file -> names.add(String.valueOf(file.getFileName())));
      } catch (IOException e) {
        throw new FailedException("cannot read " + directory + ": " + e.getMessage(), e);
      }
    }
    return names;
  }

  private static String text(ReportFormat format, LoadedResult kept, Set<String> beside) {
    StringBuilder text = new StringBuilder();
    try {
      kept.write(format, beside, text);
    } catch (IOException e) {
      throw new FailedException("cannot write " + format.name() + ": " + e.getMessage(), e);
    }
    return Printable.of(text);
  }

  /** The files, in the order in which they are written. */
  Set<Path> paths() {
    return contents.keySet();
  }

  /** Writes the files, replacing existing ones. */
  void write() {
    try {
      for (Map.Entry<Path, String> file : contents.entrySet()) {
        AtomicFile.replace(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new FailedException(String.valueOf(e.getMessage()), e);
    }
  }
}
