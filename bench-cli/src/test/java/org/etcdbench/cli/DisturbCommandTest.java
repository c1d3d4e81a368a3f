package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisturbCommandTest {
  @TempDir private Path directory;

  private CliRun refused(String line) {
    List<String> args = new ArrayList<>(List.of(line.split(" ")));
    args.addAll(List.of("--out", directory.resolve("results").toString()));
    return CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.USAGE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "disturb failures --event explode@1m | event 'explode@1m': unknown action; use one of add-member, promote,",
        "disturb failures --event kill-leader@soon | @ must be followed by a time",
        "disturb failures --event kill-m7@20s | there is no member named m7 at that point; the members are m1, m2, m3",
        "disturb failures --event kill-leader@20s --event kill-leader@40s | would leave 1 of 3 voters",
        "disturb failures --event promote@20s | there is no learner to promote at that point",
        "disturb quick -p members=3 --event kill-leader@20s | set a rate instead of clients",
        "disturb failures --cluster local:3,5 | choose one, like --cluster local:3",
        "disturb failures -p target=leader | set target: all",
        "disturb open-load -p rate=100 -p target=all | specify at least one event, such as --event kill-leader@30s",
        "disturb failures --cluster docker:3 | remove --cluster docker",
        "disturb failures --event stall=5s | a stall requires the program strace",
        "disturb failures --event stall=5s -p sync-delay=5ms | cannot be combined with sync-delay",
        "disturb failures --event stall=5s -p etcd.args=--unsafe-no-fsync | members with --unsafe-no-fsync",
        "disturb failures --event stall=5s -p etcd.flags.unsafe-no-fsync=true | members with --unsafe-no-fsync",
        "disturb failures --event stall=5s -p etcd.flags.unsafe-no-fsync=false | a stall requires the program strace",
        "disturb failures --event kill-leader --event stall=5s | would leave 1 of 3 voters",
        "disturb failures --event kill-m2 --event lagging-watch-m2=500 | the member is down",
        "disturb failures --event compact --event lagging-watch=500 | put it before compact",
        "disturb failures --event add-member --event lagging-watch-learner=500 | a learner serves no watches",
        "disturb failures --event lagging-watch=500 -p operation=range | add a put test",
        "disturb failures --runs 0 | runs must be 1..1000",
        "disturb failures --runs 2 -p runs=3 | use only one of them",
        "disturb observe --observe --runs 3 | an observation cannot be repeated",
        "disturb observe --observe --against rate=10 | cannot compare etcd versions or settings",
        "disturb failures --etcd-version 3.4,3.5 --against rate=10 | compare one thing at a time",
        "disturb none | No profile or file \"none\""
      })
  void rejectsInvalidOptionsAndStartsNothing(String line, String why) {
    CliRun run = refused(line);

    assertThat(run.err()).contains(why);
    assertThat(run.out()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void runSuggestsDisturbForAProfileWithEvents() {
    assertThat(refused("run failures").err()).contains("replace run with disturb");
  }
}
