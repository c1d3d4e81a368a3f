import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.Map;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.junit.jupiter.api.Test;

/** Measures a compare-and-swap loop with etcd-bench. */
class IncrementTest {
  /** Adds 1 to a counter, and starts again if another client changed it in between. */
  static void increment(Client client, String name) throws Exception {
    KV kv = client.getKVClient();
    ByteSequence key = ByteSequence.from(name, UTF_8);
    boolean swapped = false;
    while (!swapped) {
      var found = kv.get(key).get().getKvs();
      long revision = found.isEmpty() ? 0 : found.get(0).getModRevision();
      long count = found.isEmpty() ? 0 : Long.parseLong(found.get(0).getValue().toString(UTF_8));
      Cmp unchanged = new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(revision));
      Op write = Op.put(key, ByteSequence.from(Long.toString(count + 1), UTF_8), PutOption.DEFAULT);
      swapped = kv.txn().If(unchanged).Then(write).commit().get().isSucceeded();
    }
  }

  @Test
  void comparesThreeAndSevenMembers() {
    Result result =
        EtcdBench.local(3, 7)
            .measureBlocking(
                "increment",
                test -> test.clientBuilder().build(),
                (client, i) -> increment(client, "counter-" + i % 100))
            .clients(10)
            .warmup(ofSeconds(1))
            .time(ofSeconds(1))
            .runs(2)
            .run();

    System.out.println(result);
    System.out.println(result.jmhTable());

    assertEquals(0, result.row("increment", 7).errors());
  }

  record Counters(Client client, int count) implements AutoCloseable {
    @Override
    public void close() {
      client.close();
    }
  }

  @Test
  void comparesFewAndManyCounters() {
    Result result =
        EtcdBench.local(3)
            .param("counters", 1, 100)
            .measureBlocking(
                "increment",
                test -> new Counters(test.clientBuilder().build(), test.intParam("counters")),
                (state, i) -> increment(state.client(), "counter-" + i % state.count()))
            .clients(4)
            .warmup(ofSeconds(1))
            .time(ofSeconds(1))
            .runs(1)
            .run();

    System.out.println(result);

    assertEquals(0, result.row("increment", Map.of("counters", 100)).errors());
  }
}
