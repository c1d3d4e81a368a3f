package samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;

/**
 * Measures a blocking call. The first lambda connects to each new cluster, like a JMH {@code @Setup}
 * method. The second is measured, on one thread for each client.
 *
 * <p>On an existing cluster, etcd-bench deletes only the keys under {@code keyPrefix()}. This sample
 * adds the prefix itself, which works with any client. The others let jetcd add it.
 */
public class Sample1Blocking {
  private static final ByteSequence VALUE = ByteSequence.from("value", UTF_8);

  /** The result of the set-up. It is closed before the members stop. */
  record State(Client client, ByteSequence key) implements AutoCloseable {
    @Override
    public void close() {
      client.close();
    }
  }

  public static void main(String[] args) {
    Result result = EtcdBench.local(3)
        .measureBlocking("write",
            test -> new State(
                test.clientBuilder().build(), ByteSequence.from(test.keyPrefix() + "key", UTF_8)),
            (state, i) -> state.client().getKVClient().put(state.key(), VALUE).get())
        .clients(10).warmup(ofSeconds(10)).time(ofSeconds(5))
        .run();

    System.out.println(result);
  }
}
