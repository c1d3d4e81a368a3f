package org.etcdbench.jmh.paired;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.options.GetOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.api.TestContext;
import org.etcdbench.core.result.RunResult;

/**
 * Prints the throughput of custom code in its first run ÷ the median of its later runs. The code is
 * a jetcd read with the settings of the samples. Each sample needs a new JVM.
 */
public final class FirstRunBenchmark {
  private static final ByteSequence KEY = ByteSequence.from("key", StandardCharsets.UTF_8);
  private static final GetOption LOCAL = GetOption.builder().withSerializable(true).build();
  private static final Duration TIME = Duration.ofSeconds(2);

  private FirstRunBenchmark() {}

  public static void main(String[] args) {
    Result result =
        EtcdBench.local(3)
            .measureBlocking(
                "read",
                TestContext::prefixedClient,
                (client, i) -> client.getKVClient().get(KEY, LOCAL).get())
            .clients(10)
            .warmup(TIME)
            .time(TIME)
            .run();
    double[] perSec =
        result.row("read").details().runs().stream().mapToDouble(RunResult::okPerSec).toArray();
    double later = Samples.median(Arrays.copyOfRange(perSec, 1, perSec.length));
    System.out.printf(
        Locale.ROOT,
        "%.2f, from calls per second of %s%n",
        perSec[0] / later,
        Arrays.stream(perSec).mapToObj(Math::round).toList());
  }
}
