package org.etcdbench.cli.help;

import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.help.HelpSection.Row;
import picocli.CommandLine.Model.CommandSpec;

/** The commands, grouped by the user's task, with one line for each. */
public final class CommandList {
  private static final List<HelpSection> TOP =
      List.of(
          HelpSection.of(
              "Measure performance",
              List.of(
                  new Row(
                      "profiles", "List the built-in profiles, and the question that each answers"),
                  new Row("run", "Run a profile, such as quick, which compares cluster sizes"),
                  new Row(
                      "benchmark", "Run a command of etcd's benchmark tool, such as put or range"),
                  new Row(
                      "capacity", "Find the highest request rate that meets a latency target"))),
          HelpSection.of(
              "Plan a change",
              List.of(
                  new Row("predict", "Predict write latency after adding or removing members"),
                  new Row(
                      "disturb",
                      "Add, kill or upgrade members under load, and measure the impact"))),
          HelpSection.of(
              "Troubleshoot a cluster",
              List.of(
                  new Row(
                      "diagnose",
                      "Find problems in logs, status, metrics, snapshots or Prometheus"),
                  new Row("logs", "Find out from etcd's logs why it failed or was slow"))),
          HelpSection.of(
              "Read results and find regressions",
              List.of(
                  new Row("report", "Print a saved result, or convert it to another format"),
                  new Row("compare", "Compare cluster sizes, versions, settings or whole results"),
                  new Row("gate", "Fail a job if a result is worse than its baseline"),
                  new Row("trend", "Find lasting changes in a series of results"),
                  new Row("import", "Import results from another tool or from a table"))),
          HelpSection.of(
              "Prepare a benchmark",
              List.of(
                  new Row("cluster", "Start a test cluster, or inspect the members of any cluster"),
                  new Row(
                      "preflight", "Check that a cluster, its disks and this machine are ready"),
                  new Row("capture", "Write a profile that resembles a running cluster's traffic"),
                  new Row(
                      "workers", "Print a Kubernetes Job or Slurm script for distributed load"))),
          HelpSection.of(
              "Get help",
              List.of(
                  new Row("help", "Print the complete help for a command"),
                  new Row("completion", "Print a completion script for bash, zsh or fish"))));

  private static final List<HelpSection> CLUSTER =
      List.of(
          HelpSection.of(
              "Run a test cluster",
              List.of(
                  new Row("up", "Start a cluster on this machine or on your hosts"),
                  new Row("down", "Stop that cluster and delete its data"))),
          HelpSection.of(
              "Inspect or maintain any cluster",
              List.of(
                  new Row("status", "Show the status of each member"),
                  new Row("health", "Check the health of each member"),
                  new Row("members", "List the members"),
                  new Row("hashkv", "Check that all voting members have the same data"),
                  new Row("alarms", "List or disarm the active alarms"),
                  new Row("defrag", "Defragment the members one at a time"))));

  private CommandList() {}

  /** Lists the subcommands of the top-level command or of {@code cluster}. */
  static List<HelpSection> of(CommandSpec command) {
    return command.parent() == null ? TOP : CLUSTER;
  }

  /** Returns the error message for a command line that lacks a subcommand. */
  public static String missingFrom(CommandSpec command) {
    return "No command given.\n" + new TerminalHelp(false).tables(of(command));
  }

  /**
   * Names the command for a word that is not a top-level command, but describes the task of one.
   */
  public static Optional<String> hint(String word, String program) {
    if (word.equals("snapshot") || word.equals("metrics")) {
      return Optional.of("To analyze a " + word + " file, run: " + program + " diagnose FILE");
    }
    return CLUSTER.stream()
        .flatMap(section -> section.rows().stream())
        .filter(row -> row.term().equals(word))
        .findFirst()
        .map(row -> "Did you mean: " + program + " cluster " + word);
  }
}
