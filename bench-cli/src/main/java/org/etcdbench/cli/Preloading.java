package org.etcdbench.cli;

import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.GrpcLoop;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.Summaries;
import org.etcdbench.core.scenario.DriverKind;

/**
 * Initializes the libraries that a command will need, while the main thread parses the command line
 * and plans. That takes longer, so none of this work reaches a measurement.
 */
final class Preloading {
  private static final Set<String> LOADING_COMMANDS = Set.of("report", "compare");
  private static final Set<String> MEASURING_COMMANDS = Set.of("run", "benchmark");

  private Preloading() {}

  static void start(String[] args) {
    if (args.length < 2 || Stream.of(args).anyMatch(Set.of("-h", "--help")::contains)) {
      return;
    }
    if (args[0].equals("trend")) {
      inBackground(Summaries::prepare);
    } else if (LOADING_COMMANDS.contains(args[0])) {
      inBackground(ResultStore::prepareToLoad);
    } else if (MEASURING_COMMANDS.contains(args[0])) {
      inBackground(Preloading::forMeasuring);
    } else if (args[0].equals("cluster")) {
      inBackground(Preloading::forConnecting);
    }
  }

  /** In the order of their first use. */
  private static void forMeasuring() {
    forConnecting();
    var unusedDetail = Drivers.detail(DriverKind.LEAN);
    var unusedContext = TlsMaterial.DEFAULT.sslContext();
    ResultStore.prepareToSave();
  }

  private static void forConnecting() {
    // the first comparison of records generates the code that later ones share
    var unusedEqual = Tls.DEFAULT.equals(TlsMaterial.DEFAULT.files());
    GrpcLoop.prepare();
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "preload");
    thread.setDaemon(true);
    // the command meets the same failure if it needs the library, and reports it
    thread.setUncaughtExceptionHandler((failed, failure) -> {});
    thread.start();
  }
}
