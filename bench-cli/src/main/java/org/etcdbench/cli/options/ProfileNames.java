package org.etcdbench.cli.options;

import org.etcdbench.report.export.UsualTest;

/** The names of the profiles that commands run without being given one. */
public final class ProfileNames {
  /** The built-in profile with which {@code predict} measures an existing cluster. */
  public static final String WRITES = "writes";

  /** The subcommand of {@code benchmark} that runs the seven tests of a typical hand-made table. */
  public static final String TABLE = UsualTest.PROFILE;

  private ProfileNames() {}
}
