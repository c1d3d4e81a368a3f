package org.etcdbench.cli.run;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.OptionValues;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Settings;
import picocli.CommandLine.Option;

/** The option that selects cluster sizes. */
public final class SizesOption {
  private static final String NAME = "--members";

  @Heading(Heading.Group.COMMON)
  @Option(
      names = NAME,
      paramLabel = "N",
      converter = OptionValues.ClusterSize.class,
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Cluster sizes to start, as in 3,5,7. Same as -p members=N,... and cannot be used with --endpoints.")
  private List<Integer> sizes = new ArrayList<>();

  /**
   * Overrides the profile's sizes, if the option is given.
   *
   * @throws UsageException if another option determines them
   */
  public void applyTo(ChosenProfile profile, ClusterOptions cluster) {
    if (sizes.isEmpty()) {
      return;
    }
    if (cluster.existing()) {
      throw new UsageException(
          NAME
              + " cannot be used with --endpoints, because an existing cluster keeps its size; for other sizes, use the predict command");
    }
    if (cluster.sizes().isPresent()) {
      throw new UsageException(NAME + " and --cluster both set members; use only one of them");
    }
    for (int size : sizes) {
      if (size < 1 || size > Scenario.MAX_MEMBERS) {
        throw new UsageException(NAME + " must be 1.." + Scenario.MAX_MEMBERS + ", got: " + size);
      }
    }
    profile.set(Settings.MEMBERS, NAME, sizes);
  }
}
