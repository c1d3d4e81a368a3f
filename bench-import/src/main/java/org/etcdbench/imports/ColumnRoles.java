package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/**
 * Decides the role of each column. The user's meaning comes first, then a heading that its cells do
 * not contradict, then what the cells name.
 */
final class ColumnRoles {
  private static final Pattern SIZE = Pattern.compile(Synonyms.NUMBER_OF_MEMBERS);

  /** Unlike Type or Method, these headings cannot stand above anything but operations. */
  private static final Pattern ONLY_OPERATIONS =
      Pattern.compile("op|.*(?:operation|read|write|r/w|操作|读|写).*");

  /** An operation and an amount, as in {@code Put 4 KB}. */
  private static final Pattern WITH_AMOUNT = Pattern.compile("\\p{L}+[\\s_(-]*\\d.*");

  private static final Set<String> READ_AND_WRITE = Set.of("r", "w");

  private final TextTable table;
  private final Optional<Operation> givenOperation;
  private final List<Column> columns = new ArrayList<>();

  /** The cells of each column that have a value, without markup and repetitions. */
  private final List<List<String>> values = new ArrayList<>();

  private ColumnRoles(TextTable table, GivenKeys given) {
    this.table = table;
    this.givenOperation = given.operation();
  }

  /** Returns the role of each column. */
  static List<Column> of(TranslatedTable translated, GivenKeys given) {
    TextTable table = translated.table();
    Meanings meanings = translated.meanings();
    ColumnRoles roles = new ColumnRoles(table, given);
    for (int i = 0; i < table.headings().size(); i++) {
      int column = i;
      roles.values.add(table.values(i).stream().distinct().toList());
      roles.columns.add(
          meanings.role(table.headings().get(i)).orElseGet(() -> roles.byHeading(column)));
    }
    roles.assign(
        Column.MEMBERS, column -> roles.values.get(column).stream().allMatch(ColumnRoles::isSize));
    roles.assign(
        Column.Plain.RUN,
        column -> RunNumbers.named(table.headings().get(column), roles.values.get(column)));
    roles.assignOperation();
    roles.assign(Column.CONSISTENCY, roles::namesConsistencies);
    roles.assign(
        Column.TARGET, column -> roles.namesTargets(column, translated.translates(column)));
    return List.copyOf(roles.columns);
  }

  private Column byHeading(int column) {
    String heading = table.headings().get(column);
    Column named = Headings.of(heading);
    List<String> cells = values.get(column);
    if (cells.isEmpty()) {
      return named;
    }
    if (named.equals(Column.OPERATION)) {
      boolean fits =
          ONLY_OPERATIONS.matcher(CellText.heading(heading)).matches()
              || cells.stream().anyMatch(ColumnRoles::isOperation);
      return fits ? named : Column.Plain.UNREAD;
    }
    if (named == Column.Plain.RUNS
        && cells.size() > 2
        && RunNumbers.countFrom(1, cells)
        && !hasVerdicts()) {
      return Column.Plain.RUN;
    }
    // words in place of error counts must not pass as an absence of errors
    boolean counts = RowCells.holdsCounts(named) && named != Column.Plain.ERRORS;
    return counts && cells.stream().allMatch(cell -> Numeral.of(cell).isEmpty())
        ? Column.Plain.UNREAD
        : named;
  }

  /** Tables that etcd-bench wrote have verdicts, and count the runs of each test. */
  private boolean hasVerdicts() {
    return table.headings().stream()
        .anyMatch(heading -> Headings.of(heading) == Column.Plain.VERDICT);
  }

  private static boolean isOperation(String cell) {
    return Synonyms.operationOf(cell).isPresent()
        || Synonyms.consistencyOf(cell).isPresent()
        || Description.ofCell(cell).keys().containsKey(ScenarioKey.OPERATION);
  }

  private static boolean isSize(String cell) {
    String text = CellText.heading(cell);
    return SIZE.matcher(Remark.of(text).map(Remark::value).orElse(text)).matches();
  }

  /** The columns that could take a role that no other column has. */
  private IntStream open(Column role) {
    return columns.contains(role)
        ? IntStream.empty()
        : IntStream.range(0, columns.size())
            .filter(
                column ->
                    columns.get(column) == Column.Plain.UNREAD && !values.get(column).isEmpty());
  }

  private void assign(Column role, IntPredicate fits) {
    open(role).filter(fits).findFirst().ifPresent(column -> columns.set(column, role));
  }

  /** Of several columns that name operations, takes the first with the most different ones. */
  private void assignOperation() {
    open(Column.OPERATION)
        .filter(column -> namesOperations(column) && agreesWithRows(column))
        .boxed()
        .min(Comparator.comparingInt(column -> -operations(column).size()))
        .ifPresent(column -> columns.set(column, Column.OPERATION));
  }

  /** The operations of the cells that name exactly one. */
  private Set<Operation> operations(int column) {
    return values.get(column).stream()
        .map(OperationWords::named)
        .filter(named -> named.size() == 1)
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  /** With several operations, the cells are no mere labels, even if some name none. */
  private boolean namesOperations(int column) {
    List<String> cells = values.get(column);
    Set<Operation> operations = operations(column);
    if (operations.size() > 1
        || cells.stream()
            .map(CellText::heading)
            .collect(Collectors.toSet())
            .equals(READ_AND_WRITE)) {
      return true;
    }
    if (operations.isEmpty() || onlyConsistencies(column)) {
      return false;
    }
    // one word, as in read-ahead or election, is weak evidence against the user's operation
    if (cells.stream().allMatch(cell -> OperationWords.stated(cell).isPresent())) {
      return givenOperation.isEmpty() || operations.stream().allMatch(OperationWords::isCommon);
    }
    return givenOperation.isEmpty()
        && cells.stream()
            .allMatch(
                cell ->
                    OperationWords.stated(cell).isPresent()
                        || (WITH_AMOUNT.matcher(cell).matches()
                            && OperationWords.mentioned(cell).size() == 1));
  }

  private boolean onlyConsistencies(int column) {
    return values.get(column).stream()
        .allMatch(
            cell ->
                Synonyms.consistencyOf(cell).isPresent()
                    && OperationWords.mentioned(cell).isEmpty());
  }

  private boolean namesConsistencies(int column) {
    List<String> cells = values.get(column);
    // sizes are called S and L too, and one consistency for all rows may be a note on writes
    return cells.stream()
            .allMatch(cell -> cell.length() > 1 && Synonyms.consistencyOf(cell).isPresent())
        && (cells.size() > 1 || givenOperation.map(Operation::hasConsistency).orElse(true))
        && agreesWithRows(column);
  }

  /** Leader and follower alone may as well name the member that was slowed down or stopped. */
  private boolean namesTargets(int column, boolean translated) {
    List<String> cells = values.get(column);
    List<Target> targets =
        cells.stream().flatMap(cell -> Synonyms.targetOf(cell).stream()).toList();
    long consistencies =
        cells.stream().filter(cell -> Synonyms.consistencyOf(cell).isPresent()).count();
    return !targets.isEmpty()
        && targets.size() + consistencies == cells.size()
        && (translated || (cells.size() > 1 && targets.contains(Target.ALL)))
        && agreesWithRows(column);
  }

  /**
   * Whether no cell names another operation than the rest of its row, as a background load does.
   */
  private boolean agreesWithRows(int column) {
    Set<List<Object>> checked = new HashSet<>();
    for (TextTable.Row row : table.rows()) {
      if (row.cells().size() != columns.size()) {
        continue;
      }
      String cell = row.cells().get(column);
      List<Operation> known = knownOperations(row).toList();
      if (!known.isEmpty() && checked.add(List.of(cell, known)) && !agrees(cell, known)) {
        return false;
      }
    }
    return true;
  }

  private static boolean agrees(String cell, List<Operation> known) {
    return OperationWords.named(cell).stream()
        .allMatch(
            named ->
                known.stream()
                    .allMatch(
                        other ->
                            OperationWords.mayCall(named, other)
                                || OperationWords.mayCall(other, named)));
  }

  /** The operations that the row's operation cell and the headings of its figures name. */
  private Stream<Operation> knownOperations(TextTable.Row row) {
    return IntStream.range(0, columns.size())
        .filter(column -> !CellText.isEmpty(row.cells().get(column)))
        .boxed()
        .flatMap(
            column -> {
              if (columns.get(column) instanceof Column.Figure figure) {
                return Stream.ofNullable(figure.subject().operation());
              }
              return columns.get(column).equals(Column.OPERATION)
                  ? OperationWords.named(row.cells().get(column)).stream()
                  : Stream.empty();
            });
  }
}
