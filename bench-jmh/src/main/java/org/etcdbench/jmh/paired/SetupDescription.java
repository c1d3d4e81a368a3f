package org.etcdbench.jmh.paired;

/** Describes the benchmark's environment and settings in one line. */
final class SetupDescription {
  private SetupDescription() {}

  static String of(Options options, String etcdOrigin) {
    return String.join(
        "; ",
        PairedRun.MEMBERS + " members of etcd (" + etcdOrigin + ") on loopback",
        Runtime.getRuntime().availableProcessors() + " CPUs",
        System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"),
        "medians of "
            + (options.withinPct.isPresent() ? "up to " : "")
            + options.rounds
            + " rounds of "
            + options.lengths().measured().toMillis() / 1e3
            + " s after "
            + options.lengths().warmup().toMillis() / 1e3
            + " s of warm-up");
  }
}
