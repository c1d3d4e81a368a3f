package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.etcdbench.core.profile.TestProfiles.problems;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProfileFileTest {
  @Test
  void isReadWithItsText(@TempDir Path dir) throws IOException, ProfileException {
    Path file = dir.resolve("straße-1.yaml");
    String text = "# größer\nname: nightly\nscenarios: [{operation: put}]\n";
    Files.writeString(file, text);

    assertThat(TestProfiles.read(file, List.of()).source().text()).isEqualTo(text);
  }

  @Test
  void isMissing(@TempDir Path dir) {
    Path file = dir.resolve("none.yaml");

    refused(file, "no such file");
  }

  @Test
  void isADirectory(@TempDir Path dir) {
    refused(dir, "is a directory, not a text file");
  }

  @Test
  void isNotUtf8(@TempDir Path dir) throws IOException {
    Path file = dir.resolve("latin1.yaml");
    Files.write(file, "description: größer".getBytes(StandardCharsets.ISO_8859_1));

    refused(
        file,
        "is not UTF-8 text: line 1 contains a character in a different encoding; save it as UTF-8");
  }

  @Test
  void cannotBeReadBelowAFile(@TempDir Path dir) throws IOException {
    Path file = dir.resolve("file");
    Files.writeString(file, "");

    assertThatThrownBy(() -> TestProfiles.read(file.resolve("p.yaml"), List.of()))
        .isInstanceOf(ProfileException.class)
        .hasMessageStartingWith(file.resolve("p.yaml") + ": cannot be read: ");
  }

  private static void refused(Path file, String what) {
    assertThatThrownBy(() -> TestProfiles.read(file, List.of()))
        .isInstanceOf(ProfileException.class)
        .hasMessage(file + ": " + what);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "# only a comment\n", "---\n", "~"})
  void isEmpty(String text) {
    assertThat(problems(text))
        .containsExactly(
            "dir/p.yaml: the profile is empty; it must contain at least the scenarios key");
  }

  @Test
  void mayBeginWithAByteOrderMark() throws ProfileException {
    assertThat(TestProfiles.ids("\uFEFFscenarios: [{operation: put}]")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'a: [1, 2~b: 3'      | 2:2 | invalid YAML: while parsing a flow sequence, expected ',' or ']', but got :
          'a: b: c'            | 1:5 | invalid YAML: mapping values are not allowed here
          '? [1]~: 2'          | 1:4 | invalid YAML: Expected a field name (Scalar value in YAML)
          'runs: 1~---~runs: 2'| 3:1 | a profile must be a single YAML document, but a second document starts here
          '- operation: put'   | 1:1 | the top level must be a map with keys such as scenarios, got: a list
          'put'                | 1:1 | the top level must be a map with keys such as scenarios, got: a single value
          'runs: 1'            | 1:1 | scenarios is missing; add a list with at least one scenario
          'scenarios: []'      | 1:12 | scenarios must be a non-empty list of maps, got: an empty list
          'scenarios: {}'      | 1:12 | scenarios must be a non-empty list of maps, got: a map
          'scenarios:'         | 1:11 | scenarios must be a non-empty list of maps, got: nothing
          """)
  void rejectsMalformedProfiles(String text, String position, String what) {
    assertThat(problems(text.replace('~', '\n')))
        .containsExactly("dir/p.yaml:" + position + ": " + what);
  }

  @Test
  void isNestedTooDeeply() {
    assertThat(problems("scenarios: " + "[".repeat(5000)))
        .singleElement()
        .asString()
        .startsWith("dir/p.yaml: invalid YAML: Document nesting depth (51) exceeds the maximum");
  }

  @Test
  void isTooLong(@TempDir Path dir) throws IOException {
    Path file = dir.resolve("log.txt");
    Files.write(file, new byte[(1 << 20) + 1]);

    refused(file, "is larger than the limit of 1 MiB");
  }

  @Test
  void namesTheResultAlsoWhereItsOwnNameHasABlank() throws ProfileException {
    assertThat(
            Profiles.parse(
                    "my profile.yaml",
                    "scenarios: [{operation: put}]",
                    List.of(),
                    MemberNames.ours())
                .source()
                .name())
        .isEqualTo("my-profile");
  }

  @Test
  void requiresANameIfTheFileNameIsInvalid() {
    assertThatThrownBy(
            () ->
                Profiles.parse(
                    "my+profile.yaml",
                    "scenarios: [{operation: put}]",
                    List.of(),
                    MemberNames.ours()))
        .hasMessage(
            "my+profile.yaml: the file name 'my+profile' is not a valid result name (use only letters, digits, '_' and '-'); set name: in the profile");
  }
}
