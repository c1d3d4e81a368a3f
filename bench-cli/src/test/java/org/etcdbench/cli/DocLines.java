package org.etcdbench.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts commands, sample output and links from the documentation. */
final class DocLines {
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^```sh\\R(.*?)^```");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\R(.*?)^```");
  private static final Pattern OURS = Pattern.compile("(\\./)?etcd-bench (?<args>.*)");
  private static final Pattern COMMENT_OR_REDIRECTION = Pattern.compile("\\s[#>]\\s.*");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

  private DocLines() {}

  /** An etcd-bench command in a document; {@code args} excludes the program name. */
  record Call(String file, List<String> args) {
    @Override
    public String toString() {
      return file + ": " + String.join(" ", args);
    }
  }

  /**
   * The documented output of a command.
   *
   * @param call a command whose output does not depend on the machine
   * @param lines consecutive lines of its output
   */
  record Shown(Call call, List<String> lines) {
    @Override
    public String toString() {
      return call.toString();
    }
  }

  /** The README and the documents. */
  static List<Path> files() {
    List<Path> files = new ArrayList<>();
    Path readme = Repo.root().resolve("README.md");
    if (Files.exists(readme)) {
      files.add(readme);
    }
    Path docs = Repo.root().resolve("docs");
    Stream.of("guides", "reference", "design")
        .map(docs::resolve)
        .flatMap(folder -> Repo.list(folder).stream())
        .filter(path -> path.toString().endsWith(".md"))
        .forEach(files::add);
    return files;
  }

  static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns all etcd-bench commands in fenced shell blocks. */
  static Stream<Call> calls() {
    return files().stream()
        .flatMap(
            file ->
                SHELL_BLOCK.matcher(text(file)).results().flatMap(b -> calls(file, b.group(1))));
  }

  /** Returns the etcd-bench commands in a shell script. */
  static Stream<Call> calls(Path file, String block) {
    return block
        .replace("\\\n", " ")
        .lines()
        .map(OURS::matcher)
        .filter(Matcher::matches)
        .map(line -> new Call(name(file), words(line.group("args"))));
  }

  /** Returns the sample output that follows each command that measures nothing. */
  static Stream<Shown> shown() {
    return files().stream().flatMap(DocLines::shown);
  }

  private static Stream<Shown> shown(Path file) {
    List<MatchResult> blocks = BLOCK.matcher(text(file)).results().toList();
    List<Shown> shown = new ArrayList<>();
    for (int i = 0; i + 1 < blocks.size(); i++) {
      boolean output = Set.of("", "text").contains(blocks.get(i + 1).group(1));
      if (blocks.get(i).group(1).equals("sh") && output) {
        List<String> lines = blocks.get(i + 1).group(2).lines().toList();
        calls(file, blocks.get(i).group(2))
            .filter(DocLines::measuresNothing)
            .reduce((first, last) -> last)
            .ifPresent(call -> shown.add(new Shown(call, lines)));
      }
    }
    return shown.stream();
  }

  /** Replaces a document's sample with the current output, starting at the same line. */
  static void replace(Shown shown, List<String> printed) {
    Path file = Repo.root().resolve(shown.call().file());
    int first = printed.indexOf(shown.lines().get(0));
    int last = printed.lastIndexOf(shown.lines().get(shown.lines().size() - 1));
    if (first < 0 || last < first) {
      throw new IllegalStateException(
          file + ": the first or last line shown is not printed any more: " + shown.lines());
    }
    String before = String.join("\n", shown.lines());
    String now = String.join("\n", printed.subList(first, last + 1));
    try {
      Files.writeString(file, text(file).replace(before, now));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean measuresNothing(Call call) {
    return Set.of("import", "report", "compare", "predict", "diagnose").contains(call.args().get(0))
        && call.args().stream()
            .skip(1)
            .filter(word -> word.contains("/") || word.endsWith(".db"))
            .allMatch(
                word -> word.startsWith("docs/examples/") || word.startsWith("results/reference/"));
  }

  private static List<String> words(String line) {
    return WORD.matcher(COMMENT_OR_REDIRECTION.matcher(line).replaceFirst(""))
        .results()
        .map(word -> word.group(3) != null ? word.group(3) : unquoted(word.group()))
        .toList();
  }

  private static String unquoted(String word) {
    return word.substring(1, word.length() - 1);
  }

  private static String name(Path file) {
    return Repo.root().relativize(file).toString();
  }
}
