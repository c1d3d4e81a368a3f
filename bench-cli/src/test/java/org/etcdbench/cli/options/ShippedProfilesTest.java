package org.etcdbench.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.Repo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedProfilesTest {
  @TempDir private Path home;

  private final List<Path> shipped = Repo.list(Repo.root().resolve("profiles"));

  /** Copies a shipped profile to where another installation has it. */
  private Path installed(String name) throws IOException {
    Path directory = Files.createDirectories(home.resolve("profiles"));
    return Files.copy(Repo.root().resolve("profiles").resolve(name), directory.resolve(name));
  }

  @Test
  void knowsEachProfileThatShips() {
    assertThat(shipped).isNotEmpty();
    for (Path file : shipped) {
      assertThat(new ShippedProfiles(Repo.root()).isUnchanged(file))
          .as("%s is built in", file)
          .isTrue();
    }
  }

  @Test
  void takesAChangedOneForTheUsersOwn() throws IOException {
    Path quick = installed("quick.yaml");
    assertThat(new ShippedProfiles(home).isUnchanged(quick)).isTrue();

    Files.writeString(quick, Files.readString(quick).replace("100/100", "100/200"));

    assertThat(new ShippedProfiles(home).isUnchanged(quick)).isFalse();
  }

  @Test
  void doesNotMindCommentsAndLineEnds() throws IOException {
    Path quick = installed("quick.yaml");
    String text = "# my own remark\n\n" + Files.readString(quick);

    Files.writeString(quick, text.replace("\n", "\r\n"));

    assertThat(new ShippedProfiles(home).isUnchanged(quick)).isTrue();
  }

  @Test
  void takesACopyElsewhereForTheUsersOwn() throws IOException {
    Path copy = Files.copy(installed("quick.yaml"), home.resolve("quick.yaml"));

    assertThat(new ShippedProfiles(home).isUnchanged(copy)).isFalse();
    assertThat(new ShippedProfiles(home).isUnchanged(home.resolve("none.yaml"))).isFalse();
  }

  @Test
  void findsThoseOfTheJarWhereNoneIsInstalled() {
    ShippedProfiles none = new ShippedProfiles(home);

    Path quick = none.find(Path.of("quick"));

    assertThat(quick).hasSameTextualContentAs(Repo.root().resolve("profiles/quick.yaml"));
    assertThat(none.isUnchanged(quick)).isTrue();
  }
}
