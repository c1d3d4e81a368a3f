package org.etcdbench.imports;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;

/**
 * Gives the rows of a table the settings that the titles and commands above it state. A cell takes
 * precedence over a title, and a title over a command. Tables must be passed in file order, from
 * one thread.
 */
final class TableContext {
  /** Only this many of the commands before a table are considered. */
  private static final int MAX_COMMANDS = 100;

  private final String file;
  private final GivenKeys given;
  private final Notes notes;
  private final ContextKeys context;
  private final SectionTitles titles = new SectionTitles();

  private final List<TableCommand> commands = new ArrayList<>();

  /** The level of the heading that the commands are under. They apply until its section ends. */
  private int commandLevel;

  /** Whether a table came after the commands, so that the next command replaces them. */
  private boolean commandsUsed;

  TableContext(String file, GivenKeys given, Notes notes) {
    this.file = file;
    this.given = given;
    this.notes = notes;
    this.context = new ContextKeys(file, given, notes);
  }

  /** Reads the lines between the previous table and the next. */
  void read(List<TextTable.Line> above) {
    if (!above.isEmpty()) {
      titles.endPlainTitles();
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
        endCommands(Titles.level(line.text()));
        titles.take(line);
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
      endCommands(Titles.level(line.text()));
      titles.beginSection(Titles.level(line.text()));
    }
    commandLevel = titles.headingLevel();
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

  /** Takes the level of a line, which may end the section of the commands. */
  private void endCommands(int level) {
    if (level <= commandLevel) {
      commands.clear();
    }
  }

  /** Completes the rows of the table below the lines that were read last. */
  void apply(List<RowDraft> rows) {
    Map<Integer, String> names = OutputTitles.ofPath(file);
    Map<Integer, SectionTitle> named = titles.names();
    named.forEach((level, title) -> names.put(level, title.description().rest()));
    Set<Integer> unquotable =
        Maps.filterValues(named, title -> !notes.mayQuote(title.line())).keySet();
    List<SectionTitle> nearestFirst = titles.nearestFirst();
    List<TableCommand> inScope =
        commands.stream()
            .filter(one -> titles.contradicting(one.call(), one.line()).isEmpty())
            .toList();
    Set<TableCommand> unused = new LinkedHashSet<>(commands);
    for (RowDraft row : rows) {
      row.titles(nearestFirst);
      context.fromTitles(row);
      List<TableCommand> own =
          commandsOf(
              row, row.scenario().get(ScenarioKey.OPERATION).isPresent() ? commands : inScope);
      own.forEach(unused::remove);
      Map<String, String> settings = own.isEmpty() ? Map.of() : applyCommands(own, row);
      row.tableOrigin(new TableOrigin(rows.get(0).source(), settings, names));
      row.unquotable(unquotable);
    }
    context.report("table");
    if (!commands.isEmpty() && unused.size() == commands.size()) {
      notes.warn(
          place(commands.get(0).line())
              + ": the settings of this command are not used for the table below, which has another operation");
    }
  }

  /** The commands with the row's operation; of several, those that agree with its cells. */
  private List<TableCommand> commandsOf(RowDraft row, List<TableCommand> candidates) {
    Optional<String> operation =
        row.scenario()
            .get(ScenarioKey.OPERATION)
            .or(() -> Optional.ofNullable(given.keys().get(ScenarioKey.OPERATION)));
    List<TableCommand> possible =
        candidates.stream().filter(command -> operation.map(command::sends).orElse(true)).toList();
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
    context.fill(row, last.line(), keys);
    return settings;
  }

  private String place(int line) {
    return file + ", line " + line;
  }
}
