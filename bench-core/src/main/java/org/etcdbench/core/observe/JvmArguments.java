package org.etcdbench.core.observe;

import java.util.List;
import org.etcdbench.core.access.Secrets;

/** Filters JVM arguments for inclusion in results. */
final class JvmArguments {
  /** Launcher options for paths, JVM logging and the units of compilation. */
  private static final List<String> LAUNCHER_OPTIONS =
      List.of(
          "-Detcdbench.",
          "-XX:SharedArchiveFile=",
          "-XX:AOTCache=",
          "-XX:-UsePerfData",
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=MaxNodeLimit,",
          "-XX:CompileCommand=dontinline,io.netty.",
          "-XX:CompileCommand=dontinline,org.etcdbench.",
          "-Xlog:disable",
          "-Xlog:all=warning:stderr",
          "-Xlog:cds*=off",
          "-Xlog:aot*=off");

  private JvmArguments() {}

  /**
   * Drops the launcher's options, which the version of etcd-bench implies, and masks secret values
   * with {@code ***}.
   */
  static List<String> shown(List<String> arguments) {
    return arguments.stream()
        .filter(argument -> LAUNCHER_OPTIONS.stream().noneMatch(argument::startsWith))
        .map(Secrets::hiddenInJvmOption)
        .toList();
  }
}
