package samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import io.etcd.jetcd.ByteSequence;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;

/**
 * Measures asynchronous code at a fixed rate, and checks a target. Latency counts from the time at
 * which a call was due, so a stall shows in every call that it delays.
 */
public class Sample4FixedRate {
  private static final ByteSequence KEY = ByteSequence.from("key", UTF_8);

  public static void main(String[] args) {
    Result result = EtcdBench.local(3)
        .measure("lookup",
            test -> test.prefixedClient(),
            (client, i) -> client.getKVClient().get(KEY))
        .rate(100).set("slo", "lookup.p99<100ms").warmup(ofSeconds(30)).time(ofSeconds(10))
        .run();

    System.out.println(result);
  }
}
