import static java.time.Duration.ofSeconds;

@org.etcdbench.junit.EtcdBench(members = 3)
class ReadsTest {
  @org.junit.jupiter.api.Test
  void areFasterThanWrites(org.etcdbench.api.Bench bench) {
    var result =
        bench.measure("put", "range").warmup(ofSeconds(1)).time(ofSeconds(1)).runs(4).run();
    result.row("range").against(result.row("put")).p50().assertBelow(1);
  }
}
