package org.etcdbench.diagnose.prometheus;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The headers for Prometheus. They are secrets, so no message quotes a value. */
public final class RequestHeaders {
  public static final RequestHeaders NONE = new RequestHeaders(Map.of());

  private static final String AUTHORIZATION = "Authorization";
  private static final Pattern HEADER = Pattern.compile("([\\w-]+)\\s*:\\s*([!-~][ -~]*)");

  /** Java's client would drop these without a word. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "host|connection|content-length|origin|via|upgrade", Pattern.CASE_INSENSITIVE);

  private final Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private RequestHeaders(Map<String, String> values) {
    this.values.putAll(values);
  }

  /**
   * Parses lines such as {@code X-Scope-OrgID: tenant}. Blank lines and comments are skipped.
   *
   * @throws IllegalArgumentException if a line is anything else
   */
  public static RequestHeaders parse(String text) {
    RequestHeaders headers = new RequestHeaders(Map.of());
    int number = 0;
    for (String line : text.lines().map(String::strip).toList()) {
      number++;
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher header = HEADER.matcher(line);
      if (!header.matches()) {
        throw new IllegalArgumentException(
            "line " + number + " must be a header in ASCII, like X-Scope-OrgID: tenant");
      }
      if (RESERVED.matcher(header.group(1)).matches()
          || headers.values.put(header.group(1), header.group(2)) != null) {
        throw new IllegalArgumentException(
            "line " + number + " repeats a header or sets one that the client sets; remove it");
      }
    }
    if (headers.values.isEmpty()) {
      throw new IllegalArgumentException("has no header; add a line like X-Scope-OrgID: tenant");
    }
    return headers;
  }

  /**
   * Adds a bearer token.
   *
   * @throws IllegalArgumentException if it is malformed, or the headers have another login
   */
  public RequestHeaders withToken(String token) {
    if (!token.matches("[!-~]+")) {
      throw new IllegalArgumentException("the file must hold one line, with only the token");
    }
    RequestHeaders headers = new RequestHeaders(values);
    if (headers.values.put(AUTHORIZATION, "Bearer " + token) != null) {
      throw new IllegalArgumentException("the header file sets Authorization too; use one of them");
    }
    return headers;
  }

  Map<String, String> values() {
    return Collections.unmodifiableMap(values);
  }

  /** Replaces the last word of each value, which is the secret of a login. */
  String hiddenIn(String text) {
    String hidden = text;
    for (String value : values.values()) {
      hidden = hidden.replace(value.substring(value.lastIndexOf(' ') + 1), "***");
    }
    return hidden;
  }
}
