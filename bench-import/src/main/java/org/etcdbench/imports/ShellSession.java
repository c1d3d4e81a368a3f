package org.etcdbench.imports;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the other commands of a pasted session, and what they printed. Such a line can distinguish
 * two tests, but is never quoted, because any of its words may be a secret.
 */
final class ShellSession {
  /** As in {@code [root@node-1 ~]# }, {@code me@node-1:~$ }, {@code sh-5.1# } or {@code $ }. */
  private static final Pattern PROMPT =
      Pattern.compile(
          "[\\s>]*+(?:(?:\\([\\w.-]++\\) )?\\[?[\\w.-]{1,60}+@[^$#%]{1,200}+[$#%]"
              + "|[\\w.:/~-]{0,60}+ ?[$\u276f]|[\\w.:/~-]{1,60}+#) ++(?=\\S)");

  /** These prompts also begin a heading or a list, so the rest must look like a command. */
  private static final Pattern WEAK_PROMPT = Pattern.compile("[\\s>]*+(?:[#%+] ++)?");

  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:sudo|sshpass|echo|printf|export|cat|etcdctl|kubectl) \\S"
              + "|(?!(?:with|without|before|after|old|new|baseline) )[a-z./][\\w./-]*+"
              + "(?= )(?:.* (?:-[A-Za-z]|&&|<<?<?|[\\w.-]++@\\w|\\$[({\\w]))"
              + "|[A-Z][A-Z\\d_]*+=\\S*+ (?:.* )?(?:etcdctl|kubectl) ");

  /** Variables that hold only numbers, sizes and switches, as in {@code export GOGC=200}. */
  private static final Pattern PLAIN_SETTINGS =
      Pattern.compile(
          "(?i)(?:export )?(?: *+\\w++=[\"']?(?:[\\d.]++(?:[kmgt]i?)?b?|[\\d.]++m?s|true|false|on|off)[\"']?;?)++\\s*+");

  /** The lines behind these commands are results, or the titles that a script gives them. */
  private static final Pattern MEASURES =
      Pattern.compile("\\.(?:sh|py)\\b|; do |check perf|ycsb|dbtester");

  private static final Pattern PRINTS_DATA =
      Pattern.compile(
          "\\b(?:etcdctl|kubectl)\\b.* (?:get|watch) |\\bbase64\\b|(?:^| )(?:print)?env$");

  /** A title that a user typed directly below the output of a command. */
  private static final Pattern TYPED_TITLE = Pattern.compile("\\s*+(?:##|==).*+");

  private static final Pattern WORDS_AND_COLON = Pattern.compile("[\\p{L}\\p{N} .]++[:：]\\s*+");

  private static final Pattern UNDERLINE = Pattern.compile("\\s*+[=~^-]{3,}+\\s*+");

  private ShellSession() {}

  /** The numbers of those lines, starting at 1. */
  static BitSet linesIn(List<String> lines) {
    BitSet found = new BitSet();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (isCommand(line)) {
        found.set(i + 1, !PLAIN_SETTINGS.matcher(withoutPrompt(line)).matches());
        if (!MEASURES.matcher(line).find() && BenchmarkCall.on(line).isEmpty()) {
          addOutput(lines, i, found);
        }
      }
    }
    return found;
  }

  /** Without a further command, an unknown one may have printed the results and their titles. */
  private static void addOutput(List<String> lines, int command, BitSet found) {
    int end = command + 1;
    while (end < lines.size() && !lines.get(end).isBlank() && !beginsCommand(lines.get(end))) {
      end++;
    }
    int next = end;
    while (next < lines.size() && lines.get(next).isBlank()) {
      next++;
    }
    boolean data = PRINTS_DATA.matcher(lines.get(command)).find();
    if (data || (next < lines.size() && beginsCommand(lines.get(next)))) {
      for (int i = command + 1; i < end; i++) {
        String line = lines.get(i);
        boolean title =
            TYPED_TITLE.matcher(line).matches()
                || (!data && WORDS_AND_COLON.matcher(line).matches())
                || (!data && i + 1 < end && UNDERLINE.matcher(lines.get(i + 1)).matches());
        found.set(i + 1, !title);
      }
    }
  }

  private static boolean beginsCommand(String line) {
    return isCommand(line) || (line.contains("--") && BenchmarkCall.on(line).isPresent());
  }

  static boolean isCommand(String line) {
    return PROMPT.matcher(line).lookingAt() || COMMAND.matcher(withoutPrompt(line)).lookingAt();
  }

  private static String withoutPrompt(String line) {
    Matcher prompt = PROMPT.matcher(line);
    return prompt.lookingAt() || prompt.usePattern(WEAK_PROMPT).lookingAt()
        ? line.substring(prompt.end())
        : line;
  }
}
