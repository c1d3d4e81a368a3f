package org.etcdbench.report.internal.view.pprof;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.internal.PprofKind;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.view.pprof.ShareChanges.Pair;
import org.etcdbench.report.summary.ResultCommand;

/**
 * Shows the functions whose share of CPU time or of the heap changed between two results.
 *
 * @param base the {@link PprofKind#DIRECTORY} of the baseline
 * @param other that of the other result
 */
public record PprofView(Path base, Path other) {

  private static final double PERCENT = 100;
  private static final String DIFF =
      "go tool pprof -proto %1$s > %2$s\n"
          + "go tool pprof -top -cum -normalize -sample_index=%3$s -diff_base %2$s %4$s";

  /** Compares the tests that both results have. The message of a failure names the file. */
  public Document document() throws IOException {
    List<Block> blocks = new ArrayList<>(compare("CPU time", PprofKind.CPU, "cpu"));
    blocks.addAll(compare("Heap in use", PprofKind.HEAP, "inuse_space"));
    blocks.addAll(compare("Heap allocated", PprofKind.HEAP, "alloc_space"));
    return Document.of("Profiles from " + name(base) + " to " + name(other), blocks);
  }

  private static Path name(Path profiles) {
    return profiles.getName(Math.max(0, profiles.getNameCount() - 2));
  }

  private List<Block> compare(String title, PprofKind kind, String type) throws IOException {
    List<Pair> tests = new ArrayList<>();
    try (Stream<Path> directories = Files.list(base)) {
      for (Path before : directories.sorted().toList()) {
        Path after = other.resolve(base.relativize(before));
        if (Files.isDirectory(before) && Files.isDirectory(after)) {
          tests.add(new Pair(read(before, kind, type), read(after, kind, type)));
        }
      }
    }
    Pair all = Pair.merge(tests);
    long samples = Math.round(Math.min(all.before().samples(), all.after().samples()));
    if (samples == 0) {
      return List.of(new Block.Prose(title + ": not compared; no test has samples in both."));
    }
    List<List<String>> rows = ShareChanges.find(tests).stream().map(f -> row(f, all)).toList();
    List<String> headings = List.of(title + ", including callees", "Before", "After");
    Block changes =
        rows.isEmpty()
            ? new Block.Prose(
                title + ": no change beyond noise in " + Units.number(samples) + " samples.")
            : Table.of("", "", headings, 1, rows);
    String merged = ResultCommand.quoted(base.resolve("all" + kind.suffix()).toString());
    String command = DIFF.formatted(glob(base, kind), merged, type, glob(other, kind));
    return rows.isEmpty() && kind == PprofKind.HEAP
        ? List.of(changes)
        : List.of(changes, new Block.Verbatim("", command));
  }

  private static Shares read(Path test, PprofKind kind, String type) throws IOException {
    List<Shares.Stack> stacks = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(test, "*" + kind.suffix())) {
      for (Path file : files) {
        stacks.addAll(PprofReader.read(file, type));
      }
    }
    return Shares.of(stacks);
  }

  private static List<String> row(String function, Pair all) {
    return List.of(
        // removes the import path, but not the package or the paths of type arguments
        function.replaceFirst("^[^\\[(]*/(?!v\\d+\\.)", ""),
        Units.percent(PERCENT * all.before().share(function), 1),
        Units.percent(PERCENT * all.after().share(function), 1));
  }

  private static String glob(Path directory, PprofKind kind) {
    return ResultCommand.quoted(directory.toString()) + "/*/*" + kind.suffix();
  }
}
