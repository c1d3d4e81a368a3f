package org.etcdbench.cli.console;

import org.etcdbench.runner.Runner;
import org.etcdbench.runner.ToolBuild;
import picocli.CommandLine.IVersionProvider;

/** The version that the build wrote into the jar. */
public final class Version implements IVersionProvider {

  public static String text() {
    return Runner.version();
  }

  @Override
  public String[] getVersion() {
    String build =
        "etcd-bench " + text() + ToolBuild.commit().map(id -> " (commit " + id + ")").orElse("");
    return ToolBuild.commitDate()
        .map(date -> new String[] {build, "Commit date: " + date})
        .orElse(new String[] {build});
  }
}
