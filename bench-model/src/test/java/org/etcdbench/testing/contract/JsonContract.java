package org.etcdbench.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields of one JSON output. They are listed in {@code config/api/STATE/json/NAME.txt}, and
 * described in the manual.
 *
 * @param section the heading in {@code docs/reference/fields.md} that describes them
 */
public record JsonContract(String name, String section) {
  private static final Path MANUAL = Path.of("..", "docs", "reference", "fields.md");
  private static final Pattern LINK = Pattern.compile("\\]\\(#([\\w-]+)\\)");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern SAMPLE = Pattern.compile("(?ms)^```.*?^```");
  private static final Splitter WORDS = Splitter.onPattern("[^\\w]+").omitEmptyStrings();

  /**
   * Asserts that the documents together have exactly the listed fields, and that the section, or
   * one that it links to, names each of them.
   */
  public void requireMetBy(String... documents) throws IOException {
    Map<String, Set<String>> fields = Map.of(name, JsonPaths.of(documents));
    ApiList.named("json/" + name)
        .requireMatch(
            fields,
            fields,
            "Scripts read it. A field keeps its name and unit; add a new one beside it.");
    assertThat(fields.get(name).stream().flatMap(WORDS::splitToStream).distinct())
        .as("fields of %s that \"%s\" in %s does not name", name, section, MANUAL.getFileName())
        .filteredOn(Predicate.not(documentedWords()::contains))
        .isEmpty();
  }

  private Set<String> documentedWords() throws IOException {
    Map<String, String> sections = new HashMap<>();
    String prose = SAMPLE.matcher(Files.readString(MANUAL)).replaceAll("");
    for (String text : Splitter.onPattern("(?m)^#{2,3} ").split(prose)) {
      sections.put(anchor(text.lines().findFirst().orElseThrow()), text);
    }
    String own = sections.getOrDefault(anchor(section), "");
    return Stream.concat(
            Stream.of(own),
            LINK.matcher(own).results().map(link -> sections.getOrDefault(link.group(1), "")))
        .flatMap(text -> CODE.matcher(text).results())
        .flatMap(code -> WORDS.splitToStream(code.group(1)))
        .collect(Collectors.toSet());
  }

  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replace(' ', '-').replaceAll("[^\\w-]", "");
  }
}
