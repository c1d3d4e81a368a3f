package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Renames the headings of random tables to unknown words. A table must give the same rows, or ask
 * for the meanings of its columns, and give the same rows with them.
 */
@QuickSystemTest
class RenamedHeadingsTest {
  private static final int TABLES = 200;

  /** None of these is, or contains, a word that the importer knows. */
  private static final List<String> WORDS =
      List.of("Größe", "colonne", "столбец", "測定", "x=y", "foo, bar", "it's", "Zq 7", "-v");

  /** A column, with the meaning that a user would give it. */
  private record Known(String heading, String meaning, List<String> cells) {}

  private static IntStream seeds() {
    return IntStream.range(0, TABLES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theSuggestedMeaningsRestoreTheRows(int seed) throws ImportException {
    Random random = new Random(seed);
    List<Known> columns = columns(random);
    char separator = "|,;\t".charAt(random.nextInt(4));
    List<String> headings = new ArrayList<>(columns.stream().map(Known::heading).toList());
    List<ScenarioResult> expected = read(table(headings, columns, separator), List.of()).rows();
    Map<String, String> meanings = new HashMap<>();
    double share = random.nextBoolean() ? 1 : random.nextDouble();
    for (int i = 0; i < headings.size(); i++) {
      if (random.nextDouble() < share) {
        headings.set(i, WORDS.get(random.nextInt(WORDS.size())) + " " + (char) ('α' + i));
        meanings.put(headings.get(i), columns.get(i).meaning());
      }
    }
    String renamed = table(headings, columns, separator);

    List<UnknownWord> asked;
    try {
      ImportedFile file = read(renamed, List.of());
      asked = file.unknownWords();
      assertThat(asked)
          .as(renamed)
          .allMatch(
              word -> file.warnings().stream().anyMatch(warning -> warning.contains(word.text())));
    } catch (ImportException e) {
      asked = e.unknownWords();
    }

    assertThat(asked)
        .as(renamed)
        .allMatch(word -> meanings.containsKey(word.text()) || word.text().equals("Disk"));
    List<String> completed =
        asked.stream()
            .map(UnknownWord::text)
            .map(word -> word + "=" + meanings.getOrDefault(word, "variant"))
            .toList();
    assertThat(read(renamed, completed).rows()).as(renamed + completed).isEqualTo(expected);
  }

  private static ImportedFile read(String table, List<String> meanings) throws ImportException {
    return new Importer(GivenKeys.parse(List.of()), null)
        .withMeanings(meanings)
        .read(List.of(Map.entry("t", table)))
        .get(0);
  }

  /** Builds every combination of a few settings, with random figures. */
  private static List<Known> columns(Random random) {
    List<Known> optional =
        new ArrayList<>(
            List.of(
                new Known("Clients", "clients", List.of("1", "64")),
                new Known("Connections", "conns", List.of("1", "2")),
                new Known("Value size", "value_size", List.of("256 B", "4 KiB")),
                new Known("Target", "target", List.of("leader", "all members")),
                new Known("Disk", "variant", List.of("ssd", "hdd")),
                new Known(
                    "Run", "run", random.nextBoolean() ? List.of("0", "1") : List.of("1", "2"))));
    Collections.shuffle(optional, random);
    List<Known> settings = new ArrayList<>(optional.subList(0, random.nextInt(3)));
    settings.add(
        new Known(
            "Members",
            "members",
            random.nextBoolean() ? List.of("3", "7") : List.of("3 nodes", "7 nodes")));
    settings.add(
        new Known(
            "Operation",
            "operation",
            random.nextBoolean() ? List.of("write", "read") : List.of("Put", "List")));
    int rows = 1 << settings.size();
    List<Known> columns = new ArrayList<>();
    for (int i = 0; i < settings.size(); i++) {
      Known setting = settings.get(i);
      int bit = i;
      columns.add(
          new Known(
              setting.heading(),
              setting.meaning(),
              IntStream.range(0, rows)
                  .mapToObj(row -> setting.cells().get((row >> bit) & 1))
                  .toList()));
    }
    List<Known> figures =
        new ArrayList<>(
            List.of(
                new Known("QPS", "qps", numbers(random, rows)),
                new Known("Average latency (ms)", "latency_mean_ms", numbers(random, rows)),
                new Known("p99 (us)", "latency_p99_us", numbers(random, rows))));
    Collections.shuffle(figures, random);
    columns.addAll(figures.subList(0, 1 + random.nextInt(figures.size())));
    Collections.shuffle(columns, random);
    return columns;
  }

  private static List<String> numbers(Random random, int rows) {
    return random
        .ints(rows, 10, 90_000)
        .mapToObj(number -> number / 10 + "." + number % 10)
        .toList();
  }

  private static String table(List<String> headings, List<Known> columns, char separator) {
    String rule = separator == '|' ? "--|--\n" : "";
    return line(headings.stream(), separator)
        + rule
        + IntStream.range(0, columns.get(0).cells().size())
            .mapToObj(
                row -> line(columns.stream().map(column -> column.cells().get(row)), separator))
            .collect(Collectors.joining());
  }

  private static String line(Stream<String> cells, char separator) {
    return cells
        .map(cell -> cell.indexOf(separator) < 0 ? cell : '"' + cell + '"')
        .collect(Collectors.joining(String.valueOf(separator), "", "\n"));
  }
}
