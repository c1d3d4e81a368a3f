package org.etcdbench.core.diagnosis.internal.evidence;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.diagnosis.internal.ClusterDiagnosis;
import org.etcdbench.core.diagnosis.internal.Conclusions;
import org.etcdbench.core.diagnosis.internal.History;
import org.etcdbench.core.diagnosis.internal.HistoryRules;
import org.etcdbench.core.diagnosis.internal.MetricRules;
import org.etcdbench.core.diagnosis.internal.MetricsDump;
import org.etcdbench.core.diagnosis.internal.Signal;
import org.etcdbench.core.diagnosis.internal.StatusRules;
import org.etcdbench.core.internal.TextStream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.observe.logs.LogAnalyzer;
import org.etcdbench.core.observe.logs.LogException;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Collects any mix of evidence about one cluster, and judges it. Not thread-safe. */
public final class Diagnoser {
  /** The limit on an input that is not just a log. */
  private static final int MAX_CHARS = 32 << 20;

  private static final int MAX_WARNINGS = 5;

  private static final String FORMATS =
      "etcd's logs, a dump of /metrics, the output of fio, or the table, text or JSON of etcdctl endpoint status, health or hashkv, member list or alarm list";

  private final Time time;
  private final List<String> inputs = new ArrayList<>();
  private final Conclusions found = new Conclusions();
  private final StatusRules status = new StatusRules();
  private final List<MetricsDump> dumps = new ArrayList<>();
  private final LogAnalyzer logs;
  private boolean hasLogs;
  private boolean asked;
  private boolean hasLiveMetrics;
  private @Nullable History history;

  public Diagnoser(Time time) {
    this.time = time;
    this.logs = new LogAnalyzer(time.now());
  }

  /** Reads a file of any format to its end. */
  public void read(String source, InputStream stream) throws IOException, EvidenceException {
    BufferedInputStream in = new BufferedInputStream(stream);
    Set<EvidenceFormat> formats;
    try {
      formats = EvidenceFormat.in(in);
    } catch (UnsupportedEncodingException e) {
      throw new EvidenceException(source, String.valueOf(e.getMessage()));
    }
    if (formats.stream().allMatch(EvidenceFormat.LOG::equals)) {
      try {
        readLog(source, in);
      } catch (LogException e) {
        throw new EvidenceException(
            source, e.problem() + (formats.isEmpty() ? ". diagnose reads " + FORMATS : ""));
      }
      return;
    }
    StringBuilder text = new StringBuilder();
    Reader reader = TextStream.open(in);
    CharBuffer part = CharBuffer.allocate(1 << 16);
    while (reader.read(part.clear()) >= 0) {
      if (text.append(part.flip()).length() > MAX_CHARS) {
        throw new EvidenceException(
            source, "is longer than 32 MiB, which only a log may be; pass logs as separate files");
      }
    }
    readText(source, TextFile.plain(text.toString()));
  }

  private void readLog(String source, InputStream in) throws IOException, LogException {
    logs.read(source, in);
    hasLogs = true;
    inputs.add(source + " (log)");
  }

  private void readText(String source, String text) throws IOException, EvidenceException {
    int before = inputs.size();
    for (EvidenceFormat format : EvidenceFormat.in(text)) {
      if (readPart(format, source, text)) {
        inputs.add(source + " (" + format.noun() + ")");
      }
    }
    if (inputs.size() == before) {
      throw new EvidenceException(
          source, "is incomplete, or has invalid JSON. diagnose reads " + FORMATS);
    }
  }

  /** Returns whether it found something that is not yet listed among the inputs. */
  private boolean readPart(EvidenceFormat format, String source, String text)
      throws IOException, EvidenceException {
    return switch (format) {
      case ETCDCTL -> EtcdctlOutput.read(source, text, status) > 0;
      case METRICS -> dumps.addAll(MetricsText.read(source, text));
      case FIO -> FioOutput.check(source, text, found);
      case LOG -> {
        try {
          readLog(source, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        } catch (LogException e) {
          // etcdctl logs its own failed requests in the same format
        }
        yield false;
      }
    };
  }

  /**
   * Queries the members, and reads their metrics twice. It writes no key.
   *
   * @param required whether to fail if no member responds, instead of reporting that
   */
  public void ask(
      Operator operator, Access access, List<URI> metricsUrls, Duration interval, boolean required)
      throws ClusterException, InterruptedException {
    List<MetricsDump> scraped =
        new LiveCluster(operator, access, metricsUrls, time)
            .read(interval, required, status, found);
    MetricRules.check(scraped, Optional.of(interval), found);
    asked = true;
    hasLiveMetrics = !scraped.isEmpty();
    inputs.add(Units.count(operator.urls().size(), "endpoint") + " (status, health and metrics)");
  }

  /** Adds the history of the period that ends at {@code until}. */
  public void query(Prometheus server, LabelSelector selector, Duration since, Instant until)
      throws IOException, InterruptedException, EvidenceException {
    History read = new HistoryQueries(server, since, until).read(selector, found);
    HistoryRules.check(read, found);
    server.warnings().stream()
        .limit(MAX_WARNINGS)
        .forEach(text -> found.missing("data that Prometheus warned about", text));
    history = read;
    inputs.add(
        "%s from %s to %s UTC in steps of %s s (Prometheus)"
            .formatted(
                Units.count(read.of(Signal.HAS_LEADER).size(), "member"),
                read.time(0),
                read.time(read.points() - 1),
                read.step().toSeconds()));
  }

  /**
   * Returns the diagnosis. Call once, after the last input.
   *
   * @param interval the time between two dumps of a member, if known
   */
  public ClusterDiagnosis finish(Optional<Duration> interval) {
    status.check(found);
    MetricRules.check(dumps, interval, found);
    if (!status.hasStatus() && !asked) {
      found.missing(
          "the members' status and alarms",
          "Add the output of: etcdctl endpoint status --cluster -w json");
    }
    if (dumps.isEmpty() && history == null && !hasLiveMetrics) {
      found.missing(
          "the members' disk and network times",
          "Add a dump of /metrics, or use --endpoints or --prometheus.");
    }
    if (!hasLogs) {
      found.missing(
          "crashes, certificates and slow requests, which only logs show",
          "Add the output of journalctl -u etcd or kubectl logs.");
    }
    return new ClusterDiagnosis(
        List.copyOf(inputs),
        found.problems(),
        found.facts(),
        found.gaps(),
        hasLogs ? logs.finish() : null,
        history);
  }
}
