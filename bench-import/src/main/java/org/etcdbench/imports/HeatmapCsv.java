package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.ImportedVariant;

/**
 * Reads the CSV of etcd's {@code rw-benchmark.sh}. Each row is a load of {@code benchmark
 * txn-mixed}, and each of its cells has the reads and the writes per second of one run.
 */
final class HeatmapCsv {
  private static final List<String> KEYS = List.of("type", "ratio", "conn_size", "value_size");
  private static final Pattern ITERATION = Pattern.compile("iter\\d+");
  private static final Pattern LIMIT = Pattern.compile("range_limit=(\\d{1,7})");
  private static final Pattern RUN =
      Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?):(\\d{1,12}(?:\\.\\d{1,9})?)");
  private static final Splitter CELLS =
      Splitter.on(CharMatcher.anyOf(",;\t")).trimResults(CharMatcher.anyOf(" \"\r"));

  private HeatmapCsv() {}

  static boolean in(List<String> lines) {
    return lines.stream().anyMatch(line -> header(line).isPresent());
  }

  private static Optional<List<String>> header(String line) {
    return Optional.of(line.toLowerCase(Locale.ROOT))
        .filter(text -> text.contains("conn_size"))
        .map(CELLS::splitToList)
        .filter(cells -> cells.containsAll(KEYS));
  }

  /** Returns the positions of the keys, followed by those of the runs. */
  private static List<Integer> columns(List<String> header) {
    return Stream.concat(
            KEYS.stream().map(header::indexOf),
            IntStream.range(0, header.size())
                .filter(i -> ITERATION.matcher(header.get(i)).matches())
                .boxed())
        .toList();
  }

  /** Selects cells. Without a header, they are all in the script's order. */
  private static List<String> cells(String line, List<Integer> columns) {
    List<String> all = CELLS.splitToList(line);
    if (columns.isEmpty()) {
      return all;
    }
    return columns.stream().map(i -> i < all.size() ? all.get(i) : "").toList();
  }

  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    Optional<String> limit =
        lines.stream()
            .flatMap(line -> LIMIT.matcher(line).results())
            .map(one -> one.group(1))
            .findFirst();
    List<RowDraft> rows = new ArrayList<>();
    List<Integer> columns = List.of();
    for (int i = 0; i < lines.size(); i++) {
      columns = header(lines.get(i)).map(HeatmapCsv::columns).orElse(columns);
      List<String> cells = cells(lines.get(i), columns);
      if (isData(cells) || runCount(cells) > 0) {
        String place = file + ", line " + (i + 1);
        if (runCount(CELLS.splitToList(lines.get(i))) > runCount(cells)) {
          notes.warn(
              place + ": skipped the throughputs that are not under a heading such as iter1");
        }
        try {
          List<RowDraft> reads = runs(place, cells, Operation.LIST, 1);
          limit.ifPresent(
              keys -> reads.forEach(run -> run.scenario().put(ScenarioKey.LIMIT, keys)));
          rows.addAll(reads);
          rows.addAll(runs(place, cells, Operation.PUT, 2));
        } catch (IllegalArgumentException e) {
          throw new ImportException(place, String.valueOf(e.getMessage()));
        }
      }
    }
    // the script numbers its files, and each is a separate experiment
    TableOrigin origin = new TableOrigin(file, Map.of(), OutputTitles.ofNumberedPath(file));
    rows.forEach(row -> row.tableOrigin(origin));
    return rows;
  }

  private static long runCount(List<String> cells) {
    return cells.stream().filter(RUN.asMatchPredicate()).count();
  }

  private static boolean isData(List<String> cells) {
    return cells.get(0).equalsIgnoreCase("DATA");
  }

  private static List<RowDraft> runs(
      String place, List<String> cells, Operation operation, int group) {
    List<Matcher> runs =
        cells.stream().skip(KEYS.size()).filter(cell -> !cell.isEmpty()).map(RUN::matcher).toList();
    if (!isData(cells)
        || runs.isEmpty()
        || !runs.stream().allMatch(Matcher::matches)
        || !cells.get(1).matches("\\d{0,6}\\.?\\d{1,6}")) {
      throw new IllegalArgumentException(
          "a row must be like DATA,.1250,32,256,610.4:4880.1, with decimal points");
    }
    return runs.stream()
        .map(run -> run(place, cells, operation, new BigDecimal(run.group(group))))
        .toList();
  }

  private static RowDraft run(
      String place, List<String> cells, Operation operation, BigDecimal perSec) {
    RowDraft row = new RowDraft(place);
    row.runOfSource();
    row.scenario().put(ScenarioKey.OPERATION, operation.label());
    row.scenario().put(ScenarioKey.MIX, "txn-mixed");
    // the script gives each client its own connection
    row.scenario().put(ScenarioKey.CONNS, cells.get(2));
    row.scenario().put(ScenarioKey.CLIENTS, cells.get(2));
    row.scenario().put(ScenarioKey.VALUE_SIZE, cells.get(3));
    row.scenario()
        .addVariant(
            ImportedVariant.RATIO
                + new BigDecimal(cells.get(1)).stripTrailingZeros().toPlainString());
    row.figures().okPerSec(Quantity.of(perSec, 1));
    // the script writes 0 if benchmark printed no summary
    if (perSec.signum() == 0) {
      row.add(new Finding(Finding.Code.RUN_FAILED, "benchmark reported no throughput"));
    }
    return row;
  }
}
