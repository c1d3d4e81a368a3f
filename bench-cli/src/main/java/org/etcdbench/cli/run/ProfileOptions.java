package org.etcdbench.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.options.ResultFolder;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options shared by all commands that run a profile. */
public final class ProfileOptions {
  @Mixin private ResultFolder folder;

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE,...",
      description =
          "Override a profile key, as in -p members=3,5. Hyphens and underscores in names are interchangeable. May be repeated.")
  private List<String> overrides = new ArrayList<>();

  public Path out() {
    return folder.path();
  }

  public List<String> overrides() {
    return overrides;
  }
}
