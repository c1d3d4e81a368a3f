package org.etcdbench.diagnose.evidence;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.primitives.Doubles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MetricsDump;

/**
 * Splits saved metrics into one dump for each member and time. Unlike a scrape, the text may be an
 * excerpt, have prompts between its lines, or be several pages in a row. Stateful.
 *
 * <p>The parser of scrapes, {@code TextFormat}, is too strict for this text: it rejects a sample
 * whose labels a user has redacted or shortened.
 */
final class MetricsText {
  /** The API server has metrics that begin with etcd too, and every Go program has the others. */
  private static final Pattern SAMPLE =
      Pattern.compile(
          "((?:etcd_(?:server|disk|mvcc|network|debugging|cluster)|process|go_memstats|grpc_server_handl(?:ed|ing))_\\w{1,150})(?:\\{(.{0,4000})\\})?\\s+(\\S{1,40})(?:\\s+-?\\d{1,19})?");

  /** A shell or a spreadsheet may have removed the quotes, and a word processor replaces them. */
  private static final Pattern LABEL = Pattern.compile("(\\w{1,100})=(\"[^\"]*\"|[^,]*)");

  private static final CharMatcher QUOTES = CharMatcher.anyOf("\"'\\\u201c\u201d ");

  /** The labels with which federation and agents tell their targets apart. */
  private static final List<String> TARGET_LABELS =
      List.of(
          "instance",
          "job",
          "prometheus_replica",
          "pod",
          "node",
          "host",
          "hostname",
          "namespace",
          "cluster",
          "env");

  private static final int MAX_DUMPS = 200;

  /** A member's page has about 2,000 of these samples. */
  private static final int MAX_SAMPLES = 400_000;

  /** A dump, and the labels of the target from which it was scraped. */
  private record Scrape(MetricsDump dump, List<String> target) {}

  private final List<Scrape> scrapes = new ArrayList<>();
  private final Map<List<String>, MetricsDump> open = new HashMap<>();
  private final Set<List<String>> ofMembers = new HashSet<>();
  private final Multiset<String> pages = HashMultiset.create();
  private final Interner<MetricsDump.Series> known = Interners.newWeakInterner();
  private int samples;

  /** The dumps of a page that a member served. */
  static List<MetricsDump> ofPage(String member, String page) throws EvidenceException {
    MetricsText text = new MetricsText();
    for (String line : Splitter.on('\n').trimResults().split(page)) {
      text.read(member, line);
    }
    return text.dumps();
  }

  /**
   * Reads a line without its indent.
   *
   * @param source names the member if the line does not
   * @return the dump, if the line is a sample of a member's own metric
   */
  Optional<MetricsDump> read(String source, String line) throws EvidenceException {
    if (!line.startsWith("etcd_")
        && !line.startsWith("process_")
        && !line.startsWith("go_")
        && !line.startsWith("grpc_")) {
      return Optional.empty();
    }
    Matcher sample = SAMPLE.matcher(line);
    Double value = sample.matches() ? Doubles.tryParse(sample.group(3)) : null;
    if (value == null || !Double.isFinite(value)) {
      return Optional.empty();
    }
    Map<String, String> labels = labels(Strings.nullToEmpty(sample.group(2)));
    MetricsDump.Series series =
        known.intern(new MetricsDump.Series(sample.group(1), Map.copyOf(labels)));
    List<String> target =
        TARGET_LABELS.stream().map(name -> labels.getOrDefault(name, "")).toList();
    boolean own =
        series.name().startsWith("etcd_")
            || labels.getOrDefault("grpc_service", "").startsWith("etcdserverpb.");
    MetricsDump dump = open.get(target);
    if (dump == null || dump.values().containsKey(series)) {
      dump = new MetricsDump(source, new HashMap<>());
      open.put(target, dump);
      ofMembers.remove(target);
    }
    if (own && ofMembers.add(target)) {
      dump = keep(source, target, dump);
    }
    if (++samples > MAX_SAMPLES && ofMembers.contains(target)) {
      throw tooMany(source);
    }
    if (samples <= MAX_SAMPLES) {
      dump.values().put(series, value);
    }
    return own ? Optional.of(dump) : Optional.empty();
  }

  /** Reads the text between the braces of a series. */
  static Map<String, String> labels(String text) {
    Map<String, String> labels = new HashMap<>();
    LABEL
        .matcher(text)
        .results()
        .forEach(one -> labels.put(one.group(1), QUOTES.trimFrom(one.group(2))));
    return labels;
  }

  /** Names and keeps a dump that has turned out to be a member's. */
  private MetricsDump keep(String source, List<String> target, MetricsDump begun)
      throws EvidenceException {
    if (scrapes.size() == MAX_DUMPS) {
      throw tooMany(source);
    }
    int earlier = pages.add(source, 1);
    String page = earlier == 0 ? source : source + " #" + (earlier + 1);
    MetricsDump dump =
        new MetricsDump(target.get(0).isEmpty() ? page : target.get(0), begun.values());
    open.put(target, dump);
    scrapes.add(new Scrape(dump, target));
    return dump;
  }

  private static EvidenceException tooMany(String source) {
    return new EvidenceException(
        source,
        "has more than "
            + MAX_DUMPS
            + " pages of metrics, counting a new one wherever a name and its labels repeat; pass the first and last of each member, with all labels");
  }

  /** Ends the current pages, because the next lines come from another file or host. */
  void endPages() {
    samples = scrapes.stream().mapToInt(one -> one.dump().values().size()).sum();
    open.clear();
    ofMembers.clear();
  }

  /** The dumps, without repetitions. */
  List<MetricsDump> dumps() {
    Map<String, List<String>> firstTargets = new HashMap<>();
    Set<Map<MetricsDump.Series, Double>> seen = new HashSet<>();
    SetMultimap<String, String> identities = HashMultimap.create();
    List<Scrape> kept = new ArrayList<>();
    for (Scrape scrape : scrapes) {
      MetricsDump dump = scrape.dump();
      // several jobs or servers may have scraped one member, which gives no series in time
      if (firstTargets
              .computeIfAbsent(identity(scrape), first -> scrape.target())
              .equals(scrape.target())
          && seen.add(dump.values())) {
        kept.add(scrape);
        identities.put(dump.source(), identity(scrape));
      }
    }
    return kept.stream()
        .map(one -> identities.get(one.dump().source()).size() == 1 ? one.dump() : renamed(one))
        .toList();
  }

  private static String identity(Scrape scrape) {
    String identity = scrape.dump().identity();
    return identity.equals(scrape.dump().source()) ? identity + place(scrape) : identity;
  }

  /** The labels after those that only tell who scraped a member. */
  private static List<String> place(Scrape scrape) {
    return scrape.target().stream()
        .skip(TARGET_LABELS.indexOf("pod"))
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /** Agents on the nodes may scrape each member at the same local address. */
  private static MetricsDump renamed(Scrape scrape) {
    MetricsDump dump = scrape.dump();
    return new MetricsDump(
        dump.memberId()
            .filter(dump.identity()::equals)
            .map(id -> "member " + id)
            .orElse(dump.source() + " (" + String.join(", ", place(scrape)) + ")"),
        dump.values());
  }
}
