package org.etcdbench.imports;

import com.google.common.base.Ascii;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.util.Words;
import org.etcdbench.imports.benchmark.OriginalLayout;
import org.jspecify.annotations.Nullable;

/**
 * Parses the output of etcd's {@code benchmark}: summaries mixed with progress bars, gRPC messages
 * and command lines. Not thread-safe.
 */
final class BenchmarkText {
  private static final String NUMBER = "(\\d+(?:\\.\\d+)?(?:e[+-]?\\d{1,3})?)";
  private static final Pattern START = Pattern.compile("\\s*Summary:\\s*");
  private static final Pattern SECONDS =
      Pattern.compile("\\s*(Total|Slowest|Fastest|Average|Stddev):\\s+" + NUMBER + " secs\\.\\s*");
  private static final Pattern PER_SEC = Pattern.compile("\\s*Requests/sec:\\s+" + NUMBER + "\\s*");
  private static final Pattern BUCKET =
      Pattern.compile("\\s*" + NUMBER + " \\[(\\d{1,18})\\]\\s*\\|.*");
  private static final Pattern PERCENTILE =
      Pattern.compile("\\s*(\\d{1,2}(?:\\.\\d)?)% in " + NUMBER + " secs\\.\\s*");
  private static final Pattern ERROR = Pattern.compile("\\s*\\[(\\d{1,18})\\]\\s+(\\S.*)");
  private static final String HISTOGRAM = "Response time histogram:";
  private static final Pattern HEADING =
      Pattern.compile(
          "\\s*(Response time histogram|Latency distribution|Sample in one second.*):\\s*");
  private static final Pattern ERRORS = Pattern.compile("\\s*Error distribution:\\s*");
  private static final Pattern SAMPLE = Pattern.compile("UNIX-SECOND,.*|\\d{10},.*");
  private static final Pattern ELLIPSIS = Pattern.compile("\\s*[(\\[]?(?:\\.{3,}|\u2026+)[)\\]]?");
  private static final int MAX_ERROR_CHARS = 200;
  private static final Pattern READS =
      Pattern.compile("bench with (linearizable|serializable) range");
  private static final Pattern PART =
      Pattern.compile("\\s*(?:Total (?<mixed>Read|Write) Ops: \\d+|(?<other>.*) summary:)\\s*");

  /** A user's title that resembles the heading of a part. */
  private static final Pattern TITLE =
      Pattern.compile("(?i)[#\\s]*(?:read|write|range|get)s? summary:\\s*");

  /** Matches the start of a summary line, to detect lines that were truncated or edited. */
  private static final Pattern SUMMARY_LINE =
      Pattern.compile(
          "\\s*(Total|Slowest|Fastest|Average|Stddev|Requests/sec):.*|\\s*[\\d.]+% in.*"
              + "|\\s*(Response time|Latency distr).*");

  private static final Set<String> PARTS_OF_REQUESTS =
      Set.of("", "Read", "Write", "Put", "Get during watch");
  private static final Set<String> PARTS_OF_WATCH =
      Set.of("Watch creation", "Watch events received");

  private final String file;
  private final Notes notes;
  private final List<RowDraft> rows = new ArrayList<>();
  private final OutputTitles titles;
  private final BenchmarkCommands commands;
  private final List<BenchmarkOutput.Part> parts = new ArrayList<>();
  private @Nullable String consistency;
  private String part = "";
  private @Nullable Summary open;
  private int openedAt;

  /** The number of the last line with text, which a cut may have shortened. */
  private int lastLine;

  private BenchmarkText(String file, Notes notes) {
    this.file = file;
    this.notes = notes;
    this.titles = new OutputTitles(file, notes);
    this.commands = new BenchmarkCommands(file, notes, titles);
  }

  /** A fast check for whether the text might contain a summary. */
  static boolean mayBeIn(String text) {
    return text.contains("Summary:") || text.contains("Error distribution:");
  }

  /** Whether the lines contain a summary, which may have lost its first lines. */
  static boolean in(List<String> lines) {
    List<String> shown = shown(lines);
    return has(shown, START)
        || has(shown, ERRORS)
        || (has(shown, PER_SEC) && (has(shown, SECONDS) || has(shown, HEADING)));
  }

  /** Whether the lines contain a summary's throughput. By itself, it may also be in a table. */
  static boolean hasThroughput(List<String> lines) {
    return has(shown(lines), PER_SEC);
  }

  private static boolean has(List<String> lines, Pattern line) {
    return lines.stream().anyMatch(line.asMatchPredicate());
  }

  /**
   * Parses one row per summary.
   *
   * @throws ImportException with the file and line of the error
   */
  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    BenchmarkText text = new BenchmarkText(file, notes);
    List<String> shown = shown(lines);
    text.lastLine =
        IntStream.range(0, shown.size()).filter(i -> !shown.get(i).isBlank()).max().orElse(0) + 1;
    StringBuilder continued = new StringBuilder();
    for (int i = 0; i < shown.size(); i++) {
      // strip the shell's continuation prompt
      String line = continued.isEmpty() ? shown.get(i) : shown.get(i).replaceFirst("^\\s*>\\s", "");
      if (line.endsWith("\\")) {
        continued.append(line, 0, line.length() - 1).append(' ');
      } else {
        text.take(continued + line, i + 1);
        continued.setLength(0);
      }
    }
    text.close();
    text.endOutput();
    if (text.rows.isEmpty()) {
      throw text.commands
          .firstSkipped()
          .orElseGet(
              () -> new ImportException(file, "contains no summary from etcd's benchmark tool"));
    }
    return text.rows;
  }

  private static List<String> shown(List<String> lines) {
    return LogPrefix.removed(lines.stream().map(BenchmarkText::shown).toList());
  }

  /** Keeps only the text after the last carriage return, as a terminal would. */
  private static String shown(String line) {
    String plain = line.stripTrailing();
    return plain.substring(plain.lastIndexOf('\r') + 1);
  }

  private void take(String line, int number) throws ImportException {
    if (START.matcher(line).matches()) {
      open(number);
    } else if (ERRORS.matcher(line).matches()) {
      if (open == null || open.hasFailures()) {
        open(number);
      }
      require(number).failures();
    } else if (!takeFigure(line, number)) {
      if (!HEADING.matcher(line).matches()
          && (SUMMARY_LINE.matcher(line).matches() || isTruncatedHeading(line))
          && !(number == lastLine && open != null && open.interrupt())) {
        throw new ImportException(
            place(number),
            "the line is truncated or is not in the format of etcd's benchmark tool"
                + (notes.mayQuote(number) ? ": '" + Secrets.hiddenInQuote(line) + "'" : ""));
      }
      takeOther(line, number);
    }
  }

  /** Whether the output ends within a heading. */
  private boolean isTruncatedHeading(String line) {
    return open != null && !line.isBlank() && HISTOGRAM.startsWith(line.strip());
  }

  private void open(int number) throws ImportException {
    close();
    open = new Summary();
    openedAt = number;
  }

  /** The summary of a main figure. A new one begins if the figure cannot belong to the open one. */
  private Summary summaryWith(String figure, int number) throws ImportException {
    if (open == null || !open.awaits(figure)) {
      open(number);
    }
    return require(number);
  }

  private Summary require(int number) throws ImportException {
    Summary summary = open;
    if (summary == null) {
      throw new ImportException(
          place(number), "the line is outside a Summary section: the preceding output is missing");
    }
    return summary;
  }

  private String place(int number) {
    return file + ", line " + number;
  }

  private boolean takeFigure(String line, int number) throws ImportException {
    Matcher seconds = SECONDS.matcher(line);
    Matcher perSec = PER_SEC.matcher(line);
    Matcher bucket = BUCKET.matcher(line);
    Matcher percentile = PERCENTILE.matcher(line);
    Matcher error = ERROR.matcher(line);
    if (seconds.matches()) {
      notes.read(number);
      summaryWith(seconds.group(1), number)
          .second(seconds.group(1), new BigDecimal(seconds.group(2)));
    } else if (perSec.matches()) {
      notes.read(number);
      summaryWith(Summary.PER_SEC, number).perSec(new BigDecimal(perSec.group(1)));
    } else if (percentile.matches()) {
      notes.read(number);
      require(number)
          .percentile(new BigDecimal(percentile.group(1)), new BigDecimal(percentile.group(2)));
    } else if (open != null && bucket.matches()) {
      open.bucket(Long.parseLong(bucket.group(2)));
    } else if (open != null && open.hasFailures() && error.matches()) {
      open.error(
          Long.parseLong(error.group(1)),
          Ascii.truncate(Secrets.hiddenInQuote(error.group(2)), MAX_ERROR_CHARS, "..."));
    } else {
      return false;
    }
    return true;
  }

  private void takeOther(String line, int number) throws ImportException {
    Matcher heading = HEADING.matcher(line);
    if (heading.matches() && open != null) {
      open.heading(heading.group(1));
    }
    if (line.isBlank()
        || heading.matches()
        || SAMPLE.matcher(line).matches()
        || ELLIPSIS.matcher(line).matches()) {
      notes.read(number);
      return;
    }
    if (line.strip().startsWith(OriginalLayout.UPPER_BOUNDS)) {
      notes.warn(place(number) + ": " + line.strip());
      return;
    }
    Optional<BenchmarkCall> called = BenchmarkCall.on(line);
    Matcher reads = READS.matcher(line.strip());
    Matcher named = PART.matcher(line);
    close();
    if (called.isPresent() || reads.matches()) {
      endOutput();
      consistency = reads.matches() ? reads.group(1) : null;
      part = "";
    } else if (named.matches() && !TITLE.matcher(line).matches()) {
      part = named.group("mixed") == null ? named.group("other").strip() : named.group("mixed");
    } else if (parts.isEmpty() && !line.strip().equals("Details:")) {
      titles.take(line, number);
    }
    commands.read(line, number);
    called.ifPresent(call -> commands.add(call, number));
  }

  private void close() throws ImportException {
    Summary summary = open;
    if (summary == null) {
      return;
    }
    open = null;
    if (part.equals("Watch events") && !rows.isEmpty()) {
      notes.warn(
          place(openedAt) + ": skipped the watch events, because only requests can be imported");
      part = "";
      return;
    }
    if (PARTS_OF_WATCH.contains(part)) {
      endOutput();
      commands.skipWatch(openedAt);
      part = "";
      return;
    }
    RowDraft row = row(summary);
    if (!part.equals("Write")) {
      endOutput();
    }
    parts.add(new BenchmarkOutput.Part(part, summary, row));
    // the writes of txn-mixed follow its reads
    if (!part.equals("Read")) {
      endOutput();
    }
    part = "";
  }

  private RowDraft row(Summary summary) throws ImportException {
    Optional<String> missing = summary.missing();
    if (missing.isPresent()) {
      throw new ImportException(
          place(openedAt), "the output is truncated: this summary has no " + missing.get());
    }
    if (!PARTS_OF_REQUESTS.contains(part)) {
      throw new ImportException(
          place(openedAt),
          "'"
              + part
              + " summary' is not known to measure requests; remove that heading if it does");
    }
    RowDraft row = new RowDraft(place(openedAt));
    try {
      summary.apply(row.figures());
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new ImportException(place(openedAt), String.valueOf(e.getMessage()));
    }
    if (!summary.failure().isEmpty()) {
      row.failure(summary.failure());
      notes.warn(place(openedAt) + ": requests failed with '" + summary.failure() + "'");
    }
    if (!summary.absentTimes().isEmpty()) {
      notes.warn(
          place(openedAt)
              + ": this summary lacks "
              + Words.list(summary.absentTimes())
              + "; its other figures are imported");
    }
    Optional<String> incomplete = summary.incomplete();
    if (incomplete.isPresent()) {
      notes.warn(
          place(openedAt)
              + ": this summary is cut "
              + incomplete.get()
              + ", so percentiles and failed requests may be missing");
    } else if (!summary.counted()) {
      notes.warn(
          place(openedAt)
              + ": this summary has no histogram, so the numbers of total and failed requests are unknown");
    }
    return row;
  }

  private void endOutput() throws ImportException {
    if (!parts.isEmpty()) {
      if (commands.pair(new BenchmarkOutput(consistency, parts))) {
        parts.forEach(one -> rows.add(one.row()));
      }
      parts.clear();
      consistency = null;
    }
  }
}
