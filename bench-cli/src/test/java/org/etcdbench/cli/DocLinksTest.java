package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the links between pages of the manual, and the paths by which the product names them. */
class DocLinksTest {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]*)(?:#([^)]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");
  private static final Pattern PAGE_PATH = Pattern.compile("docs/[\\w/-]+\\.md");

  static Stream<Path> pages() {
    return Stream.concat(
        DocLines.files().stream(),
        Stream.of("CHANGELOG.md", "CONTRIBUTING.md", "bench-jmh/README.md", "bench-jmh/RESULTS.md")
            .map(Repo.root()::resolve));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkLeadsToAnExistingFileAndHeading(Path page) {
    assertThat(LINK.matcher(prose(page)).results())
        .filteredOn(link -> !link.group(1).contains("://"))
        .allSatisfy(link -> assertResolves(page, link));
  }

  private static void assertResolves(Path page, MatchResult link) {
    Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
    assertThat(target).exists();
    if (link.group(2) != null) {
      assertThat(anchors(target)).as("headings of %s", target).contains(link.group(2));
    }
  }

  /** The anchors that GitHub and GitLab derive from a page's headings. */
  private static List<String> anchors(Path page) {
    return HEADING
        .matcher(prose(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static String prose(Path page) {
    return CODE_BLOCK.matcher(DocLines.text(page)).replaceAll("");
  }

  @Test
  void everyPageThatSourcesProfilesAndJourneysNameExists() throws IOException {
    List<Path> files = new ArrayList<>(Repo.list(Repo.root().resolve("profiles")));
    files.addAll(Repo.list(Repo.root().resolve(".ci/journeys.d")));
    for (Path module : Repo.list(Repo.root())) {
      Path main = module.resolve("src/main/java");
      if (Files.isDirectory(main)) {
        try (Stream<Path> sources = Files.walk(main)) {
          sources.filter(Files::isRegularFile).forEach(files::add);
        }
      }
    }

    assertThat(
            files.stream()
                .map(DocLines::text)
                .flatMap(text -> PAGE_PATH.matcher(text).results())
                .map(MatchResult::group)
                .distinct())
        .isNotEmpty()
        .allSatisfy(page -> assertThat(Repo.root().resolve(page)).exists());
  }

  /** The release prints these paths in summaries and profiles, so stored results contain them. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/guides/disturb.md",
        "docs/guides/existing-cluster.md",
        "docs/guides/install.md",
        "docs/guides/kubernetes.md",
        "docs/guides/regression.md",
        "docs/guides/scale-out.md",
        "docs/guides/ssh.md",
        "docs/guides/storage.md",
        "docs/guides/workers.md",
        "docs/reference/profile-keys.md",
        "docs/reference/reference-results.md",
        "docs/reference/result-format.md",
        "docs/reference/validation.md"
      })
  void everyPageThatTheReleasePrintsExists(String page) {
    assertThat(Repo.root().resolve(page)).exists();
  }
}
