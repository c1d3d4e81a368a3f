package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.text.TextFile;
import org.jspecify.annotations.Nullable;

/** Converts another tool's output into result rows. Thread-safe. */
public final class Importer {
  /**
   * A Markdown code fence, common in output copied from chats and web pages. Three tildes below
   * three letters underline a title.
   */
  private static final Pattern FENCE =
      Pattern.compile("(?m)^(?:[ \\t>]*```|(?<!^\\w{3}\\n)[ \\t>]*~~~)[\\w-]*[ \\t]*$");

  /** One frame of the progress bar of etcd's tools, such as {@code 5 / 60 [-->___] 8.33% 1 p/s}. */
  private static final Pattern PROGRESS =
      Pattern.compile(
          "(?<!\\d)\\d{1,12}+ / \\d{1,12}+ (?:\\[[-_>]{0,1000}+\\] )?[\\d.]{1,7}+% (?:\\?|\\d{1,12}+) p/s {0,1000}+");

  /** Twice the maximum number of tests in a profile. */
  private static final int MAX_LINES = 20_000;

  /** Bounds parsing time, since some patterns are quadratic in the line length. */
  private static final int MAX_LINE_CHARS = 4000;

  private final GivenKeys given;
  private final @Nullable ImportFormat forced;
  private final Meanings meanings;

  /**
   * Creates an importer.
   *
   * @param given defaults for all rows
   * @param forced the input format; null to detect it
   */
  public Importer(GivenKeys given, @Nullable ImportFormat forced) {
    this(Objects.requireNonNull(given, "given is null"), forced, Meanings.NONE);
  }

  private Importer(GivenKeys given, @Nullable ImportFormat forced, Meanings meanings) {
    this.given = given;
    this.forced = forced;
    this.meanings = meanings;
  }

  /**
   * Returns an importer that gives headings and cells of tables these meanings. It refuses files in
   * which one of the words does not occur.
   *
   * @param assignments such as {@code Threads=clients} or {@code Primary=leader}
   * @throws IllegalArgumentException if an assignment is invalid
   */
  public Importer withMeanings(List<String> assignments) {
    return new Importer(given, forced, Meanings.parse(assignments));
  }

  /**
   * Parses files for one result. Repeated outputs of a command become one row, which belongs to the
   * file with the first of them.
   *
   * @param files the name and the content of each file
   * @throws ImportException with the location of the error
   */
  public List<ImportedFile> read(List<Map.Entry<String, String>> files) throws ImportException {
    List<Parsed> parsed = new ArrayList<>();
    for (Map.Entry<String, String> file : files) {
      Notes notes = new Notes();
      try {
        parsed.add(parse(file.getKey(), file.getValue(), notes));
      } catch (ImportException e) {
        throw withUnknownWords(e, notes);
      }
    }
    meanings.requireApplied(
        parsed.stream()
            .flatMap(file -> file.notes().applied().stream())
            .collect(Collectors.toSet()));
    List<RowDraft> all = parsed.stream().flatMap(file -> file.drafts().stream()).toList();
    checkSizes(parsed, all);
    OutputVariants.add(all);
    TableVariants.add(all);
    EndpointTargets.add(all);
    Map<RowDraft, List<RowDraft>> byFirstRun = new HashMap<>();
    Repetitions.tests(all).forEach(runs -> byFirstRun.put(runs.get(0), runs));
    List<ImportedFile> imported = new ArrayList<>();
    for (Parsed file : parsed) {
      try {
        imported.add(build(file, byFirstRun));
      } catch (ImportException e) {
        throw withUnknownWords(e, file.notes());
      }
    }
    return List.copyOf(imported);
  }

  private void checkSizes(List<Parsed> parsed, List<RowDraft> all) throws ImportException {
    boolean anyStated = parsed.stream().anyMatch(file -> !file.notes().sizes().isEmpty());
    for (Parsed file : parsed) {
      try {
        new ClusterSizes(file.name(), file.format(), file.notes())
            .require(file.drafts(), all, anyStated);
      } catch (ImportException e) {
        throw withUnknownWords(e, file.notes());
      }
    }
    if (!parsed.isEmpty()) {
      ClusterSizes.warnOfDifferentLists(all, parsed.get(0).notes());
    }
  }

  /** If a meaning can resolve the error, one command can give the unread columns theirs too. */
  private ImportException withUnknownWords(ImportException error, Notes notes) {
    return error.unknownWords().isEmpty()
        ? error
        : new ImportException(
            error,
            spelled(Stream.concat(error.unknownWords().stream(), notes.unreadColumns().stream())));
  }

  private List<UnknownWord> spelled(Stream<UnknownWord> words) {
    return words.map(meanings::spelled).distinct().toList();
  }

  private record Parsed(String name, ImportFormat format, List<RowDraft> drafts, Notes notes) {}

  private ImportedFile build(Parsed file, Map<RowDraft, List<RowDraft>> byFirstRun)
      throws ImportException {
    Notes notes = file.notes();
    List<ScenarioResult> rows = new ArrayList<>();
    for (RowDraft draft : file.drafts()) {
      List<ScenarioResult> runs = new ArrayList<>();
      for (RowDraft run : byFirstRun.getOrDefault(draft, List.of())) {
        runs.add(run.row());
      }
      if (runs.size() > 1 && draft.origin().isPresent()) {
        notes.warn(
            "outputs of the same command are taken as runs of one test; if the cluster changed between them, give each a title, such as '# after defrag'");
      }
      if (!runs.isEmpty()) {
        rows.add(Repetitions.combined(runs));
      }
    }
    DistinctRows.check(
        rows, DistinctRows.advice(file.format()) + notes.unread(), notes.unreadColumns());
    checkVersion(notes);
    return new ImportedFile(
        file.name(),
        file.format(),
        rows,
        notes.etcdVersions(),
        notes.warnings(),
        notes.readings(),
        notes.sizes(),
        spelled(notes.unknownWords().stream()));
  }

  private Parsed parse(String name, String content, Notes notes) throws ImportException {
    String text = withoutProgress(FENCE.matcher(TextFile.plain(content)).replaceAll(""));
    if (text.isBlank()) {
      throw new ImportException(name, "the file is empty");
    }
    List<String> all = List.of(text.split("\n", -1));
    if (all.size() > MAX_LINES && !isToolOutput(text)) {
      throw new ImportException(
          name,
          "has "
              + all.size()
              + " lines, but the limit for tables is "
              + MAX_LINES
              + "; each row must describe one test, not one request");
    }
    boolean json = text.stripLeading().startsWith("{");
    List<String> shown = LogPrefix.removed(withoutLongLines(name, all, json ? new Notes() : notes));
    notes.unquotable(ShellSession.linesIn(shown));
    List<String> lines = UnderlinedTitles.asHeadings(PastedDiagnostics.removed(name, shown, notes));
    Tables tables = new Tables(name, given, meanings, notes);
    ImportFormat format =
        forced == null ? new FormatDetector(text, lines, tables).format() : forced;
    List<RowDraft> drafts = drafts(format, text, lines, tables);
    new ContextKeys(name, given, notes).complete(drafts);
    new ClusterSizes(name, format, notes).assign(drafts, given);
    for (RowDraft draft : drafts) {
      draft.complete(given, notes);
    }
    if (drafts.isEmpty()) {
      throw new ImportException(
          name,
          "the file has no data rows"
              + (forced == null ? "" : " in this format; omit --from to detect the format"));
    }
    UnreadThroughputs.warn(name, lines, drafts, notes);
    return new Parsed(name, format, drafts, notes);
  }

  /** Tools may log a line for each failed request, so their output has no line limit. */
  private static boolean isToolOutput(String text) {
    return BenchmarkText.mayBeIn(text) || CheckPerfText.in(text) || YcsbText.in(text);
  }

  /** Removes progress bar frames, which share a line with the next output when redirected. */
  private static String withoutProgress(String text) {
    return text.contains(" p/s") ? PROGRESS.matcher(text).replaceAll("") : text;
  }

  /** Blanks overlong lines, such as embedded images. JSON parsing uses the original text. */
  private static List<String> withoutLongLines(String name, List<String> all, Notes notes)
      throws ImportException {
    List<String> lines = new ArrayList<>(all);
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).length() > MAX_LINE_CHARS) {
        // a progress bar redraws its line after each carriage return
        String line = lines.get(i).stripTrailing();
        String shown = line.substring(line.lastIndexOf('\r') + 1);
        String place = name + ", line " + (i + 1);
        if (shown.length() <= MAX_LINE_CHARS) {
          lines.set(i, shown);
        } else if (shown.stripLeading().startsWith("|")) {
          throw new ImportException(
              place,
              "a row may have at most "
                  + MAX_LINE_CHARS
                  + " characters; remove columns that are not needed");
        } else {
          notes.warn(
              place + ": skipped, because it has more than " + MAX_LINE_CHARS + " characters");
          lines.set(i, "");
        }
      }
    }
    return lines;
  }

  private void checkVersion(Notes notes) {
    String version = given.etcdVersion();
    List<String> said = notes.etcdVersions();
    if (said.size() > 1) {
      notes.warn(
          "the rows come from different etcd versions ("
              + String.join(", ", said)
              + "), which may explain differences between them");
    }
    if (!version.isEmpty() && !said.isEmpty() && !said.equals(List.of(version))) {
      notes.warn(
          "-p etcd_version does not override the version in the file: etcd "
              + String.join(", ", said));
    }
  }

  private List<RowDraft> drafts(ImportFormat format, String text, List<String> lines, Tables tables)
      throws ImportException {
    String name = tables.file();
    Notes notes = tables.notes();
    return switch (format) {
      case BENCHMARK -> BenchmarkText.rows(name, lines, notes);
      case PERFDASH -> PerfdashJson.rows(name, PerfdashJson.parse(name, text), notes);
      case MARKDOWN -> tables.rows(MarkdownTables.of(name, lines, notes));
      case DBTESTER -> DbtesterText.rows(name, lines, notes);
      case CHECK_PERF -> CheckPerfText.rows(name, lines, notes);
      case GO_YCSB -> YcsbText.rows(name, lines, notes);
      case RW_HEATMAPS -> HeatmapCsv.rows(name, lines, notes);
      case CSV -> tables.rows(CsvTables.of(name, lines, meanings, notes));
    };
  }
}
