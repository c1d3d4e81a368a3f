package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that randomly formatted tables reach {@code results.csv} with their values intact. An
 * ambiguous table may be rejected, but never misread.
 */
@QuickSystemTest
class TablePropertiesTest {
  private static final int TABLES = 400;
  private static final int MAX_BYTES = 1 << 20;
  private static final List<Column> COLUMNS =
      List.of(
          new Column("members", false, "Members", "Number of nodes", "Cluster size", "节点数"),
          new Column("operation", false, "Operation", "Write/read", "op", "操作"),
          new Column("requests", true, "Number of requests", "Requests", "请求数"),
          new Column("key_size", true, "Key size", "key_size", "键大小"),
          new Column("conns", true, "Number of connections", "conns", "连接数"),
          new Column("clients", true, "Number of clients", "Clients", "客户端数"),
          new Column(
              "latency_mean_ms", true, "Average latency (ms)", "latency_mean_ms", "平均耗时(ms)"),
          new Column(
              "latency_p99_ms", true, "p99 (ms)", "99th percentile latency, ms", "P99延迟(毫秒)"),
          new Column("qps", true, "QPS", "Requests/sec", "Throughput (ops/s)", "每秒请求数"));

  @TempDir private static Path directory;

  /** A column's name in {@code results.csv}, and the headings that users give it. */
  private record Column(String name, boolean number, List<String> headings) {
    Column(String name, boolean number, String... headings) {
      this(name, number, List.of(headings));
    }
  }

  /** A number format. */
  private record Numbers(char decimal, String thousands) {
    String write(BigDecimal number) {
      String[] parts = number.toPlainString().split("\\.", 2);
      String whole = parts[0].replaceAll("(?<=\\d)(?=(\\d{3})+$)", thousands);
      return parts.length == 1 ? whole : whole + decimal + parts[1];
    }
  }

  private static IntStream seeds() {
    return IntStream.range(0, TABLES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void resultsHaveWhatTheTableSays(int seed) throws IOException {
    Random random = new Random(seed);
    List<Column> columns = new ArrayList<>(COLUMNS);
    Collections.shuffle(columns, random);
    List<List<String>> rows = rows(random, columns);
    String written = table(random, columns, rows);
    Path file = directory.resolve(seed + ".txt");
    Files.write(file, encoded(random, written));

    List<String> results;
    try {
      results = results(Fixtures.read("t", TextFile.read(file, MAX_BYTES)), columns);
    } catch (ImportException e) {
      assertThat(e)
          .as(written)
          .hasMessageContaining("could be a decimal separator or a thousands separator here");
      return;
    }

    assertThat(results)
        .as(written)
        .containsExactlyElementsOf(rows.stream().map(row -> String.join(" ", row)).toList());
  }

  private static List<List<String>> rows(Random random, List<Column> columns) {
    List<List<String>> rows = new ArrayList<>();
    for (int members : new int[] {3, 5, 7}) {
      rows.add(
          columns.stream()
              .map(
                  column ->
                      switch (column.name()) {
                        case "members" -> Integer.toString(members);
                        case "operation" -> random.nextBoolean() ? "put" : "range";
                        case "latency_mean_ms", "latency_p99_ms" ->
                            number(random, 1_000_000, random.nextInt(4));
                        case "qps" -> number(random, 1_000_000, random.nextInt(2));
                        case "key_size" -> number(random, 1_000, 0);
                        // fewer requests would have no 99th percentile
                        case "requests" -> Integer.toString(1_000 + random.nextInt(1_000_000));
                        default -> number(random, 100_000, 0);
                      })
              .toList());
    }
    return rows;
  }

  private static String number(Random random, int most, int decimals) {
    return plain(BigDecimal.valueOf(1 + random.nextInt(most), decimals));
  }

  private static String plain(BigDecimal number) {
    return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
  }

  private static <T> T one(Random random, List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private static String table(Random random, List<Column> columns, List<List<String>> rows) {
    int language = random.nextInt(4);
    List<List<String>> cells = new ArrayList<>();
    cells.add(
        columns.stream()
            .map(column -> column.headings().get(language % column.headings().size()))
            .toList());
    String separator = one(random, List.of(",", ";", "\t", "|", "+"));
    Numbers numbers =
        one(
            random,
            separator.equals(",")
                ? List.of(new Numbers('.', ""), new Numbers('.', " "))
                : List.of(
                    new Numbers('.', ""),
                    new Numbers('.', ","),
                    new Numbers(',', "."),
                    new Numbers(',', " "),
                    new Numbers(',', "")));
    for (List<String> row : rows) {
      cells.add(
          IntStream.range(0, columns.size())
              .mapToObj(
                  i ->
                      columns.get(i).number()
                          ? numbers.write(new BigDecimal(row.get(i)))
                          : row.get(i))
              .toList());
    }
    String end = one(random, List.of("\n", "\r\n"));
    String title = one(random, List.of("", "etcd, May 2026" + end, end, "# by hand" + end));
    return title
        + switch (separator) {
          case "|" -> drawn(cells, "", "|---".repeat(columns.size()) + "|", end);
          case "+" -> {
            String line = "+-----".repeat(columns.size()) + "+";
            yield drawn(cells, line + end, line, end) + line + end;
          }
          default -> lines(cells, separator, end);
        };
  }

  private static String drawn(List<List<String>> cells, String above, String rule, String end) {
    List<String> lines =
        cells.stream().map(row -> "| " + String.join(" | ", row) + " |" + end).toList();
    return above + lines.get(0) + rule + end + String.join("", lines.subList(1, lines.size()));
  }

  /** A cell with the separator in it is quoted. */
  private static String lines(List<List<String>> cells, String separator, String end) {
    return cells.stream()
        .map(
            row ->
                row.stream()
                    .map(cell -> cell.contains(separator) ? '"' + cell + '"' : cell)
                    .collect(Collectors.joining(separator, "", end)))
        .collect(Collectors.joining());
  }

  private static byte[] encoded(Random random, String text) {
    Charset charset =
        one(
            random,
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE));
    boolean mark = !charset.equals(StandardCharsets.UTF_8) || random.nextBoolean();
    return ((mark ? "\ufeff" : "") + text).getBytes(charset);
  }

  /** Reads the given columns from {@code results.csv}, with normalized numbers. */
  private static List<String> results(ImportedFile file, List<Column> columns) throws IOException {
    StringBuilder csv = new StringBuilder();
    ReportFormats.byName("csv")
        .write(
            ImportedResult.of(
                "id", Instant.EPOCH, "1", List.of(file), List.of(), GivenKeys.parse(List.of())),
            csv);
    List<List<String>> lines =
        csv.toString().lines().map(line -> List.of(line.split(",", -1))).toList();
    return lines.stream()
        .skip(1)
        .map(
            line ->
                columns.stream()
                    .map(
                        column -> {
                          String cell = line.get(lines.get(0).indexOf(column.name()));
                          return column.number() && !cell.isEmpty()
                              ? plain(new BigDecimal(cell))
                              : cell;
                        })
                    .collect(Collectors.joining(" ")))
        .toList();
  }
}
