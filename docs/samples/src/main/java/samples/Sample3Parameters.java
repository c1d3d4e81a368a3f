package samples;

import static java.time.Duration.ofSeconds;
import static samples.Counters.increment;

import io.etcd.jetcd.Client;
import java.util.Map;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.api.Row;

/** Measures the cost of contention with a parameter, like JMH's {@code @Param}. */
public class Sample3Parameters {
  /** The result of the set-up. It is closed before the members stop. */
  record State(Client client, int counters) implements AutoCloseable {
    @Override
    public void close() {
      client.close();
    }
  }

  public static void main(String[] args) {
    Result result = EtcdBench.local(3)
        .param("counters", 1, 100)
        .measureBlocking("increment",
            test -> new State(test.prefixedClient(), test.intParam("counters")),
            (state, i) -> increment(state.client(), "counter-" + i % state.counters()))
        .clients(4).warmup(ofSeconds(5)).time(ofSeconds(5))
        .run();

    System.out.println(result);
    Row contended = result.row("increment", Map.of("counters", 1));
    Row spread = result.row("increment", Map.of("counters", 100));
    System.out.println(contended.against(spread).throughput());
  }
}
