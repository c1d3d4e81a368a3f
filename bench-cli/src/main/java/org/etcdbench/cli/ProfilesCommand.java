package org.etcdbench.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.ShippedProfiles;
import org.etcdbench.core.util.BuiltInProfiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists the built-in profiles, or prints one. */
@Command(
    name = "profiles",
    description = "List the built-in profiles, or print one as a starting point for your own.")
@Usage(
    examples = {"etcd-bench profiles", "etcd-bench profiles kubernetes > mine.yaml"},
    commonOptions = {"-o"})
final class ProfilesCommand implements Runnable {
  private static final String SCHEMA = "docs/profile.schema.json";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Mixin private JsonOption json;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description = "Built-in profile to print. Default: list all profiles.")
  private @Nullable String name;

  ProfilesCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public void run() {
    PrintWriter out = spec.commandLine().getOut();
    List<String> names = name == null ? BuiltInProfiles.names() : List.of(name);
    if (json.asked()) {
      JsonOption.print(
          Map.of(
              "profiles",
              names.stream()
                  .map(
                      one ->
                          Map.of(
                              "name",
                              one,
                              "command",
                              command(one),
                              "answers",
                              question(one),
                              "text",
                              text(one)))
                  .toList()),
          out);
    } else if (name != null) {
      out.print(text(name));
    } else {
      names.forEach(
          one ->
              out.println(
                  String.format(Locale.ROOT, "%-7s %-12s  %s", command(one), one, question(one))));
    }
  }

  /** Returns the YAML with an absolute schema URL, so that a copy works in any directory. */
  private String text(String profile) {
    return BuiltInProfiles.text(profile)
        .orElseThrow(() -> ShippedProfiles.unknown(profile))
        .replace(
            "../" + SCHEMA,
            surroundings.home().resolve(SCHEMA).toAbsolutePath().normalize().toUri().toString());
  }

  /** Returns the question with which every built-in profile begins. */
  private String question(String profile) {
    String text = text(profile);
    return text.substring("# ".length(), text.indexOf('?') + 1);
  }

  /** Returns the command used in the profile's first example. */
  private String command(String profile) {
    String text = text(profile);
    return text.startsWith("etcd-bench disturb ", text.indexOf("etcd-bench ")) ? "disturb" : "run";
  }
}
