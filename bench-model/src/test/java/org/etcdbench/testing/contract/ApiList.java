package org.etcdbench.testing.contract;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A compatibility list in {@code config/api}, made of headings with indented entries. Entries in
 * {@code released} must keep working; those in {@code added} ship with the next version. To add
 * entries, run the failing test with {@code -Dapi.add}.
 */
public final class ApiList {
  private static final Path ROOT = Path.of("..", "config", "api");
  private static final String INDENT = "  ";

  private final String name;
  private final Map<String, Set<String>> released;
  private final Map<String, Set<String>> added;

  private ApiList(String name) throws IOException {
    this.name = name;
    this.released = read(file("released"));
    this.added = read(file("added"));
  }

  public static ApiList named(String name) throws IOException {
    return new ApiList(name);
  }

  private Path file(String state) {
    return ROOT.resolve(state).resolve(name + ".txt");
  }

  private static Map<String, Set<String>> read(Path file) throws IOException {
    Map<String, Set<String>> blocks = new LinkedHashMap<>();
    if (!Files.exists(file)) {
      return blocks;
    }
    Set<String> block = new LinkedHashSet<>();
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(INDENT)) {
        block.add(line.substring(INDENT.length()));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        block = blocks.computeIfAbsent(line, heading -> new LinkedHashSet<>());
      }
    }
    return blocks;
  }

  /** The released lines below each heading, in their order. */
  public Map<String, Set<String>> released() {
    return released;
  }

  /** All lines below a heading, the released ones first. */
  public Set<String> listed(String heading) {
    Set<String> all = new LinkedHashSet<>(released.getOrDefault(heading, Set.of()));
    all.addAll(added.getOrDefault(heading, Set.of()));
    return all;
  }

  /** All headings, the released ones first. */
  public Set<String> headings() {
    Set<String> all = new LinkedHashSet<>(released.keySet());
    all.addAll(added.keySet());
    return all;
  }

  /**
   * Asserts that every listed entry still works and every offered entry is listed.
   *
   * @param usable the working entries by heading, including hidden ones
   * @param offered the entries that must be listed
   * @param instead advice to show if a released entry is missing
   */
  public void requireMatch(
      Map<String, Set<String>> usable, Map<String, Set<String>> offered, String instead)
      throws IOException {
    List<String> gone = lacking(released, usable);
    if (!gone.isEmpty()) {
      fail(
          "Users rely on what %s lists, and this is gone or different:%n%s%n%s",
          shown("released"), String.join("\n", gone), instead);
    }
    List<String> takenBack = lacking(added, usable);
    if (!takenBack.isEmpty()) {
      fail(
          "This is listed in %s and is gone or different. It was never released: if that is meant,"
              + " delete its lines there.%n%s",
          shown("added"), String.join("\n", takenBack));
    }
    Map<String, Set<String>> unlisted = unlisted(offered);
    if (unlisted.isEmpty()) {
      return;
    }
    if (System.getProperty("api.add") != null) {
      add(unlisted);
      return;
    }
    fail(
        "Users can use this, and it is not listed. What need not be offered should not be; for the"
            + " rest, run this test once more with -Dapi.add, which writes the lines to %s:%n%s",
        shown("added"), String.join("\n", text(unlisted)));
  }

  private String shown(String state) {
    return "config/api/" + state + "/" + name + ".txt";
  }

  private static List<String> lacking(
      Map<String, Set<String>> listed, Map<String, Set<String>> usable) {
    List<String> lacking = new ArrayList<>();
    listed.forEach(
        (heading, lines) -> {
          Set<String> there = usable.get(heading);
          if (there == null) {
            lacking.add(INDENT + heading);
            return;
          }
          lines.stream()
              .filter(line -> !there.contains(line))
              .forEach(line -> lacking.add(INDENT + heading + ": " + line));
        });
    return lacking;
  }

  private Map<String, Set<String>> unlisted(Map<String, Set<String>> offered) {
    Map<String, Set<String>> unlisted = new LinkedHashMap<>();
    offered.forEach(
        (heading, lines) -> {
          Set<String> rest = new LinkedHashSet<>(lines);
          rest.removeAll(listed(heading));
          if (!rest.isEmpty() || !headings().contains(heading)) {
            unlisted.put(heading, rest);
          }
        });
    return unlisted;
  }

  private void add(Map<String, Set<String>> unlisted) throws IOException {
    Map<String, Set<String>> all = new TreeMap<>(added);
    unlisted.forEach(
        (heading, lines) ->
            all.merge(
                heading,
                lines,
                (before, more) -> {
                  Set<String> both = new LinkedHashSet<>(before);
                  both.addAll(more);
                  return both;
                }));
    Files.createDirectories(file("added").getParent());
    Files.write(file("added"), text(all));
  }

  private static List<String> text(Map<String, Set<String>> blocks) {
    List<String> text = new ArrayList<>();
    blocks.forEach(
        (heading, lines) -> {
          text.add(heading);
          lines.forEach(line -> text.add(INDENT + line));
        });
    return text;
  }
}
