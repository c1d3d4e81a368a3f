package org.etcdbench.report.jmh;

import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.CharStreams;
import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.ChartedTests;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.write.JsonText;

/**
 * Writes JSON exactly as JMH 1.37's {@code JSONResultFormat} does, including field order, layout
 * and non-finite numbers. {@link JmhBenchmark} describes how scenarios map to benchmarks.
 */
public final class JmhJson {

  /** The JMH version that tools use to identify the format. */
  static final String JMH_VERSION = "1.37";

  /** JMH writes the path of the Java executable, which is meaningless on another machine. */
  private static final String JVM = "java";

  private static final List<String> RANKS =
      List.of("0.0", "50.0", "90.0", "95.0", "99.0", "99.9", "99.99", "99.999", "99.9999", "100.0");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  static final PrettyPrinter PRINTER = JsonText.printer("    ", Separators.Spacing.BOTH, "");

  private static final ObjectWriter WRITER = JsonText.writer(PRINTER);

  private JmhJson() {}

  /** Writes one benchmark for each of the {@link ChartedTests} that measured a throughput. */
  public static void write(BenchResult result, Appendable out) throws IOException {
    write(JmhBenchmark.of(ChartedTests.of(result), JmhJvm.of(result.environment())), out);
  }

  static void write(List<JmhBenchmark> benchmarks, Appendable out) throws IOException {
    // the trees of all benchmarks together would take several times the memory of their text
    try (SequenceWriter array = WRITER.writeValuesAsArray(CharStreams.asWriter(out))) {
      for (JmhBenchmark benchmark : benchmarks) {
        array.write(object(benchmark));
      }
    }
    out.append('\n');
  }

  private static ObjectNode object(JmhBenchmark benchmark) {
    ObjectNode object = NODES.objectNode();
    object.put("jmhVersion", JMH_VERSION);
    object.put("benchmark", benchmark.name());
    object.put("mode", JmhBenchmark.MODE);
    object.put("threads", benchmark.threads());
    object.put("forks", benchmark.primary().rawData().size());
    object.put("jvm", JVM);
    benchmark.jvm().args().forEach(object.putArray("jvmArgs")::add);
    object.put("jdkVersion", benchmark.jvm().jdkVersion());
    object.put("vmName", benchmark.jvm().vmName());
    object.put("vmVersion", benchmark.jvm().vmVersion());
    putIterations(object, "warmup", benchmark.warmup());
    putIterations(object, "measurement", benchmark.measurement());
    benchmark.params().forEach(object.putObject("params")::put);
    object.set("primaryMetric", metric(benchmark.primary()));
    ObjectNode secondary = object.putObject("secondaryMetrics");
    benchmark.secondary().forEach((name, score) -> secondary.set(name, metric(score)));
    return object;
  }

  private static void putIterations(ObjectNode object, String kind, JmhIterations iterations) {
    object.put(kind + "Iterations", iterations.count());
    object.put(kind + "Time", iterations.time());
    object.put(kind + "BatchSize", 1);
  }

  private static ObjectNode metric(JmhScore score) {
    Sample pooled = score.pooled();
    ObjectNode metric = NODES.objectNode();
    metric.set("score", number(pooled.mean()));
    metric.set("scoreError", number(pooled.jmhError()));
    ArrayNode confidence = metric.putArray("scoreConfidence");
    confidence.add(number(pooled.mean() - pooled.jmhError()));
    confidence.add(number(pooled.mean() + pooled.jmhError()));
    ObjectNode percentiles = metric.putObject("scorePercentiles");
    RANKS.forEach(
        rank -> percentiles.set(rank, number(pooled.percentile(Double.parseDouble(rank)))));
    metric.put("scoreUnit", score.unit());
    ArrayNode rawData = metric.putArray("rawData");
    for (List<Double> fork : score.rawData()) {
      ArrayNode iterations = rawData.addArray();
      fork.forEach(value -> iterations.add(number(value)));
    }
    return metric;
  }

  /** JMH writes non-finite numbers as strings. */
  private static JsonNode number(double value) {
    if (Double.isFinite(value)) {
      return NODES.numberNode(value);
    }
    return NODES.textNode(Double.isNaN(value) ? "NaN" : value > 0 ? "+INF" : "-INF");
  }
}
