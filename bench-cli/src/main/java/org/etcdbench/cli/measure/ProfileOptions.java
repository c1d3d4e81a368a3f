package org.etcdbench.cli.measure;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.options.ResultFolder;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that carries out a profile. */
final class ProfileOptions {
  @Mixin private ResultFolder folder;

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE,...",
      description = "Overrides a key of the profile; may be repeated.")
  private List<String> overrides = new ArrayList<>();

  /** Where results go. */
  Path out() {
    return folder.path();
  }

  /** What {@code -p} says. */
  List<String> overrides() {
    return overrides;
  }
}
