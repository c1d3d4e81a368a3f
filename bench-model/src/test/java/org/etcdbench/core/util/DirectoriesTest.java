package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoriesTest {
  @TempDir Path parent;

  @Test
  void leavesNoFileAfterTryingADirectory() {
    assertThat(Directories.takesPrograms(parent)).isTrue();
    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void createsADirectoryForItsOwnerOnlyAndFindsItAgain() throws IOException {
    Path own = Directories.privateIn(parent.resolve("new"), "own");

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own)))
        .isEqualTo("rwx------");
    assertThat(Directories.privateIn(parent.resolve("new"), "own")).isEqualTo(own);
  }

  @Test
  void refusesADirectoryThatOthersCanWrite() throws IOException {
    Path own = Directories.privateIn(parent, "own");
    Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwxrwx---"));

    assertThatThrownBy(() -> Directories.privateIn(parent, "own"))
        .hasMessage(own + " is not a directory of this user with mode 0700");
  }

  @Test
  void refusesALinkToAPrivateDirectory() throws IOException {
    Path own = Directories.privateIn(parent, "own");
    Files.createSymbolicLink(own, Files.move(own, parent.resolve("elsewhere")));

    assertThatThrownBy(() -> Directories.privateIn(parent, "own")).isInstanceOf(IOException.class);
  }

  @Test
  void refusesAParentInWhichAnyUserCanReplaceIt() throws IOException {
    Path open = Files.createDirectory(parent.resolve("open"));
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));

    assertThatThrownBy(() -> Directories.privateIn(open.resolve("below"), "own"))
        .hasMessage("any user can replace the files in " + open.toRealPath());
  }
}
