package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.core.util.ProfileTexts;
import org.etcdbench.report.summary.ResultCommand;

/** How to reproduce a result: the command, and remarks on what the result does not record. */
record ReproduceCommand(BenchResult result) {
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

  /** The command, for a shell. */
  String command() {
    ResultCommand command = ResultCommand.of(result);
    if (result.imported()) {
      return command.text();
    }
    if (needsProfileFile()) {
      command = command.withOperands(List.of(profileFile(result.profile())));
    }
    return withDriver(withVersion(command)).text();
  }

  /** Further steps needed to reproduce the result, one sentence each. */
  List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    Invocation invocation = result.profile().invocation();
    if (needsProfileFile()) {
      remarks.add("Save the profile below as " + profileFile(result.profile()) + " first.");
    }
    if (invocation == null) {
      remarks.add(
          "This result does not record its command line. Add "
              + unrecorded()
              + " if the original command had them.");
    } else if (!invocation.inputFiles().isEmpty()) {
      remarks.add("Run it in the directory of the original command.");
    }
    if (ResultCommand.of(result).has("--worker")) {
      remarks.add("This is the command of the first worker; start the others too.");
    }
    return remarks;
  }

  /** The name of the file that holds the profile's text. */
  static String profileFile(BenchResult.ProfileSource profile) {
    return profile.name() + ".yaml";
  }

  private boolean needsProfileFile() {
    BenchResult.ProfileSource profile = result.profile();
    return !ResultCommand.isRecorded(result)
        && !profile.text().isBlank()
        && BuiltInProfiles.text(profile.name())
            .filter(text -> ProfileTexts.haveSameSettings(text, profile.text()))
            .isEmpty();
  }

  private String unrecorded() {
    if (result.imported()) {
      return "--from and --name";
    }
    return result.environment().existingCluster()
        ? "the TLS, user, --saturate and --allow-* options"
        : "--etcd, --image and --work-dir";
  }

  /** The default version can differ between releases. */
  private ResultCommand withVersion(ResultCommand command) {
    String version = result.environment().etcdVersion();
    boolean chosen =
        Stream.of("--etcd", "--etcd-version", "--image").anyMatch(command::has)
            || overrides("etcd.version")
            || (ResultCommand.isRecorded(result) && result.variant().isPresent());
    boolean managed = result.environment().kindOfCluster().filter(ClusterKind::managed).isPresent();
    // the members of a disturbed cluster may have been upgraded
    boolean oneVersion = result.kind() != ResultKind.DISTURBANCE;
    return managed && !chosen && oneVersion && VERSION.matcher(version).matches()
        ? command.with("--etcd-version", version)
        : command;
  }

  /** The release that did not record command lines may have had another default driver. */
  private ResultCommand withDriver(ResultCommand command) {
    String driver = result.environment().driver();
    return result.profile().invocation() == null
            && result.kind() == ResultKind.RUN
            && !driver.contains(",")
            && !overrides("driver")
        ? command.with("--driver", driver)
        : command;
  }

  private boolean overrides(String key) {
    return result.profile().overrides().stream().anyMatch(one -> one.startsWith(key + "="));
  }
}
