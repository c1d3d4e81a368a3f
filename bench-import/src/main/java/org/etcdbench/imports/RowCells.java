package org.etcdbench.imports;

import com.google.common.base.Enums;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.NumberSeparators.Kind;

/** Parses the cells of one table according to their columns. Not thread-safe. */
final class RowCells {
  private static final Pattern VERSION =
      Pattern.compile("(?:etcd[\\s-]*)?v?(\\d+\\.\\d+\\S*)", Pattern.CASE_INSENSITIVE);

  private final Cells cells;
  private final Notes notes;

  /** The columns in which a remark has been reported. */
  private final Set<Column> remarked = new HashSet<>();

  RowCells(Cells cells, Notes notes) {
    this.cells = cells;
    this.notes = notes;
  }

  /** Uses a cell as evidence of the table's number format. */
  void learn(String cell, Column column) {
    kind(column).ifPresent(kind -> cells.learn(CellText.withoutChange(cell.strip()), kind));
  }

  /** Whether the cells of a column must be counts or sizes. */
  static boolean holdsCounts(Column column) {
    return kind(column).filter(Kind.COUNT::equals).isPresent();
  }

  private static Optional<Kind> kind(Column column) {
    if (column instanceof Column.Qps) {
      return Optional.of(Kind.RATE);
    } else if (column instanceof Column.Latency) {
      return Optional.of(Kind.LATENCY);
    } else if (column instanceof Column.Key key) {
      return switch (key.key()) {
        case MEMBERS -> Optional.of(Kind.MEMBERS);
        case CONNS,
            CLIENTS,
            KEY_SPACE,
            KEY_SIZE,
            VALUE_SIZE,
            LIMIT,
            TTL,
            WATCHERS,
            DB_HISTORY,
            DB_FREE,
            DB_VALUE_SIZE ->
            Optional.of(Kind.COUNT);
        case OPERATION,
            TARGET,
            CONSISTENCY,
            RATE,
            ARRIVAL,
            DRIVER,
            KEY_SET,
            MIX,
            WATCHER,
            DB_SIZE,
            VARIANT ->
            Optional.empty();
      };
    }
    return List.of(Column.Plain.REQUESTS, Column.Plain.ERRORS, Column.Plain.RUNS).contains(column)
        ? Optional.of(Kind.COUNT)
        : Optional.empty();
  }

  /**
   * Parses a cell into the draft.
   *
   * @param place the cell's location, for messages
   * @throws IllegalArgumentException if the cell is invalid
   */
  void take(String cell, Column column, RowDraft draft, Place place) {
    Optional<String> said = CellText.of(cell);
    if (said.isEmpty()) {
      return;
    }
    try {
      takeText(said.get(), column, draft, place);
    } catch (IllegalArgumentException e) {
      if (!takeAnnotated(said.get(), column, draft, place)) {
        throw e;
      }
    }
  }

  /** Parses a cell that has more than a value. Returns false if it is invalid even so. */
  private boolean takeAnnotated(String text, Column column, RowDraft draft, Place place) {
    if (column.equals(Column.OPERATION)) {
      return takeTestName(text, column, draft, place);
    }
    Remark remark = Remark.of(text).orElse(null);
    if (remark == null) {
      return false;
    }
    if (tryText(remark.asUnit(), column, draft, place)) {
      return true;
    }
    if (!remark.isAside(column) || !tryText(remark.value(), column, draft, place)) {
      return false;
    }
    if (column instanceof Column.Key) {
      draft.remark(remark.text());
    }
    if (remarked.add(column)) {
      notes.warn(
          place.text()
              + ": '"
              + text
              + "' is read as '"
              + remark.value()
              + "', without its remark");
    }
    return true;
  }

  /** Parses the name of a test, such as {@code Put 4 KB}. Returns false if it has no operation. */
  private boolean takeTestName(String text, Column column, RowDraft draft, Place place) {
    Description description = Description.ofCell(text);
    if (description.keys().containsKey(ScenarioKey.OPERATION)) {
      describe(description, draft);
      return true;
    }
    Set<Operation> mentioned = OperationWords.mentioned(description.rest());
    if (mentioned.size() != 1) {
      return false;
    }
    Operation operation = mentioned.iterator().next();
    draft.describe(description.keys());
    draft.describe(Map.of(ScenarioKey.OPERATION, operation.label()));
    OperationWords.consistency(description.rest())
        .ifPresent(read -> draft.describe(Map.of(ScenarioKey.CONSISTENCY, read.label())));
    draft.remark(description.rest());
    notes.unknown(Notes.cell(text));
    if (remarked.add(column)) {
      notes.warn(
          place.text()
              + ": '"
              + description.rest()
              + "' is read as "
              + operation.label()
              + ", without its other words");
    }
    return true;
  }

  private boolean tryText(String text, Column column, RowDraft draft, Place place) {
    try {
      takeText(text, column, draft, place);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static void describe(Description description, RowDraft draft) {
    draft.describe(description.keys());
    if (!description.rest().isEmpty()) {
      draft.label(description.rest());
    }
  }

  private void takeText(String text, Column column, RowDraft draft, Place place) {
    if (column.equals(Column.VARIANT)) {
      // only a heading that the user gave this role says what its numbers count
      boolean own = Headings.of(place.heading()).equals(column);
      draft.scenario().addVariant(own ? text : LabelColumns.variant(place.heading(), text));
    } else if (column instanceof Column.Key key) {
      take(text, key.key(), draft.scenario());
    } else if (column instanceof Column.Latency latency) {
      takeLatency(cells.latency(CellText.withoutChange(text)), latency, draft.figures(), place);
    } else if (column instanceof Column.Qps qps) {
      draft.figures().okPerSec(cells.perSec(CellText.withoutChange(text), qps.zeros()));
    } else if (column instanceof Column.Plain plain) {
      takePlain(text, plain, draft);
    }
  }

  /**
   * Parses the value of a scenario key.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  void take(String text, ScenarioKey key, ScenarioDraft scenario) {
    switch (key) {
      case OPERATION -> Synonyms.operation(text, scenario);
      case TARGET -> Synonyms.target(text, scenario);
      case CONSISTENCY -> Synonyms.consistency(text, scenario);
      case KEY_SIZE, VALUE_SIZE, DB_VALUE_SIZE -> scenario.put(key, cells.bytes(text));
      case RATE -> scenario.put(key, cells.decimal(text));
      case ARRIVAL, DRIVER, KEY_SET, MIX, WATCHER, DB_SIZE, VARIANT -> scenario.put(key, text);
      case MEMBERS -> scenario.put(key, Long.toString(cells.whole(text, Kind.MEMBERS)));
      case CONNS, CLIENTS, KEY_SPACE, LIMIT, TTL, WATCHERS, DB_HISTORY, DB_FREE ->
          scenario.put(key, Long.toString(cells.whole(text, Kind.COUNT)));
    }
  }

  private static void takeLatency(
      Cells.Latency latency, Column.Latency column, FiguresDraft figures, Place place) {
    Optional<Double> unit = latency.unitNs().or(() -> Optional.ofNullable(column.unit()));
    if (unit.isPresent()) {
      figures.latency(column.kind(), Quantity.of(latency.number(), unit.get()));
    } else {
      figures.latencyWithoutUnit(column.kind(), latency.number(), place);
    }
  }

  private void takePlain(String text, Column.Plain plain, RowDraft draft) {
    switch (plain) {
      case REQUESTS -> draft.figures().requestsPerRun(cells.whole(text, Kind.COUNT));
      case ERRORS -> draft.figures().errors(cells.whole(text, Kind.COUNT));
      case RUNS -> runs(text, draft);
      case RUN -> run(text, draft);
      case ETCD_VERSION -> version(text, draft);
      case VERDICT -> verdict(text, draft);
      case LATENCY_THROTTLED -> {
        if (Boolean.parseBoolean(text.strip())) {
          draft.add(new Finding(Finding.Code.THROTTLED_LATENCY, "reported in the imported table"));
        }
      }
      case RESUMED_STOPS -> resumedStops(text, draft);
      case FORMER_HEADING -> describe(Description.ofCell(text), draft);
      case IGNORED, UNREAD -> {}
    }
  }

  /** Whether the text is a version number, such as {@code etcd-v3.6.4}. */
  static boolean isVersion(String text) {
    return VERSION.matcher(text).matches() && text.matches("(?i)(?:etcd|v).*|3\\.\\d+(?:\\.\\d+)?");
  }

  private void version(String text, RowDraft draft) {
    Matcher matcher = VERSION.matcher(text);
    String version = matcher.matches() ? matcher.group(1) : text;
    notes.etcdVersion(version);
    draft.etcdVersion(version);
  }

  private static void run(String text, RowDraft draft) {
    if (!RunNumbers.isNumbered(text)) {
      throw new IllegalArgumentException("must be the number of a run, got: '" + text + "'");
    }
    draft.run(text);
  }

  /** Ignores 0, which etcd-bench writes for a row without measurements. */
  private void runs(String text, RowDraft draft) {
    long runs = cells.whole(text, Kind.COUNT);
    if (runs > 0) {
      draft.figures().runs(Math.toIntExact(runs));
    }
  }

  /** The table lacks the stopped run, which may have been the slowest. */
  private void resumedStops(String text, RowDraft draft) {
    if (cells.whole(text, Kind.COUNT) > 0) {
      draft.add(
          new Finding(
              Finding.Code.PROBE_LATENCY,
              "the test was resumed after a stop to protect other clients, so its figures may be"
                  + " too good"));
    }
  }

  private static void verdict(String text, RowDraft draft) {
    if (text.equals("VALID")) {
      return;
    }
    for (String code : text.split("\\+", -1)) {
      Finding.Code known = Enums.getIfPresent(Finding.Code.class, code).orNull();
      if (known == null) {
        throw new IllegalArgumentException(
            "must be VALID or finding codes like ERRORS+NOT_STEADY, got: '" + text + "'");
      }
      draft.add(new Finding(known, "reported in the verdict column of the imported table"));
    }
  }
}
