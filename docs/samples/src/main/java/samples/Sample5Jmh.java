package samples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Members;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * An ordinary JMH benchmark on members that etcd-bench starts, and deletes with their data. JMH has
 * no guards and deletes no keys, so use {@link Sample6ExistingCluster} for a cluster that you keep.
 */
@State(Scope.Benchmark)
public class Sample5Jmh {
  private static final ByteSequence KEY = ByteSequence.from("key", UTF_8);

  @Param({"3", "7"})
  public int size;

  private Members members;
  private Client client;

  @Setup
  public void start() {
    members = EtcdBench.start(size);
    client = members.clientBuilder().build();
  }

  @TearDown
  public void stop() {
    client.close();
    members.close();
  }

  @Benchmark
  public Object put() throws Exception {
    return client.getKVClient().put(KEY, KEY).get();
  }

  public static void main(String[] args) throws Exception {
    Main.main("Sample5Jmh -f 1 -wi 3 -w 2s -i 3 -r 2s -foe true".split(" "));
  }
}
