package org.etcdbench.cli.diagnose;

import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLException;
import org.etcdbench.cli.cluster.Target;
import org.etcdbench.cli.cluster.TargetOptions;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.InputFiles;
import org.etcdbench.cli.console.Invocations;
import org.etcdbench.cli.console.LiveDisplay;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.Steps;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.MetricsUrlsOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.diagnose.evidence.Diagnoser;
import org.etcdbench.diagnose.report.DiagnosisCommands;
import org.etcdbench.diagnose.report.DiagnosisJson;
import org.etcdbench.diagnose.report.DiagnosisView;
import org.etcdbench.diagnose.report.SnapshotProfile;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.snapshot.SnapshotReader;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.summary.ResultCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Judges any mix of evidence about a cluster. */
@Command(
    name = "diagnose",
    description =
        "Find what is wrong with a cluster, from logs, status, metrics, snapshots or Prometheus.")
@Usage(
    examples = {
      "etcdctl endpoint status --cluster -w table | etcd-bench diagnose",
      "etcd-bench diagnose m1.log m1.metrics fio.txt --html diagnosis.html",
      "etcd-bench diagnose snapshot.db --profile grow.yaml",
      "etcd-bench diagnose must-gather.tar.gz --fail-on warning",
      "etcd-bench diagnose --prometheus http://localhost:9090 --since 7d"
    },
    commonOptions = {
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--prometheus",
      "--since",
      "--interval",
      "--fail-on",
      "--full",
      "--html",
      "-o"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "The evidence was judged, whatever it shows"),
      @Exit(
          code = ExitCode.FAILED,
          meaning = "A server could not be queried, or a file could not be written"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error, or no evidence in the input"),
      @Exit(code = ExitCode.INCONCLUSIVE, meaning = "With --fail-on: the evidence is incomplete"),
      @Exit(code = ExitCode.WARNING, meaning = "With --fail-on: a warning"),
      @Exit(code = ExitCode.CRITICAL, meaning = "With --fail-on: a critical problem")
    })
public final class DiagnoseCommand implements Callable<Integer> {
  private static final String HTML = "--html";
  private static final String PROFILE = "--profile";
  private static final String INTERVAL = "--interval";
  private static final String ALL_MEMBERS = "--cluster-members";
  private static final Duration LIVE_INTERVAL = Duration.ofSeconds(5);

  /** The options that reach a cluster, which {@code predict} has too. */
  private static final Set<String> OF_CLUSTER =
      Set.of(
          "--endpoints",
          "--cacert",
          "--cert",
          "--key",
          "--insecure-skip-tls-verify",
          "--server-name",
          "--user",
          "--password-file",
          MetricsUrlsOption.NAME);

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Evidence about one cluster: logs, the output of etcdctl endpoint status, endpoint health, endpoint hashkv, member list or alarm list, dumps of /metrics, or the output of fio or etcd-perf. Directories, tar and zip archives and transcripts are searched for these. A snapshot, or a copy of member/snap/db, must be unpacked. Default without --endpoints and --prometheus, or -: standard input.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description = "Also query these members. Nothing is written.")
  private List<String> endpoints = new ArrayList<>();

  @Option(
      names = INTERVAL,
      paramLabel = "TIME",
      description =
          "Time between a member's first and last dump of /metrics. Default for --endpoints: 5s.")
  private @Nullable String interval;

  @Mixin private TargetOptions members = new TargetOptions();
  @Mixin private MetricsUrlsOption metricsUrls = new MetricsUrlsOption();
  @Mixin private PrometheusOptions prometheus = new PrometheusOptions();
  @Mixin private JsonOption json;

  /** The answers that can make the command fail. */
  private enum Level {
    CRITICAL(DiagnosisView.Status.CRITICAL),
    WARNING(DiagnosisView.Status.WARNING),
    INCOMPLETE(DiagnosisView.Status.INCOMPLETE);

    private final DiagnosisView.Status status;

    Level(DiagnosisView.Status status) {
      this.status = status;
    }
  }

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = "--fail-on",
      paramLabel = "LEVEL",
      description =
          "Exit with the code of the answer if it is at least this serious: critical (15), warning (14) or incomplete (11). Otherwise exit with 11 if --endpoints left out members. Default: exit with 0.")
  private @Nullable Level failOn;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = "--full",
      description =
          "Print all evidence and advice, and all tables. Also verify the checksums of snapshots over 512 MiB.")
  private boolean full;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = HTML,
      paramLabel = "FILE",
      description = "Also write a page with charts to this file.")
  private @Nullable Path html;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = PROFILE,
      paramLabel = "FILE",
      description =
          "Also write a profile that rehearses growing from 3 to 7 members, with a database shaped like the largest snapshot. It contains no keys or values.")
  private @Nullable Path profile;

  public DiagnoseCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws IOException, ClusterException, InterruptedException {
    ClusterDiagnosis diagnosis;
    try {
      diagnosis = diagnose();
    } catch (EvidenceException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    Optional<Snapshot> largest = Snapshot.largest(diagnosis.snapshots());
    if (profile != null && largest.isEmpty()) {
      throw new UsageException(
          PROFILE + " requires a snapshot; save one with etcdctl snapshot save, and pass it too");
    }
    DiagnosisView view = new DiagnosisView(diagnosis, commands());

    if (json.asked()) {
      CommandOutput.print(spec, out -> out.append(DiagnosisJson.of(view)));
    } else {
      new SummaryOutput(surroundings.screen(), spec.commandLine().getOut())
          .print(view.withKeyNames(), full);
    }
    spec.commandLine().getOut().flush();
    SideFiles side = new SideFiles(spec.commandLine().getErr());
    if (html != null) {
      side.replace(
          HTML,
          html,
          OutputKind.DIAGNOSIS_PAGE,
          CommandOutput.page(
              view.document().titled("etcd diagnosis"), out -> out.append(DiagnosisJson.of(view))));
    }
    if (profile != null) {
      writeProfile(new SnapshotProfile(largest.orElseThrow()), profile, side);
    }
    return side.code(exitCode(view));
  }

  private boolean isLive() {
    return !endpoints.isEmpty() || spec.commandLine().getParseResult().hasMatchedOption("--name");
  }

  private DiagnosisCommands commands() throws ClusterException {
    String program = surroundings.screen().program();
    if (!isLive()) {
      return new DiagnosisCommands(program, Optional.empty(), Optional.empty());
    }
    Invocation given = Invocations.of(spec);
    List<Invocation.Argument> cluster = new ArrayList<>(members.ofNamedCluster(surroundings));
    given.arguments().stream()
        .filter(one -> OF_CLUSTER.contains(String.valueOf(one.option())))
        .forEach(cluster::add);
    // standard input cannot be read again
    List<String> named =
        files.stream().filter(file -> !file.equals(InputFiles.STDIN)).map(Path::toString).toList();
    ResultCommand same = ResultCommand.stored(given).withOperands(named);
    return new DiagnosisCommands(
        program,
        Optional.of(cluster),
        same.has(ALL_MEMBERS)
            ? Optional.empty()
            : Optional.of(same.with(ALL_MEMBERS).text(program)));
  }

  private void writeProfile(SnapshotProfile shaped, Path file, SideFiles side) {
    side.replace(PROFILE, file, OutputKind.SNAPSHOT_PROFILE, out -> out.append(shaped.text()));
    if (side.code(ExitCode.OK) == ExitCode.OK) {
      String command =
          ShellWords.quoted(surroundings.screen().program())
              + " disturb "
              + ShellWords.quoted(file.toString());
      Messages.of(spec).progress("Rehearse growing from 3 to 7 members: " + command);
      shaped
          .optionsAfterShrinking()
          .ifPresent(
              options ->
                  Messages.of(spec)
                      .progress(
                          "The same after compacting and defragmenting: "
                              + command
                              + " "
                              + options));
    }
  }

  private ClusterDiagnosis diagnose()
      throws IOException, ClusterException, InterruptedException, EvidenceException {
    Optional<Duration> between = Optional.ofNullable(interval).map(DiagnoseCommand::interval);
    Optional<PrometheusOptions.Query> query = prometheus.query(surroundings.time().now());
    boolean live = isLive();
    if (!live && members.given().isPresent()) {
      throw new UsageException(members.given().get() + " requires --endpoints");
    }
    List<URI> pages = metricsUrls.pages();
    if (!live && !pages.isEmpty()) {
      throw new UsageException(MetricsUrlsOption.NAME + " requires --endpoints");
    }
    InputFiles inputs =
        new InputFiles(
            files.isEmpty() && !live && query.isEmpty() ? List.of(InputFiles.STDIN) : files);
    inputs.checkExisting(html, profile);
    SideFiles.checkFile(HTML, html, OutputKind.DIAGNOSIS_PAGE);
    SideFiles.checkFile(PROFILE, profile, OutputKind.SNAPSHOT_PROFILE);
    Diagnoser diagnoser = new Diagnoser(surroundings.time());
    readFiles(inputs, diagnoser);
    if (!live && query.isEmpty()) {
      diagnoser.requireEvidence(files.size() == 1 ? files.get(0).toString() : "the input");
    }
    if (live) {
      Target target = members.find(endpoints, true, surroundings, Messages.of(spec)).orElseThrow();
      try (Operator operator = target.open()) {
        diagnoser.ask(
            operator,
            target.access(),
            pages,
            between.orElse(LIVE_INTERVAL),
            !diagnoser.hasEvidence() && query.isEmpty());
      }
    }
    if (query.isPresent()) {
      PrometheusOptions.Query asked = query.get();
      try {
        diagnoser.query(asked.server(), asked.selector(), asked.since(), asked.until());
      } catch (IOException e) {
        throw new FailedException(
            "cannot query Prometheus at " + asked.server().url() + ": " + reason(e), e);
      }
    }
    return diagnoser.finish(between);
  }

  private void readFiles(InputFiles inputs, Diagnoser diagnoser)
      throws IOException, EvidenceException {
    files.stream().filter(Files::isRegularFile).forEach(Bundles::checkIndex);
    // a display would erase the lines that the user is pasting
    Optional<LiveDisplay> display =
        CommandOutput.display(spec, surroundings.screen())
            .filter(any -> !inputs.paths().contains(InputFiles.STDIN));
    try (Steps steps = new Steps(spec, display, surroundings.time())) {
      Bundles bundles =
          new Bundles(
              diagnoser,
              SnapshotReader.verifying(full),
              new ReadingProgress(surroundings.time(), steps::report));
      if (html != null) {
        bundles.exclude(html);
      }
      inputs.readEach(spec, surroundings.screen(), bundles::read, bundles::readPath);
    }
  }

  /** The code of the answer, if that is at least as serious as {@code --fail-on} asks. */
  private int exitCode(DiagnosisView view) {
    DiagnosisView.Status status = view.status();
    if (failOn == null) {
      return ExitCode.OK;
    }
    if (status.compareTo(failOn.status) > 0) {
      // a member that was not read may have a problem of any level
      return view.queriedOnlySome() ? ExitCode.INCONCLUSIVE : ExitCode.OK;
    }
    return switch (status) {
      case CRITICAL -> ExitCode.CRITICAL;
      case WARNING -> ExitCode.WARNING;
      case INCOMPLETE -> ExitCode.INCONCLUSIVE;
      case NO_PROBLEM -> ExitCode.OK;
    };
  }

  private static String reason(IOException e) {
    if (e instanceof UnknownHostException) {
      return "unknown host; check the URL";
    }
    if (e instanceof SSLException) {
      return e.getMessage() + "; check the URL's scheme, --prometheus-cacert and --prometheus-cert";
    }
    return e.getMessage()
        + (e instanceof SocketException ? "; check the URL, and that the server is running" : "");
  }

  private static Duration interval(String text) {
    Duration interval = Options.read(INTERVAL, () -> Durations.parse(text));
    if (interval.toSeconds() < 1 || interval.compareTo(Durations.LONGEST) > 0) {
      throw new UsageException(INTERVAL + " must be at least 1s and at most a year, got: " + text);
    }
    return interval;
  }
}
