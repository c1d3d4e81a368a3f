package org.etcdbench.report.imported;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * Gives the rows of a table the settings that the titles and commands above it state. A cell takes
 * precedence over a title, and a title over a command. Tables must be passed in file order, from
 * one thread.
 */
final class TableContext {
  /** Longer lines are prose, which may mention unrelated settings. */
  private static final int MAX_TITLE_CHARS = 80;

  /** Only this many of the commands before a table are considered. */
  private static final int MAX_COMMANDS = 100;

  /** Only this many of the plain lines before a table can be its title. */
  private static final int MAX_PLAIN_LINES = 5;

  private record Title(int line, Description description) {}

  private final String file;
  private final GivenKeys given;
  private final Notes notes;

  /** The current titles by level. Several plain lines share the lowest. */
  private final NavigableMap<Integer, List<Title>> titles = new TreeMap<>();

  private final List<TableCommand> commands = new ArrayList<>();

  /** The level of the heading that the commands are under. They apply until its section ends. */
  private int commandLevel;

  /** Whether a table came after the commands, so that the next command replaces them. */
  private boolean commandsUsed;

  /** The settings that each line gave to the rows of the current table. */
  private final SetMultimap<Integer, String> taken = LinkedHashMultimap.create();

  TableContext(String file, GivenKeys given, Notes notes) {
    this.file = file;
    this.given = given;
    this.notes = notes;
  }

  /** Reads the lines between the previous table and the next. */
  void read(List<TextTable.Line> above) {
    if (!above.isEmpty()) {
      titles.remove(Titles.NO_HEADING);
    }
    List<TextTable.Line> lines = joined(above);
    List<Optional<BenchmarkCall>> calls =
        lines.stream().map(line -> BenchmarkCall.on(line.text())).toList();
    for (int i = 0; i < lines.size(); i++) {
      TextTable.Line line = lines.get(i);
      boolean shellComment =
          line.text().startsWith("# ")
              && i + 1 < lines.size()
              && calls.get(i + 1).isPresent()
              && lines.get(i + 1).number() == line.number() + 1;
      if (calls.get(i).isPresent()) {
        command(line, calls.get(i).orElseThrow());
      } else if (!shellComment) {
        title(line);
      }
    }
    commandsUsed = true;
  }

  /** Joins the lines that a backslash continues. */
  private static List<TextTable.Line> joined(List<TextTable.Line> lines) {
    List<TextTable.Line> joined = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    int first = 0;
    for (TextTable.Line line : lines) {
      first = text.isEmpty() ? line.number() : first;
      text.append(line.text());
      if (line.text().endsWith("\\")) {
        text.setCharAt(text.length() - 1, ' ');
      } else {
        joined.add(new TextTable.Line(first, text.toString()));
        text.setLength(0);
      }
    }
    return joined;
  }

  private void command(TextTable.Line line, BenchmarkCall call) {
    if (commandsUsed) {
      commands.clear();
      commandsUsed = false;
    }
    // a command in a heading belongs to that section, unless the hash is a prompt
    if (line.text().startsWith("##")) {
      beginSection(Titles.level(line.text()));
    }
    commandLevel = Objects.requireNonNullElse(titles.lowerKey(Titles.NO_HEADING), 0);
    try {
      commands.add(TableCommand.of(line.number(), call));
    } catch (IllegalArgumentException e) {
      notes.warn(
          place(line.number()) + ": the settings of this command are not used: " + e.getMessage());
    }
    if (commands.size() > MAX_COMMANDS) {
      commands.remove(0);
    }
  }

  private List<Title> beginSection(int level) {
    titles.tailMap(level, true).clear();
    if (level <= commandLevel) {
      commands.clear();
    }
    List<Title> section = new ArrayList<>();
    titles.put(level, section);
    return section;
  }

  private void title(TextTable.Line line) {
    int level = Math.min(Titles.level(line.text()), Titles.NO_HEADING);
    List<Title> section =
        level < Titles.NO_HEADING
            ? beginSection(level)
            : titles.computeIfAbsent(level, any -> new ArrayList<>());
    String text = line.text().replaceFirst("^[#>\\s]+", "");
    boolean flags = text.matches(".*(?:^|[\\s`])--[a-z].*");
    if (text.length() <= MAX_TITLE_CHARS && (flags || !text.matches(".*[.。!?]"))) {
      // the decoration of a title includes the dashes of a leading flag
      Description description = Description.ofTitle(text.replaceFirst("^(?:[=-]{2,}|[-*]) ", ""));
      if (section.size() == MAX_PLAIN_LINES) {
        section.remove(0);
      }
      section.add(
          new Title(
              line.number(),
              new Description(
                  description.keys(), OutputTitles.withoutRepetition(description.rest()))));
    }
  }

  /** Completes the rows of the table below the lines that were read last. */
  void apply(List<RowDraft> rows) {
    taken.clear();
    Map<Integer, String> names = OutputTitles.ofPath(file);
    titles.forEach(
        (level, some) -> some.forEach(title -> names.put(level, title.description().rest())));
    List<Title> nearestFirst =
        Lists.reverse(
            titles.values().stream()
                .flatMap(List::stream)
                .filter(title -> !title.description().keys().isEmpty())
                .toList());
    Set<TableCommand> unused = new LinkedHashSet<>(commands);
    for (RowDraft row : rows) {
      nearestFirst.forEach(title -> fill(row, title.line(), title.description().keys()));
      List<TableCommand> own = commandsOf(row);
      own.forEach(unused::remove);
      Map<String, String> settings = own.isEmpty() ? Map.of() : applyCommands(own, row);
      row.tableOrigin(new TableOrigin(rows.get(0).source(), settings, names));
    }
    taken
        .asMap()
        .forEach(
            (line, settings) ->
                notes.warn(
                    place(line)
                        + ": assuming that the table below has "
                        + String.join(", ", settings)));
    if (rows.stream().anyMatch(row -> row.scenario().get(ScenarioKey.OPERATION).isEmpty())) {
      given.operation().ifPresent(this::checkTitle);
    }
    if (!commands.isEmpty() && unused.size() == commands.size()) {
      notes.warn(
          place(commands.get(0).line())
              + ": the settings of this command are not used for the table below, which has another operation");
    }
  }

  /** Warns if the nearest title that mentions operations does not mention the user's. */
  private void checkTitle(Operation operation) {
    for (Title title : Lists.reverse(titles.values().stream().flatMap(List::stream).toList())) {
      Set<Operation> mentioned = OperationWords.mentioned(title.description().rest());
      if (mentioned.isEmpty()) {
        continue;
      }
      if (mentioned.stream().noneMatch(name -> OperationWords.mayCall(operation, name))) {
        notes.warn(
            place(title.line())
                + ": -p operation="
                + operation.label()
                + " applies to the table below, although its title '"
                + title.description().rest()
                + "' names another operation");
      }
      return;
    }
  }

  /** The commands with the row's operation; of several, those that agree with its cells. */
  private List<TableCommand> commandsOf(RowDraft row) {
    Optional<String> operation =
        row.scenario()
            .get(ScenarioKey.OPERATION)
            .or(() -> Optional.ofNullable(given.keys().get(ScenarioKey.OPERATION)));
    List<TableCommand> possible =
        commands.stream().filter(command -> operation.map(command::sends).orElse(true)).toList();
    List<TableCommand> agreeing =
        possible.stream().filter(command -> command.agreesWith(row.scenario())).toList();
    return agreeing.isEmpty() ? possible : agreeing;
  }

  /** Applies what all of the commands have in common, and returns their settings without a key. */
  private Map<String, String> applyCommands(List<TableCommand> own, RowDraft row) {
    TableCommand last = own.get(own.size() - 1);
    Map<ScenarioKey, String> keys = new HashMap<>(last.keys());
    Map<String, String> settings = BenchmarkFlags.withoutKey(last.call());
    for (TableCommand other : own) {
      keys.entrySet().retainAll(other.keys().entrySet());
      settings.entrySet().retainAll(BenchmarkFlags.withoutKey(other.call()).entrySet());
    }
    ScenarioDraft scenario = row.scenario();
    Optional.ofNullable(keys.remove(ScenarioKey.VARIANT)).ifPresent(row::label);
    String operation = keys.get(ScenarioKey.OPERATION);
    // the command tells which kind of read a table means
    if (operation != null && scenario.get(ScenarioKey.OPERATION).isPresent()) {
      scenario.put(ScenarioKey.OPERATION, operation);
    }
    Optional<String> clients = scenario.get(ScenarioKey.CLIENTS);
    // with a rate, clients only bound the requests in flight
    if (keys.containsKey(ScenarioKey.RATE) && clients.isPresent()) {
      scenario.forget(ScenarioKey.CLIENTS);
      scenario.maxInFlight(Integer.parseInt(clients.get()));
      row.label(Units.count(Integer.parseInt(clients.get()), "client"));
    }
    fill(row, last.line(), keys);
    return settings;
  }

  private void fill(RowDraft row, int line, Map<ScenarioKey, String> keys) {
    ScenarioDraft scenario = row.scenario();
    new TreeMap<>(keys)
        .forEach(
            (key, value) -> {
              // Titles reads the size, and a blank cell may be merged with the one above it
              boolean open = key != ScenarioKey.MEMBERS && row.known(key).isEmpty();
              boolean rated =
                  key == ScenarioKey.CLIENTS && scenario.get(ScenarioKey.RATE).isPresent();
              if (!open || rated) {
                return;
              }
              // a title says Reads also for the lists that the user names
              Optional<Operation> precise =
                  given
                      .operation()
                      .filter(operation -> key == ScenarioKey.OPERATION)
                      .filter(
                          operation ->
                              OperationWords.mayCall(
                                  operation, Synonyms.operationOf(value).orElseThrow()))
                      .filter(
                          operation ->
                              commands.stream().noneMatch(command -> command.line() == line));
              scenario.fill(key, precise.map(Operation::label).orElse(value));
              if (precise.isEmpty() && scenario.get(key).isPresent()) {
                taken.put(line, key.label() + " " + value);
              }
            });
  }

  private String place(int line) {
    return file + ", line " + line;
  }
}
