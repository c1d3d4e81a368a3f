package samples;

import static java.time.Duration.ofSeconds;
import static samples.Counters.increment;

import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;

/**
 * Compares a compare-and-swap loop on 3 and on 7 members. With at least 32 clients, the comparison
 * corrects for the CPUs that members on one machine share. The client puts every key under {@code
 * keyPrefix()}, so the same code leaves no key behind on an existing cluster.
 */
public class Sample2ClusterSizes {
  public static void main(String[] args) {
    Result result = EtcdBench.local(3, 7)
        .measureBlocking("increment",
            test -> test.prefixedClient(),
            (client, i) -> increment(client, "counter-" + i % 1000))
        .clients(100).warmup(ofSeconds(2)).time(ofSeconds(3))
        .run();

    System.out.println(result);
    System.out.println(result.jmhTable());
  }
}
