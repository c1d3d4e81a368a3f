package org.etcdbench.imports;

import static org.etcdbench.imports.CheckPerfOutput.PASSING;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.CheckPerfOutput.Failures;
import org.jspecify.annotations.Nullable;

/** Parses the output of {@code etcdctl check perf}, as in {@code check.go} of 3.2 to 3.7. */
final class CheckPerfText {
  private static final Pattern THROUGHPUT =
      Pattern.compile("(?:PASS: Throughput is|(FAIL): Throughput too low:) (\\d{1,9}) writes/s");
  private static final Pattern ERRORS = Pattern.compile("FAIL: ERROR\\(.*\\) -> (\\d{1,12})$");
  private static final Pattern COMMAND = Pattern.compile("\\bcheck\\s+(?:\\S+\\s+){0,20}?perf\\b");
  private static final Pattern LOAD = Pattern.compile("--load[=\\s]+([^\\s;]+)");
  private static final Pattern PREFIX = Pattern.compile("--prefix[=\\s]+(\\S+)");
  private static final Pattern ENDPOINTS = Pattern.compile("--endpoints[=\\s]+(\\S+)");
  private static final String DEFAULT_PREFIX = "/etcdctl-check-perf/";
  private static final int KEY_BYTES = 256;
  private static final int VALUE_BYTES = 1024;

  private static final double RATE_TOLERANCE = 1.05;

  /** A load of the check; each client has its own connection. */
  private record Load(String name, String longName, int perSec, int clients) {}

  private static final List<Load> LOADS =
      List.of(
          new Load("s", "small", 150, 50),
          new Load("m", "medium", 1000, 200),
          new Load("l", "large", 8000, 500),
          new Load("xl", "xLarge", 15_000, 1000));

  private final String file;
  private final Notes notes;
  private final OutputTitles titles;
  private final List<RowDraft> rows = new ArrayList<>();
  private @Nullable String command;
  private boolean commandUsed;
  private @Nullable Open open;
  private Failures failures = Failures.NONE;

  /** An output whose last line may still follow. */
  private record Open(RowDraft row, CheckPerfOutput output, OptionalInt rate) {}

  private CheckPerfText(String file, Notes notes) {
    this.file = file;
    this.notes = notes;
    this.titles = new OutputTitles(file, notes);
  }

  static boolean in(String text) {
    return text.contains(" writes/s") && THROUGHPUT.matcher(text).find();
  }

  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    CheckPerfText text = new CheckPerfText(file, notes);
    StringBuilder continued = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      continued.append(line, 0, line.length() - (line.endsWith("\\") ? 1 : 0)).append(' ');
      if (!line.endsWith("\\")) {
        text.take(continued.toString().strip(), i + 1);
        continued.setLength(0);
      }
    }
    text.close();
    if (text.rows.isEmpty()) {
      throw new ImportException(
          file, "contains no output of etcdctl check perf, such as 'Throughput is 150 writes/s'");
    }
    return text.rows;
  }

  private void take(String line, int number) throws ImportException {
    if (line.isEmpty() || (open != null && open.output().take(line))) {
      return;
    }
    Matcher throughput = THROUGHPUT.matcher(line);
    Matcher failed = ERRORS.matcher(line);
    if (throughput.find()) {
      notes.read(number);
      close();
      start(Integer.parseInt(throughput.group(2)), throughput.group(1) == null, number);
    } else if (failed.find()) {
      long count = failures.count() + Long.parseLong(failed.group(1));
      failures = new Failures(true, count, failures.cleanup());
    } else if (line.contains("FAIL: too many errors")) {
      failures = new Failures(true, failures.count(), failures.cleanup());
    } else if (line.contains("FAIL: Cleanup failed")) {
      failures = new Failures(failures.any(), failures.count(), true);
    } else if (COMMAND.matcher(line).find() && !isHeadingOnly(line)) {
      close();
      command = line.replaceAll("[\"'`“”‘’]", "");
      commandUsed = false;
      failures = Failures.NONE;
    } else {
      titles.take(line, number);
    }
  }

  /** Whether the line is a title such as {@code ## check perf after defrag}. */
  private static boolean isHeadingOnly(String line) {
    return line.startsWith("##") && !line.contains("etcdctl") && !line.contains("--");
  }

  private void close() throws ImportException {
    Open last = open;
    open = null;
    if (last != null) {
      last.output().apply(last.row(), last.rate());
    }
  }

  private void start(int perSec, boolean passed, int number) throws ImportException {
    RowDraft row = new RowDraft(file + ", line " + number);
    row.scenario().put(ScenarioKey.OPERATION, Operation.PUT.label());
    row.scenario().put(ScenarioKey.VALUE_SIZE, Integer.toString(VALUE_BYTES));
    row.scenario().keyOrder(KeyOrder.UNIFORM);
    row.scenario().addVariant("check perf");
    String typed = command;
    OptionalInt rate = typed == null ? OptionalInt.empty() : apply(typed, perSec, passed, row);
    if (typed == null) {
      notes.warn(
          row.source()
              + ": without the command line, the rate and the clients of the check are unknown");
    } else if (commandUsed && rate.isPresent()) {
      notes.warn(file + ": outputs without a command line get the settings of the one before");
    }
    Optional<String> endpoints = option(ENDPOINTS, Objects.requireNonNullElse(typed, ""));
    titles.describe(
        row,
        endpoints.map(list -> Map.of(Origin.ENDPOINTS, list)).orElse(Map.of()),
        rate.isPresent() && endpoints.filter(Origin::varies).isEmpty());
    rows.add(row);
    open = new Open(row, new CheckPerfOutput(perSec, passed, failures), rate);
    commandUsed = true;
    failures = Failures.NONE;
  }

  private static Optional<String> option(Pattern option, String typed) {
    return option.matcher(typed).results().map(found -> found.group(1)).findFirst();
  }

  /** Applies the settings of a command, and returns its rate; empty if it does not fit. */
  private OptionalInt apply(String typed, int perSec, boolean passed, RowDraft row)
      throws ImportException {
    String name = option(LOAD, typed).orElse("s");
    Load load =
        LOADS.stream()
            .filter(one -> one.name().equals(name) || one.longName().equals(name))
            .findFirst()
            .orElse(null);
    // etcdctl prints the throughput plus 1, so both verdicts are possible at the limit
    if (load == null
        || (passed ? perSec < PASSING * load.perSec() : perSec > PASSING * load.perSec() + 1)
        || perSec > RATE_TOLERANCE * load.perSec()) {
      row.mismatch(
          "the settings of the command are not used, because --load "
              + name
              + " cannot "
              + (passed ? "pass" : "fail")
              + " with "
              + perSec
              + " writes/s",
          notes);
      return OptionalInt.empty();
    }
    String prefix = option(PREFIX, typed).orElse(DEFAULT_PREFIX);
    ScenarioDraft scenario = row.scenario();
    scenario.put(ScenarioKey.RATE, Integer.toString(load.perSec()));
    scenario.put(ScenarioKey.CONNS, Integer.toString(load.clients()));
    scenario.maxInFlight(load.clients());
    scenario.addVariant("load " + load.name());
    try {
      if (!prefix.contains("$")) {
        scenario.put(
            ScenarioKey.KEY_SIZE,
            Integer.toString(KEY_BYTES + prefix.getBytes(StandardCharsets.UTF_8).length));
      }
    } catch (IllegalArgumentException e) {
      throw new ImportException(row.source(), "--prefix: " + e.getMessage());
    }
    return OptionalInt.of(load.perSec());
  }
}
