package org.etcdbench.cluster.binary;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the first {@code etcd} on the PATH with a matching version. */
final class SearchPathSource implements EtcdSource {
  private final Commands commands;
  private final VersionProbe probe;

  SearchPathSource(Commands commands, VersionProbe probe) {
    this.commands = commands;
    this.probe = probe;
  }

  @Override
  public String name() {
    return "etcd on the PATH";
  }

  @Override
  public EtcdBinary find(VersionPrefix wanted) throws UnavailableException, InterruptedException {
    List<String> reasons = new ArrayList<>();
    for (Path file : commands.findAll("etcd")) {
      try {
        EtcdVersion version = probe.versionOf(file);
        if (wanted.matches(version)) {
          return new EtcdBinary(file, version.toString(), "found on the PATH", null);
        }
        reasons.add(file + " is " + version);
      } catch (UnavailableException e) {
        reasons.add(file + " " + e.reason());
      }
    }
    throw new UnavailableException(reasons.isEmpty() ? "not found" : String.join("; ", reasons));
  }
}
