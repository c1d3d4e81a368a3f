package org.etcdbench.diagnose.log;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.diagnose.fault.LoggedIds;

/**
 * Collects the IDs, names and URLs in one member's log, by which other evidence of its cluster is
 * recognized.
 */
final class IdTally {
  private static final int MAX_IDS = 2 * LogAnalyzer.MAX_MEMBERS;

  /** Raft names a leader or a voter in its message. Few IDs have more leading zeros. */
  private static final Pattern IN_MESSAGE = Pattern.compile("\\b[0-9a-f]{13,16}\\b");

  /** The fields of embed/etcd.go. */
  private static final List<String> URL_FIELDS =
      List.of(
          "listen-peer-urls",
          "listen-client-urls",
          "initial-advertise-peer-urls",
          "advertise-peer-urls",
          "advertise-client-urls");

  /** The same in the text log. */
  private static final List<String> URL_SENTENCES =
      List.of(
          "listening for peers on ", "initial advertise peer URLs = ", "advertise client URLs = ");

  private static final String NAME_SENTENCE = "name = ";
  private static final Pattern URL = Pattern.compile("https?://[\\w.:\\[\\]-]{1,300}:\\d{1,5}");
  private static final Pattern PUBLISHED = Pattern.compile("\\{Name:(\\S{1,253}) ClientURLs:");

  private final Set<String> own = new HashSet<>();
  private final Set<String> members = new HashSet<>();
  private final Set<String> clusters = new HashSet<>();
  private final Set<String> names = new HashSet<>();
  private final Set<String> urls = new HashSet<>();

  /**
   * Takes an entry of the server.
   *
   * @param writer empty if the entry does not name it
   */
  void take(String writer, LogEntry entry) {
    takeSettings(entry);
    if (entry.message().startsWith("alarm ")) {
      add(members, entry.fields().getOrDefault("from", FaultLines.peer(entry)));
    }
    if (writer.isEmpty()) {
      return;
    }
    add(own, writer);
    add(members, FaultLines.peer(entry));
    IN_MESSAGE
        .matcher(entry.message())
        .results()
        .map(MatchResult::group)
        .forEach(id -> add(members, id));
    add(clusters, entry.text("cluster-id"));
  }

  private void takeSettings(LogEntry entry) {
    String message = entry.message();
    URL_FIELDS.forEach(field -> addUrls(entry.text(field)));
    for (String sentence : URL_SENTENCES) {
      if (message.startsWith(sentence)) {
        addUrls(message);
      }
    }
    if (message.endsWith(" etcd server")) {
      add(names, entry.text("name"));
    } else if (message.startsWith(NAME_SENTENCE)) {
      add(names, message.substring(NAME_SENTENCE.length()));
    } else if (message.startsWith("published ")) {
      String attributes = message + entry.text("local-member-attributes");
      Matcher published = PUBLISHED.matcher(attributes);
      if (published.find()) {
        add(names, published.group(1));
        addUrls(attributes);
      }
    }
  }

  private void addUrls(String text) {
    if (!text.isEmpty()) {
      URL.matcher(text).results().forEach(url -> add(urls, url.group()));
    }
  }

  private static void add(Set<String> ids, String id) {
    if (!id.isEmpty() && ids.size() < MAX_IDS) {
      ids.add(id);
    }
  }

  /**
   * Returns the IDs so far.
   *
   * @param peers those in the lines about connections, which may not name their writer
   */
  LoggedIds ids(String name, String source, Set<String> peers) {
    Set<String> all = new HashSet<>(members);
    peers.forEach(id -> add(all, id));
    all.addAll(own);
    return new LoggedIds(
        name,
        source,
        Set.copyOf(own),
        Set.copyOf(all),
        Set.copyOf(clusters),
        Set.copyOf(names),
        Set.copyOf(urls));
  }
}
