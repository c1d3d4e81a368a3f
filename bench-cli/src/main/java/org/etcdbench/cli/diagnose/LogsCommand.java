package org.etcdbench.cli.diagnose;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.InputFiles;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.diagnose.log.LogAnalyzer;
import org.etcdbench.diagnose.log.LogException;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.report.LogJson;
import org.etcdbench.diagnose.report.LogProfile;
import org.etcdbench.diagnose.report.LogView;
import org.etcdbench.report.export.OutputKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Analyzes the logs of an etcd cluster. */
@Command(name = "logs", description = "Find out from etcd's logs why it failed or was slow.")
@Usage(
    examples = {
      "journalctl -u etcd --since today | etcd-bench logs",
      "etcd-bench logs m1.log m2.log m3.log.gz --html timeline.html"
    },
    commonOptions = {"--full", "--html", "--profile", "-o"},
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "The logs were analyzed, whatever they show"),
      @Exit(code = ExitCode.FAILED, meaning = "A file could not be written"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error, or an input without etcd lines")
    })
public final class LogsCommand implements Callable<Integer> {
  private static final String HTML = "--html";
  private static final String PROFILE = "--profile";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Logs of one cluster, plain or gzip-compressed: JSON or text, as written by etcd, journalctl, kubectl logs, a container runtime, Docker, k3s, k0s, Talos or Loki, or exported as CSV. Default, or -: standard input.")
  private List<Path> files = new ArrayList<>();

  @Mixin private JsonOption json;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = {"-w", "--write-out"},
      paramLabel = "FORMAT",
      description = "Same as -o, as in etcdctl.")
  private JsonOption.Format writeOut = JsonOption.Format.TEXT;

  @Heading(Heading.Group.OUTPUT)
  @Option(names = "--full", description = "Print every cause with its advice, and all tables.")
  private boolean full;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = HTML,
      paramLabel = "FILE",
      description = "Also write a page with a timeline to this file.")
  private @Nullable Path html;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = PROFILE,
      paramLabel = "FILE",
      description =
          "Also write a profile that reproduces the shapes of the slowest requests on a test cluster. It contains no key names.")
  private @Nullable Path profile;

  public LogsCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws IOException {
    InputFiles inputs = new InputFiles(files.isEmpty() ? List.of(InputFiles.STDIN) : files);
    inputs.check(html, profile);
    SideFiles.checkFile(HTML, html, OutputKind.LOGS_PAGE);
    SideFiles.checkFile(PROFILE, profile, OutputKind.LOGS_PROFILE);
    LogAnalyzer analyzer = new LogAnalyzer(surroundings.time().now());
    try {
      inputs.readEach(spec, surroundings.screen(), analyzer::read);
    } catch (LogException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    LogAnalysis logs = analyzer.finish();
    PrintWriter out = spec.commandLine().getOut();
    if (json.asked() || writeOut == JsonOption.Format.JSON) {
      LogJson.write(logs, out);
    } else {
      new SummaryOutput(surroundings.screen(), out).print(LogView.of(logs), full);
    }
    out.flush();
    return writeFiles(logs);
  }

  private int writeFiles(LogAnalysis logs) {
    SideFiles side = new SideFiles(spec.commandLine().getErr());
    if (html != null) {
      side.replace(
          HTML,
          html,
          OutputKind.LOGS_PAGE,
          CommandOutput.page(LogView.page(logs), out -> LogJson.write(logs, out)));
    }
    if (profile == null) {
      return side.code(ExitCode.OK);
    }
    Optional<String> text = LogProfile.of(logs);
    if (text.isEmpty()) {
      spec.commandLine()
          .getErr()
          .println(
              PROFILE
                  + ": not written, because the logs have no slow read or write of a known size");
      return ExitCode.FAILED;
    }
    side.replace(PROFILE, profile, OutputKind.LOGS_PROFILE, out -> out.append(text.get()));
    if (side.code(ExitCode.OK) == ExitCode.OK) {
      Messages.of(spec)
          .progress(
              "Reproduce on a test cluster: "
                  + surroundings.screen().program()
                  + " run "
                  + ShellWords.quoted(profile.toString()));
    }
    return side.code(ExitCode.OK);
  }
}
