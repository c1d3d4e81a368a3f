package org.etcdbench.core.observe;

import java.util.List;
import java.util.Locale;
import org.etcdbench.core.access.Secrets;

/** What may be told of a Java runtime's arguments. */
final class JvmArguments {
  /**
   * What the launcher says of where things are, what Java itself writes, and how it compiles code
   * that carries no load.
   */
  private static final List<String> OURS =
      List.of(
          "-Detcdbench.",
          "-XX:SharedArchiveFile=",
          "-XX:AOTCache=",
          "-XX:-UsePerfData",
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=dontinline,sun.net.www.*::*",
          "-XX:CompileCommand=dontinline,sun.nio.ch.NioSocketImpl::*",
          "-Xlog:disable",
          "-Xlog:all=warning:stderr",
          "-Xlog:cds*=off",
          "-Xlog:aot*=off");

  /** Of options that keep a secret, or say where one is. */
  private static final List<String> SECRETS =
      List.of("password", "passwd", "passphrase", "pwd", "secret", "token", "key", "credential");

  private JvmArguments() {}

  /**
   * The arguments without the launcher's own, which change nothing that is measured, and with
   * {@code ***} for the value of each that has to do with a secret, be it by its name or by what
   * its value says, as options of an agent do.
   */
  static List<String> shown(List<String> arguments) {
    return arguments.stream()
        .filter(argument -> OURS.stream().noneMatch(argument::startsWith))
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
