package org.etcdbench.report.summary;

import static org.etcdbench.core.util.ShellWords.quoted;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.HostInfo;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.util.Results;
import org.jspecify.annotations.Nullable;

/**
 * The command that produced a result, as the basis of every command that is suggested for it.
 * Immutable.
 */
public final class ResultCommand {
  /** The program's name in reports. The terminal replaces it with the name that was typed. */
  static final String PROGRAM = "./etcd-bench";

  /** Options that a result stores as overrides of its profile. */
  private static final String[] OVERRIDING = {
    "-p",
    "--members",
    "--runs",
    "--forks",
    "--slo",
    "--driver",
    "--no-metrics",
    "--stop-if",
    "--metrics-urls"
  };

  private final String command;
  private final List<Argument> arguments;

  private ResultCommand(String command, List<Argument> arguments) {
    this.command = command;
    this.arguments = List.copyOf(arguments);
  }

  /** Returns the recorded command, or reconstructs it from the result if none was recorded. */
  public static ResultCommand of(BenchResult result) {
    if (isRecorded(result)) {
      return stored(Objects.requireNonNull(result.profile().invocation()));
    }
    String name = result.profile().name();
    if (result.imported()) {
      // an imported result is named after its files
      return new ResultCommand("import", List.of())
          .withOperands(List.of(name.split(", ", -1)))
          .withOverrides(result.profile().overrides());
    }
    ResultCommand cluster = clusterOf(result);
    boolean sized = result.environment().existingCluster() || cluster.hasSizes();
    ResultCommand all =
        cluster
            .withOperands(List.of(BuiltInProfiles.names().contains(name) ? name : name + ".yaml"))
            .withOverrides(result.profile().overrides());
    all = sized ? all.withoutOverrides("members") : all;
    // a stated rate would turn off the gentle load, which is lower for locks
    return GentleRun.is(result) ? all.withoutOverrides("rate") : all;
  }

  /** Whether the result measured a library user's code, which no command can repeat. */
  public static boolean hasCustomCode(BenchResult result) {
    return !result.imported()
        && result.scenarios().stream().anyMatch(row -> row.scenario().custom());
  }

  /** Whether the result records a command line that names its profile or files. */
  public static boolean isRecorded(BenchResult result) {
    Invocation invocation = result.profile().invocation();
    return invocation != null && !stored(invocation).has("--resume");
  }

  /** Returns a command as it was given. */
  public static ResultCommand stored(Invocation invocation) {
    return new ResultCommand(invocation.command(), invocation.arguments());
  }

  /** The options that select the result's cluster and give access to it, without the profile. */
  static ResultCommand clusterOf(BenchResult result) {
    Invocation invocation = result.profile().invocation();
    if (invocation != null) {
      return stored(invocation)
          .withOperands(List.of())
          .without(OVERRIDING)
          .without("--resume", "--precision", "--max-time", "--pprof");
    }
    ResultCommand plain = new ResultCommand(result.kind().command(), List.of());
    return result.environment().kindOfCluster().map(kind -> plain.on(kind, result)).orElse(plain);
  }

  private ResultCommand on(ClusterKind kind, BenchResult result) {
    if (kind.site() == ClusterKind.Site.EXISTING) {
      List<String> urls = endpoints(result);
      return with("--endpoints", urls.isEmpty() ? "URL,..." : String.join(",", urls));
    }
    Optional<HostSetup> hosts = result.environment().hostSetup();
    if (hosts.isPresent()) {
      ResultCommand listed =
          with(
              "--hosts",
              String.join(",", hosts.get().hosts().stream().map(HostInfo::name).toList()));
      ResultCommand placed =
          hosts.get().order() == HostSetup.Order.FIXED
              ? listed.with("--placement", "fixed")
              : listed;
      ResultCommand secured = kind.tls() ? placed : placed.with("--no-tls");
      return kind.auth() ? secured.with("--auth") : secured;
    }
    ResultCommand site =
        kind.site() == ClusterKind.Site.DOCKER ? with("--cluster", "docker") : this;
    ResultCommand tls = kind.tls() ? site.with("--tls") : site;
    return kind.auth() ? tls.with("--auth") : tls;
  }

  /** The client URLs of the members that received load. */
  static List<String> endpoints(BenchResult result) {
    return Results.runs(result)
        .flatMap(run -> run.before().members().stream())
        .map(MemberStatus::endpoint)
        .distinct()
        .toList();
  }

  private boolean hasSizes() {
    return value("--cluster").filter(cluster -> cluster.contains(":")).isPresent();
  }

  public boolean has(String option) {
    return arguments.stream().anyMatch(argument -> option.equals(argument.option()));
  }

  Optional<String> value(String option) {
    return arguments.stream()
        .filter(argument -> option.equals(argument.option()))
        .flatMap(argument -> Stream.ofNullable(argument.value()))
        .findFirst();
  }

  /** Returns a copy with an option that takes no value. */
  public ResultCommand with(String option) {
    return without(option).plus(List.of(new Argument(option, null)));
  }

  /** Returns a copy with an option, which replaces any earlier one of that name. */
  public ResultCommand with(String option, String value) {
    return without(option).plus(List.of(new Argument(option, value)));
  }

  /** Returns a copy without these options. */
  public ResultCommand without(String... options) {
    List<String> names = Arrays.asList(options);
    return except(argument -> names.contains(argument.option()));
  }

  /** Returns a copy without the {@code -p} options that set these keys. */
  public ResultCommand withoutOverrides(String... keys) {
    return except(
        argument ->
            "-p".equals(argument.option())
                && Stream.of(keys)
                    .anyMatch(key -> String.valueOf(argument.value()).startsWith(key + "=")));
  }

  /** Returns a copy with a {@code -p} option, which replaces any earlier one for that key. */
  public ResultCommand withOverride(String key, String value) {
    return withoutOverrides(key).plus(List.of(new Argument("-p", key + "=" + value)));
  }

  /** Returns a copy for other cluster sizes, however the present ones were given. */
  public ResultCommand withSizes(List<Integer> sizes) {
    return value("--cluster")
        .map(cluster -> with("--cluster", cluster.split(":", 2)[0]))
        .orElse(this)
        .withoutOverrides("members")
        .with("--members", sizes.stream().map(String::valueOf).collect(Collectors.joining(",")));
  }

  /** Returns a copy with another profile, or other files to import. */
  public ResultCommand withOperands(List<String> operands) {
    return new ResultCommand(
            command, operands.stream().map(name -> new Argument(null, name)).toList())
        .plus(except(argument -> argument.option() == null).arguments);
  }

  /** Returns a copy with the arguments of another command appended. */
  ResultCommand followedBy(ResultCommand other) {
    return plus(other.arguments);
  }

  /** Returns a copy without arguments. */
  ResultCommand bare() {
    return new ResultCommand(command, List.of());
  }

  private ResultCommand withOverrides(List<String> overrides) {
    return plus(overrides.stream().map(override -> new Argument("-p", override)).toList());
  }

  private ResultCommand plus(List<Argument> more) {
    return new ResultCommand(command, Stream.concat(arguments.stream(), more.stream()).toList());
  }

  private ResultCommand except(Predicate<Argument> dropped) {
    return new ResultCommand(command, arguments.stream().filter(dropped.negate()).toList());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ResultCommand that
        && command.equals(that.command)
        && arguments.equals(that.arguments);
  }

  @Override
  public int hashCode() {
    return Objects.hash(command, arguments);
  }

  @Override
  public String toString() {
    return text();
  }

  /** Formats the command for a shell in a source checkout. */
  public String text() {
    return text(PROGRAM);
  }

  /** Formats the command for a shell, with the given program name. */
  public String text(String program) {
    return Stream.concat(
            Stream.of(quoted(program), command), arguments.stream().map(ResultCommand::words))
        .collect(Collectors.joining(" "));
  }

  private static String words(Argument argument) {
    String option = argument.option();
    String value = argument.value();
    if (value == null) {
      return quoted(String.valueOf(option));
    }
    // as a separate argument, this value would be parsed as an option or an argument file
    boolean ambiguous = value.startsWith("-") || value.startsWith("@");
    if (option == null) {
      return quoted(ambiguous ? "./" + value : value);
    }
    return quoted(option) + (ambiguous ? "=" : " ") + quoted(value);
  }
}
