package org.etcdbench.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.runner.Resumption;
import org.etcdbench.runner.RunProfile;

/** A profile together with its command-line overrides. */
public final class ChosenProfile {
  private final Function<List<String>, RunProfile> reader;
  private final List<String> overrides;
  private final List<String> all;

  /** Uses a profile file, with the overrides from {@code -p}. */
  public ChosenProfile(Path file, List<String> overrides) {
    this(all -> RunProfile.read(file, all), overrides);
  }

  /** Uses the profile stored in a resumed result. */
  ChosenProfile(Resumption resumed, List<String> overrides) {
    this(all -> resumed.profile().withOverrides(all), overrides);
  }

  /** Uses a profile that a command has written. */
  public ChosenProfile(RunProfile profile) {
    this(profile::withOverrides, List.of());
  }

  private ChosenProfile(Function<List<String>, RunProfile> reader, List<String> overrides) {
    this.reader = reader;
    this.overrides = List.copyOf(overrides);
    this.all = new ArrayList<>(overrides);
  }

  /**
   * Sets a key to the values of an option, if there are any.
   *
   * @throws UsageException if {@code -p} sets it too
   */
  public void set(Setting<?> setting, String option, Collection<?> values) {
    if (!values.isEmpty()) {
      refuse(setting, option);
      all.add(
          ProfileOverride.of(setting.key(), values.stream().map(String::valueOf).toList())
              .source());
    }
  }

  private void refuse(Setting<?> setting, String option) {
    if (!setting.textsIn(overrides).isEmpty()) {
      throw new UsageException(
          "-p "
              + setting.key()
              + " and "
              + option
              + " both set "
              + setting.key()
              + "; use only one of them");
    }
  }

  /** Sets the profile keys that correspond to the cluster options. */
  public void set(ClusterOptions cluster) {
    if (cluster.existing()) {
      refuse(Settings.MEMBERS, "--endpoints");
    }
    set(Settings.MEMBERS, "--cluster", cluster.sizes().stream().toList());
    set(Settings.STOP_IF, "--stop-if", cluster.safety().stopIf());
    set(NestedSettings.OBSERVE_METRICS_URLS, "--metrics-urls", cluster.metricsUrls());
  }

  public RunProfile read() {
    return reader.apply(all);
  }
}
