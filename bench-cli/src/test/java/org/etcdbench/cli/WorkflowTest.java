package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkflowTest {
  @Test
  void theHostedJobsTogetherRunEveryStepOnce() throws IOException {
    assertThat(steps(".github/workflows/ci.yml", "steps: (\\w.*)"))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(steps(".ci/run", "run_steps 'install (.*)'"));
  }

  private static List<String> steps(String file, String regex) throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(Repo.root().resolve(file)))
        .results()
        .flatMap(match -> Stream.of(match.group(1).split(" ", -1)))
        .toList();
  }
}
