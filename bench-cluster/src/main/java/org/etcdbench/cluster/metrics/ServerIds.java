package org.etcdbench.cluster.metrics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.result.EtcdMetric;
import org.jspecify.annotations.Nullable;

/** Reads which member a metrics page describes. Every etcd since 3.3 states that. */
public final class ServerIds {
  private static final String METRIC = EtcdMetric.SERVER_ID + "{";
  private static final Pattern LABEL = Pattern.compile("[{,]server_id=\"([0-9a-f]{1,16})\"");

  private ServerIds() {}

  /** The hexadecimal member IDs on a page: one, unless a proxy has filtered or merged pages. */
  public static List<String> in(String page) {
    List<String> ids = new ArrayList<>();
    for (int at = page.indexOf(METRIC); at >= 0; at = page.indexOf(METRIC, at + 1)) {
      if (at == 0 || page.charAt(at - 1) == '\n') {
        int end = page.indexOf('\n', at);
        Matcher label = LABEL.matcher(page).region(at, end < 0 ? page.length() : end);
        if (label.find()) {
          ids.add(label.group(1));
        }
      }
    }
    return ids.stream().distinct().toList();
  }

  /**
   * Returns the page, unless it describes another member.
   *
   * @param memberId the expected member; null to accept any
   * @throws IOException if the page names another member
   */
  public static String require(String page, @Nullable String memberId) throws IOException {
    List<String> others = in(page).stream().filter(id -> !id.equals(memberId)).toList();
    if (memberId != null && !others.isEmpty()) {
      throw new IOException(
          "the URL serves the metrics of member " + others.get(0) + " instead of " + memberId);
    }
    return page;
  }
}
