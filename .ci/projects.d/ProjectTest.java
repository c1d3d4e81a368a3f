import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.ByteSequence;
import java.nio.file.Path;
import org.etcdbench.api.Bench;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.api.Row;
import org.etcdbench.core.result.MemberStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in each project of .ci/projects. The tests assert no speed and no verdict. */
@org.etcdbench.junit.EtcdBench(members = 1)
class ProjectTest {
  private static final ByteSequence KEY = ByteSequence.from("key", UTF_8);

  private static Result run(Bench bench) {
    Result result = bench.clients(2).warmup(ofMillis(200)).time(ofSeconds(1)).runs(1).run();
    for (Row row : result.rows()) {
      assertTrue(row.details().requests() > 0, row.toString());
      assertEquals(0, row.errors(), row.toString());
    }
    System.out.println("Driver: " + result.details().environment().driverDetail());
    return result;
  }

  private static Bench withTls() {
    return EtcdBench.local(1).set("etcd.tls", true);
  }

  @Test
  void builtInTestsRunAndAreSaved(Bench bench, @TempDir Path folder) {
    Path saved = run(bench.measure("put", "lock")).keep(folder);

    MemberStatus member =
        EtcdBench.load(saved).row("put").details().runs().get(0).after().members().get(0);
    assertTrue(member.dbSizeInUseBytes() > 0, member.toString());
  }

  @Test
  void builtInTestsRunWithTls() {
    run(withTls().measure("put"));
  }

  @Test
  void jetcdDriverRunsWithTls() {
    run(withTls().measure("put", "lock").set("driver", "jetcd"));
  }

  @Test
  void jetcdClientOfOwnCodeRunsWithTls() {
    run(
        withTls()
            .set("generator-warmup", "200ms")
            .measureBlocking(
                "save",
                test -> test.prefixedClient(),
                (client, i) -> client.getKVClient().put(KEY, KEY).get()));
  }
}
