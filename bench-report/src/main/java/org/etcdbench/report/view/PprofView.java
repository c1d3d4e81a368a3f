package org.etcdbench.report.view;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.PprofKind;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;

/**
 * The {@code go tool pprof} commands that compare the profiles of two results.
 *
 * @param base the {@link PprofKind#DIRECTORY} of the baseline
 * @param other that of the other result
 */
public record PprofView(Path base, Path other) {

  /** {@code -diff_base} takes one file, so the first command merges the baseline's profiles. */
  private static final String DIFF =
      "go tool pprof -proto %1$s > %2$s\ngo tool pprof -top -nodecount=20 %3$s -diff_base %2$s %4$s";

  /** Covers the tests that both results have profiles of. */
  public Document document() throws IOException {
    List<String> before = tests(base);
    List<String> after = tests(other);
    List<String> shared = before.stream().filter(after::contains).toList();
    String title = "Profiles from " + name(base) + " to " + name(other);
    if (shared.isEmpty()) {
      return Document.of(title, List.of(new Block.Prose("No test has profiles in both results.")));
    }
    List<String> tests =
        before.equals(after) ? List.of("*") : shared.stream().map(ShellWords::quoted).toList();
    return Document.of(
        title,
        List.of(
            new Block.Prose("Functions whose share of the CPU time changed:"),
            // a timed test serves fewer requests in the slower build, so only shares are comparable
            commands(tests, PprofKind.CPU, "-cum -normalize"),
            new Block.Prose("Functions that hold more or less of the heap:"),
            commands(tests, PprofKind.HEAP, "-sample_index=inuse_space")));
  }

  private static List<String> tests(Path profiles) throws IOException {
    try (Stream<Path> entries = Files.list(profiles)) {
      return entries
          .filter(Files::isDirectory)
          .map(test -> profiles.relativize(test).toString())
          .sorted()
          .toList();
    }
  }

  private static Path name(Path profiles) {
    return profiles.getName(Math.max(0, profiles.getNameCount() - 2));
  }

  private Block commands(List<String> tests, PprofKind kind, String options) {
    String merged = ShellWords.quoted(base.resolve("all" + kind.suffix()).toString());
    return new Block.Verbatim(
        "", DIFF.formatted(globs(base, tests, kind), merged, options, globs(other, tests, kind)));
  }

  private static String globs(Path profiles, List<String> tests, PprofKind kind) {
    return tests.stream()
        .map(test -> ShellWords.quoted(profiles.toString()) + "/" + test + "/*" + kind.suffix())
        .collect(Collectors.joining(" "));
  }
}
