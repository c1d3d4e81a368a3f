package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class MemberProcessIT {
  @Test
  void aShellIsNotRememberedAsTheMemberThatItStartsLater(@TempDir Path directory) throws Exception {
    Path go = directory.resolve("go");
    Path binary = Path.of("sleep");
    MemberProcess member =
        MemberProcess.start(
            new Endpoint("m1", URI.create("http://localhost:1")),
            List.of(
                "sh",
                "-c",
                "until [ -e \"$0\" ]; do :; done; \"$1\" 600 & wait",
                go.toString(),
                binary.toString()),
            binary,
            directory.resolve("log"));
    try {
      long shell = member.handle().pid();
      assertThat(member.processId()).hasValue(shell);

      Files.createFile(go);

      Await.until("the member is found", () -> member.processId().orElseThrow() != shell);
    } finally {
      member.end();
    }
  }
}
