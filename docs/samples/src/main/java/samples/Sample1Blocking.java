package samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import io.etcd.jetcd.ByteSequence;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;

/**
 * Measures a blocking call. The first lambda connects to each new cluster, like a JMH {@code @Setup}
 * method. The second is measured, on one thread for each client.
 */
public class Sample1Blocking {
  private static final ByteSequence KEY = ByteSequence.from("key", UTF_8);

  public static void main(String[] args) {
    Result result = EtcdBench.local(3)
        .measureBlocking("write",
            test -> test.clientBuilder().build(),
            (client, i) -> client.getKVClient().put(KEY, KEY).get())
        .clients(10).warmup(ofSeconds(2)).time(ofSeconds(2))
        .run();

    System.out.println(result);
  }
}
