package org.etcdbench.core.diagnosis.internal.evidence;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.primitives.Doubles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.diagnosis.internal.MetricsDump;

/**
 * Splits saved metrics into one dump for each member and time. Unlike a scrape, the text may be an
 * excerpt, have prompts between its lines, or be several pages in a row.
 */
final class MetricsText {
  private static final Pattern SAMPLE =
      Pattern.compile(
          "((?:etcd|process|go_memstats|grpc_server)_\\w{1,150})(?:\\{(.{0,4000})\\})?\\s+(\\S{1,40})(?:\\s+-?\\d{1,19})?");
  private static final Pattern LABEL = Pattern.compile("(\\w{1,100})=\"([^\"]*)\"");
  private static final int MAX_DUMPS = 200;

  private MetricsText() {}

  static List<MetricsDump> read(String source, String text) throws EvidenceException {
    List<MetricsDump> dumps = new ArrayList<>();
    Map<List<String>, MetricsDump> open = new HashMap<>();
    List<List<String>> targets = new ArrayList<>();
    for (String line : Splitter.on('\n').trimResults(CharMatcher.anyOf(" \t\r>")).split(text)) {
      Matcher sample = SAMPLE.matcher(line);
      Double value = sample.matches() ? Doubles.tryParse(sample.group(3)) : null;
      if (value == null || !Double.isFinite(value)) {
        continue;
      }
      Map<String, String> labels = new HashMap<>();
      LABEL
          .matcher(Strings.nullToEmpty(sample.group(2)))
          .results()
          .forEach(one -> labels.put(one.group(1), one.group(2)));
      // federation labels each sample with its member
      String instance = labels.getOrDefault("instance", "");
      MetricsDump.Series series = new MetricsDump.Series(sample.group(1), labels);
      List<String> target =
          List.of(
              instance,
              labels.getOrDefault("job", ""),
              labels.getOrDefault("prometheus_replica", ""));
      MetricsDump dump = open.get(target);
      if (dump == null || dump.values().containsKey(series)) {
        if (dumps.size() == MAX_DUMPS) {
          throw new EvidenceException(
              source,
              "has more than "
                  + MAX_DUMPS
                  + " pages of metrics; pass the first and last of each member");
        }
        String page = dumps.isEmpty() ? source : source + " #" + (dumps.size() + 1);
        dump = new MetricsDump(instance.isEmpty() ? page : instance, new HashMap<>());
        open.put(target, dump);
        targets.add(target);
        dumps.add(dump);
      }
      dump.values().put(series, value);
    }
    return fromOneTargetEach(dumps, targets);
  }

  /** Several jobs or servers may have scraped one member. Their pages are not a series in time. */
  private static List<MetricsDump> fromOneTargetEach(
      List<MetricsDump> dumps, List<List<String>> targets) {
    Map<String, List<String>> firstTargets = new HashMap<>();
    List<MetricsDump> kept = new ArrayList<>();
    for (int i = 0; i < dumps.size(); i++) {
      List<String> target = targets.get(i);
      if (firstTargets.computeIfAbsent(dumps.get(i).identity(), first -> target).equals(target)) {
        kept.add(dumps.get(i));
      }
    }
    return kept;
  }
}
