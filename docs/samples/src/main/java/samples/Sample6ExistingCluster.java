package samples;

import static java.time.Duration.ofSeconds;
import static samples.Counters.increment;

import java.nio.file.Path;
import java.util.Objects;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.core.access.Access;

/**
 * Measures a running cluster that requires client certificates, as that of Kubernetes does. It
 * reads the same environment variables as etcdctl.
 *
 * <p>{@code gentle()} limits the load to 50 calls per second, which needs no consent on a cluster
 * in use. The client puts every key under {@code keyPrefix()}, and these keys are deleted.
 */
public class Sample6ExistingCluster {
  public static void main(String[] args) {
    String[] endpoints = variable("ETCDCTL_ENDPOINTS").split(",");
    Path caCert = Path.of(variable("ETCDCTL_CACERT"));
    Path cert = Path.of(variable("ETCDCTL_CERT"));
    Path key = Path.of(variable("ETCDCTL_KEY"));

    Result result =
        EtcdBench.existing(Access.mutualTls(caCert, cert, key), endpoints)
            .measureBlocking(
                "increment",
                test -> test.prefixedClient(),
                (client, i) -> increment(client, "counter-" + i % 1000))
            .gentle()
            .warmup(ofSeconds(30))
            .time(ofSeconds(10))
            .run();

    System.out.println(result);
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), "set the environment variable " + name);
  }
}
