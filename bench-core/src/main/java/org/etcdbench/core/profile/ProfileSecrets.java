package org.etcdbench.core.profile;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.access.SecretArguments;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.text.TextFile;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Redacts the values and comments of a valid profile one by one, so that it stays valid and a
 * resumed run can read it. All other text keeps its layout.
 */
final class ProfileSecrets {
  private static final Pattern COMMENT = Pattern.compile("#.*");

  /** The comment on the first line of a block scalar is not part of its value. */
  private static final Pattern BLOCK_HEADER = Pattern.compile("\\A(?:[&!]\\S*\\s+)*[|>].*");

  /** The parser counts code points. */
  private final int[] text;

  private final StringBuilder shown = new StringBuilder();
  private final Deque<Level> levels = new ArrayDeque<>();
  private int copied;

  /** A map or a list that is being read. */
  private static final class Level {
    private final String key;
    private final boolean map;
    private int nodes;
    private String previous = "";

    Level(String key, boolean map) {
      this.key = key;
      this.map = map;
    }

    boolean awaitsKey() {
      return map && nodes % 2 == 0;
    }

    /** The setting that the next node belongs to. */
    String nextKey() {
      return map ? (key.isEmpty() ? "" : key + ".") + previous : key;
    }

    void passed(String scalar) {
      nodes++;
      previous = scalar;
    }
  }

  private ProfileSecrets(String text) {
    this.text = text.codePoints().toArray();
    levels.push(new Level("", false));
  }

  static String hiddenIn(String written) {
    String profile = TextFile.plain(written);
    ProfileSecrets secrets = new ProfileSecrets(profile);
    Parser parser =
        new ParserImpl(new StreamReader(new StringReader(profile)), new LoaderOptions());
    while (!parser.checkEvent(Event.ID.StreamEnd)) {
      secrets.take(parser.getEvent());
    }
    secrets.copyUpTo(secrets.text.length);
    return profile.contentEquals(secrets.shown) ? written : secrets.shown.toString();
  }

  private void take(Event event) {
    Level level = levels.element();
    if (event instanceof CollectionStartEvent) {
      levels.push(new Level(level.nextKey(), event instanceof MappingStartEvent));
      level.passed("");
    } else if (event instanceof CollectionEndEvent) {
      levels.pop();
    } else if (event instanceof AliasEvent) {
      level.passed("");
    } else if (event instanceof ScalarEvent scalar) {
      String value = scalar.getValue();
      write(scalar, level.awaitsKey() || value.isEmpty() ? value : hidden(level, value));
      level.passed(value);
    }
  }

  private static String hidden(Level level, String value) {
    // in a list of arguments, an option's value may be the next element
    boolean ofOption = !level.map && level.previous.matches("--?[\\w.-]+");
    return Secrets.hiddenInSetting(
        level.nextKey(), ofOption ? SecretArguments.hiddenValue(level.previous, value) : value);
  }

  private void write(ScalarEvent scalar, String value) {
    copyUpTo(scalar.getStartMark().getIndex());
    String written = next(scalar.getEndMark().getIndex());
    if (value.equals(scalar.getValue())) {
      shown.append(BLOCK_HEADER.matcher(written).replaceFirst(line -> literal(line.group())));
      return;
    }
    if (scalar.getAnchor() != null) {
      shown.append('&').append(scalar.getAnchor()).append(' ');
    }
    // a JSON string is valid YAML, and a block scalar includes the line breaks after it
    shown
        .append(TextNode.valueOf(value))
        .append(written.substring(written.stripTrailing().length()));
  }

  private static String literal(String syntax) {
    return Matcher.quoteReplacement(withoutSecrets(syntax));
  }

  private void copyUpTo(int end) {
    shown.append(withoutSecrets(next(end)));
  }

  /** Redacts the comments in text that has no scalar. */
  private static String withoutSecrets(String syntax) {
    return COMMENT
        .matcher(syntax)
        .replaceAll(comment -> Matcher.quoteReplacement(Secrets.hiddenInQuote(comment.group())));
  }

  private String next(int end) {
    String part = new String(text, copied, end - copied);
    copied = end;
    return part;
  }
}
