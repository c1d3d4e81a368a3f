package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests validation before any host is contacted. ssh is not on the PATH of these calls. */
class HostOptionsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run quick --cluster ssh:3                                     | --cluster ssh requires --hosts
          run quick --cluster local:3 --hosts h1                        | cannot be used with --cluster local:3
          run quick --hosts h1 --endpoints 127.0.0.1:1                  | cannot be used with --endpoints
          run quick --no-tls                                            | --no-tls requires --hosts
          run quick --placement fixed                                   | --placement requires --hosts
          run quick --hosts h1,h2,h3                                    | 7 members need 7 hosts, but only 3 are listed (h1, h2, h3); add hosts, or choose smaller sizes, as in --cluster ssh:1,3
          run quick --cluster ssh:3,7 --hosts h1,h2,h3,h4,h5            | as in --cluster ssh:3,5
          run quick --cluster ssh:7 --hosts h1,h2,h3,h4,h5,h6           | as in --cluster ssh:5
          run quick --hosts @missing.txt                                | missing.txt: no such file
          run quick --hosts h1 --ssh-config missing                     | --ssh-config: missing is not a readable file
          run quick --hosts h1 --ports 80,81                            | --ports must be different numbers in 1024..65535
          run quick --hosts h[1:7] -p peer-delay=1ms                    | peer-delay applies only to local members
          run quick --hosts h[1:7] -p member-cpus=0.5                   | member-cpus cannot limit members on hosts
          disturb failures --hosts h[1:7] --event cut-off-leader@5s     | cannot be cut without root
          disturb scale-out --hosts h[1:3]                              | the events grow the cluster to
          cluster up --hosts h1,h2                                      | 3 members need 3 hosts, but --hosts lists 2
          preflight --hosts h1 --for-join                               | cannot be used with --for-join
          """)
  void refusesWhatCannotWork(String command, String message) {
    CliRun run =
        CliRun.runWith(Map.of("ETCD_BENCH_CACHE", directory.toString()), command.split(" ", -1));

    assertThat(run.endsWith(ExitCode.USAGE).err()).contains(message);
  }

  @Test
  void announcesTheHostsOfAFileInsteadOfReadingItAsArguments() throws IOException {
    Path file = Files.writeString(directory.resolve("hosts.txt"), "ops@h1 zone=a\nh2\nh3\n");

    CliRun run =
        CliRun.runBare("run", "quick", "--cluster", "ssh:1,3", "--hosts", "@" + file, "--dry-run");

    assertThat(run.endsWith(ExitCode.OK).err())
        .contains("# This starts etcd on 3 hosts (h1, h2, h3)");
  }
}
