package org.etcdbench.core.result.store;

import com.google.common.collect.Lists;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;

/** Writes {@code timeseries.csv} under a partial name until finished. Not thread-safe. */
final class SeriesLog implements Closeable {
  /** Enough precision to keep byte counts exact. */
  private static final MathContext DIGITS = new MathContext(15);

  private static final int DECIMALS = 4;
  private static final int LINES_PER_WRITE = 1000;

  /** The columns that every line has, before those of {@link SeriesColumn}. */
  static final List<String> FIRST = List.of("time", "scenario", "run", "source");

  private final Path target;
  private final RandomAccessFile file;

  /** The length of the file without its provisional lines. */
  private long finalBytes;

  private SeriesLog(Path target, RandomAccessFile file) {
    this.target = target;
    this.file = file;
  }

  /** Creates the partial file for {@code target} and writes the header. */
  static SeriesLog create(Path target) throws IOException {
    try {
      // Avoid a channel, because an interrupt (Ctrl-C) would close it.
      SeriesLog log =
          new SeriesLog(target, new RandomAccessFile(AtomicFile.partial(target).toFile(), "rw"));
      log.write(header());
      log.finalBytes = log.file.getFilePointer();
      return log;
    } catch (IOException e) {
      throw IoErrors.describe("write", target, e);
    }
  }

  private static String header() {
    return Stream.concat(
                FIRST.stream(), Arrays.stream(SeriesColumn.values()).map(SeriesColumn::label))
            .collect(Collectors.joining(","))
        + "\n";
  }

  /** Appends a line for each point, in place of any provisional lines. */
  void append(String scenario, int run, List<SeriesPoint> points) throws IOException {
    discardProvisional();
    appendProvisional(scenario, run, points);
    finalBytes = file.getFilePointer();
  }

  /** Appends lines that remain only if the process is killed before it writes the final ones. */
  void appendProvisional(String scenario, int run, List<SeriesPoint> points) throws IOException {
    try {
      for (List<SeriesPoint> batch : Lists.partition(points, LINES_PER_WRITE)) {
        write(
            batch.stream().map(point -> line(scenario, run, point)).collect(Collectors.joining()));
      }
    } catch (IOException e) {
      throw IoErrors.describe("write", target, e);
    }
  }

  void discardProvisional() throws IOException {
    try {
      truncate();
    } catch (IOException e) {
      throw IoErrors.describe("write", target, e);
    }
  }

  private void truncate() throws IOException {
    if (file.getFilePointer() > finalBytes) {
      file.setLength(finalBytes);
    }
  }

  private static String line(String scenario, int run, SeriesPoint point) {
    String values =
        Arrays.stream(SeriesColumn.values())
            .map(column -> point.value(column).map(SeriesLog::number).orElse(""))
            .collect(Collectors.joining(","));
    return String.join(
            ",",
            point.at().toString(),
            scenario,
            Integer.toString(run),
            cell(point.source()),
            values)
        + "\n";
  }

  /** Escapes a CSV cell, replacing line breaks so that each record stays on one line. */
  private static String cell(String text) {
    String line = text.replace('\n', ' ').replace('\r', ' ');
    return line.indexOf(',') < 0 && line.indexOf('"') < 0
        ? line
        : '"' + line.replace("\"", "\"\"") + '"';
  }

  private static String number(double value) {
    if (!Double.isFinite(value)) {
      return "";
    }
    BigDecimal exact = new BigDecimal(value, DIGITS);
    BigDecimal rounded =
        exact.scale() > DECIMALS
            ? exact.setScale(DECIMALS, java.math.RoundingMode.HALF_EVEN)
            : exact;
    return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
  }

  private void write(String text) throws IOException {
    file.write(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Syncs and closes the file, and moves it to its final name. */
  void finish() throws IOException {
    try (file) {
      truncate();
      file.getFD().sync();
      AtomicFile.move(AtomicFile.partial(target), target);
    } catch (IOException e) {
      throw IoErrors.describe("write", target, e);
    }
  }

  /** Leaves the file under its partial name, unless it was finished. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
