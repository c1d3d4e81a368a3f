package org.etcdbench.core.observe;

import java.util.List;
import java.util.Locale;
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

  /** Substrings that identify options that hold or locate a secret. */
  private static final List<String> SECRETS =
      List.of("password", "passwd", "passphrase", "pwd", "secret", "token", "key", "credential");

  private JvmArguments() {}

  /**
   * Drops the launcher's options, which the version of etcd-bench implies, and masks secret values
   * with {@code ***}. Both name and value are checked, because agent options can embed secrets.
   */
  static List<String> shown(List<String> arguments) {
    return arguments.stream()
        .filter(argument -> LAUNCHER_OPTIONS.stream().noneMatch(argument::startsWith))
        .map(JvmArguments::shown)
        .toList();
  }

  private static String shown(String argument) {
    String lower = argument.toLowerCase(Locale.ROOT);
    int value = argument.indexOf('=');
    return value >= 0 && SECRETS.stream().anyMatch(lower::contains)
        ? argument.substring(0, value + 1) + Secrets.HIDDEN
        : Secrets.UNKNOWN.hidden(argument);
  }
}
