package org.etcdbench.report.write;

import java.util.regex.Pattern;

/** Escapes text for GitHub and GitLab Markdown. */
final class Markdown {
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  /** The backslash and the delimiters of emphasis, code, links, cells and strikethrough. */
  private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[\\]|~]");

  /** Matches underscores at word boundaries. Those inside a word need no escaping. */
  private static final Pattern UNDERSCORE =
      Pattern.compile("(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])");

  private static final Pattern BACKTICKS = Pattern.compile("`+");
  private static final int SHORTEST_FENCE = 3;

  private Markdown() {}

  /**
   * Escapes markup and HTML in inline text, and replaces line breaks with spaces. Heading and list
   * markers at the start of a line are not escaped.
   */
  static String escape(String text) {
    String line = BLANKS.matcher(text).replaceAll(" ").strip();
    String html = line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    String marked = MARKUP.matcher(html).replaceAll("\\\\$0");
    return UNDERSCORE.matcher(marked).replaceAll("\\\\_");
  }

  /** Wraps lines in a fenced code block. The input must end with a newline. */
  static String preformatted(String lines) {
    int longest =
        BACKTICKS.matcher(lines).results().mapToInt(run -> run.group().length()).max().orElse(0);
    String fence = "`".repeat(Math.max(SHORTEST_FENCE, longest + 1));
    return fence + "text\n" + lines + fence + "\n";
  }

  /**
   * Returns a collapsible section that ends with a newline.
   *
   * @param summary plain text
   * @param content Markdown that ends with a newline
   */
  static String details(String summary, String content) {
    return "<details>\n<summary>" + escape(summary) + "</summary>\n\n" + content + "\n</details>\n";
  }
}
