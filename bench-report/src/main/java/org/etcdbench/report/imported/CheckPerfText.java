package org.etcdbench.report.imported;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/** Parses the output of {@code etcdctl check perf}, as in {@code check.go} of 3.2 to 3.7. */
final class CheckPerfText {
  private static final Pattern THROUGHPUT =
      Pattern.compile("(?:PASS: Throughput is|(FAIL): Throughput too low:) (\\d{1,9}) writes/s");
  private static final Pattern SLOWEST =
      Pattern.compile("Slowest request took(?: too long:)? (\\d{1,9}\\.\\d{1,9})s");
  private static final Pattern ERRORS = Pattern.compile("FAIL: ERROR\\(.*\\) -> (\\d{1,12})$");
  private static final Pattern COMMAND = Pattern.compile("\\bcheck\\s+(?:\\S+\\s+){0,20}?perf\\b");
  private static final Pattern LOAD = Pattern.compile("--load[=\\s]+(\\S+)");
  private static final Pattern PREFIX = Pattern.compile("--prefix[=\\s]+(\\S+)");
  private static final String DEFAULT_PREFIX = "/etcdctl-check-perf/";
  private static final int KEY_BYTES = 256;
  private static final int VALUE_BYTES = 1024;

  /** The check passes above this share of the rate. */
  private static final double PASSING = 0.9;

  private static final double RATE_TOLERANCE = 1.05;

  /** A load of the check; each client has its own connection. */
  private record Load(String name, String longName, int perSec, int clients) {}

  private static final List<Load> LOADS =
      List.of(
          new Load("s", "small", 150, 50),
          new Load("m", "medium", 1000, 200),
          new Load("l", "large", 8000, 500),
          new Load("xl", "xLarge", 15_000, 1000));

  private final Notes notes;
  private final List<RowDraft> rows = new ArrayList<>();
  private @Nullable String command;
  private @Nullable RowDraft open;
  private long errors;

  private CheckPerfText(Notes notes) {
    this.notes = notes;
  }

  static boolean in(String text) {
    return text.contains(" writes/s") && THROUGHPUT.matcher(text).find();
  }

  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    CheckPerfText text = new CheckPerfText(notes);
    StringBuilder continued = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      continued.append(line, 0, line.length() - (line.endsWith("\\") ? 1 : 0)).append(' ');
      if (!line.endsWith("\\")) {
        text.take(continued.toString().strip(), file + ", line " + (i + 1));
        continued.setLength(0);
      }
    }
    text.requireClosed();
    if (text.rows.isEmpty()) {
      throw new ImportException(
          file, "contains no output of etcdctl check perf, such as 'Throughput is 150 writes/s'");
    }
    return text.rows;
  }

  private void take(String line, String place) throws ImportException {
    Matcher throughput = THROUGHPUT.matcher(line);
    Matcher slowest = SLOWEST.matcher(line);
    Matcher failed = ERRORS.matcher(line);
    if (throughput.find()) {
      requireClosed();
      open = row(Integer.parseInt(throughput.group(2)), throughput.group(1) == null, place);
      rows.add(open);
    } else if (open != null && slowest.find()) {
      open.figures()
          .latency(LatencyKind.MAX, Quantity.of(new BigDecimal(slowest.group(1)), NS_PER_S));
      open = null;
    } else if (failed.find()) {
      errors += Long.parseLong(failed.group(1));
    } else if (COMMAND.matcher(line).find()) {
      command = line.replaceAll("[\"'`“”‘’]", "");
    }
  }

  private void requireClosed() throws ImportException {
    if (open != null) {
      throw new ImportException(
          open.source(), "the output is truncated: it has no complete 'Slowest request' line");
    }
  }

  private RowDraft row(int perSec, boolean passed, String place) throws ImportException {
    RowDraft row = new RowDraft(place);
    row.figures().okPerSec(Quantity.of(BigDecimal.valueOf(perSec), 1));
    row.figures().errors(errors);
    if (errors > 0) {
      row.add(
          new Finding(
              Finding.Code.ERRORS,
              errors + " requests failed, and etcdctl check perf allows none"));
    }
    row.scenario().put(ScenarioKey.OPERATION, Operation.PUT.label());
    row.scenario().put(ScenarioKey.VALUE_SIZE, Integer.toString(VALUE_BYTES));
    row.scenario().keyOrder(KeyOrder.UNIFORM);
    row.scenario().addVariant("check perf");
    if (command == null) {
      notes.warn(
          place + ": without the command line, the rate and the clients of the check are unknown");
    } else {
      apply(command, perSec, passed, row);
    }
    command = null;
    errors = 0;
    return row;
  }

  private void apply(String typed, int perSec, boolean passed, RowDraft row)
      throws ImportException {
    String name =
        LOAD.matcher(typed).results().map(found -> found.group(1)).findFirst().orElse("s");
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
      return;
    }
    String prefix =
        PREFIX
            .matcher(typed)
            .results()
            .map(found -> found.group(1))
            .findFirst()
            .orElse(DEFAULT_PREFIX);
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
  }
}
