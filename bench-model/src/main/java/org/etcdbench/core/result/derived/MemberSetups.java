package org.etcdbench.core.result.derived;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.scenario.EtcdArgs;

/** Describes the members that etcd-bench starts. Equivalent spellings give equal settings. */
public final class MemberSetups {
  private static final Set<String> GO_RUNTIME =
      Set.of("GODEBUG", "GOGC", "GOMAXPROCS", "GOMEMLIMIT");

  private MemberSetups() {}

  /** For processes on this machine, which inherit the settings of Go's runtime from this one. */
  public static MemberSetup ofLocal(
      List<String> args, Map<String, String> variables, Optional<String> chosenBuild) {
    Map<String, String> all = new HashMap<>(System.getenv());
    all.keySet().retainAll(GO_RUNTIME);
    all.values().removeIf(String::isEmpty);
    all.putAll(variables);
    return of(args, all, chosenBuild);
  }

  /** For members that get only these variables. */
  public static MemberSetup of(
      List<String> args, Map<String, String> variables, Optional<String> chosenBuild) {
    List<String> settings = new ArrayList<>();
    new EtcdArgs(args).byName().forEach((name, value) -> settings.add(setting("--" + name, value)));
    new TreeMap<>(variables).forEach((name, value) -> settings.add(setting(name, value)));
    return new MemberSetup(true, settings, chosenBuild.orElse(null), null);
  }

  private static String setting(String name, String value) {
    return Secrets.isSecret(name)
        ? name + "=" + Secrets.HIDDEN
        : Secrets.hiddenInQuote(name + "=" + value);
  }
}
