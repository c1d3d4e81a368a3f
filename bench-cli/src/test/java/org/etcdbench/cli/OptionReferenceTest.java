package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;

/** Keeps the option reference in sync with the code; {@code -Dgolden.write} regenerates it. */
class OptionReferenceTest {
  @Test
  void theCommittedPageMatchesTheCommands() throws IOException {
    Path page = Repo.root().resolve("docs/reference/options.md");
    Surroundings surroundings = new Surroundings(Map.of(), Repo.root(), Time.SYSTEM);
    String rendered = new OptionReference(Commands.all(surroundings).getCommandSpec()).page();

    if (System.getProperty("golden.write") != null) {
      Files.writeString(page, rendered);
    }

    assertThat(Files.readString(page))
        .as("%s is out of date; run this test with -Dgolden.write", page)
        .isEqualTo(rendered);
  }
}
