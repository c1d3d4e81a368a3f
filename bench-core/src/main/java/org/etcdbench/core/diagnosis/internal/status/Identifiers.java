package org.etcdbench.core.diagnosis.internal.status;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.diagnosis.internal.status.Observation.AtAddress;
import org.etcdbench.core.diagnosis.internal.status.Observation.Change;
import org.etcdbench.core.diagnosis.internal.status.Observation.Listed;
import org.etcdbench.core.diagnosis.internal.status.Observation.Page;

/** Finds the IDs and addresses that two clusters do not share. */
public final class Identifiers {
  /** Running members are asked as one cluster, and are named instead of addressed. */
  private static final String LIVE = "live";

  private static final Pattern HOST_AND_PORT = Pattern.compile("[\\w.:\\[\\]-]++(?<=\\d)/?");

  /** The default peer URL, which members of any cluster may have. */
  private static final String LOCAL_PEER = "localhost:2380";

  private Identifiers() {}

  static Set<String> of(Output output) {
    Set<String> all = new LinkedHashSet<>();
    output.rows().forEach(row -> all.addAll(of(row)));
    if (output.context().isLive()) {
      all.add(LIVE);
    }
    return all;
  }

  public static Set<String> of(Observation row) {
    Set<String> all = new LinkedHashSet<>();
    Stream.concat(Members.idOf(row).stream(), otherIds(row)).forEach(id -> all.add(ofId(id)));
    if (row instanceof AtAddress asked) {
      all.addAll(ofAddresses(Stream.of(asked.address())));
    } else if (row instanceof Listed listed) {
      all.addAll(ofAddresses(listed.entry().clientUrls().stream()));
      all.addAll(ofAddresses(listed.entry().peerUrls().stream()));
    } else if (row instanceof Observation.LogLines lines) {
      all.addAll(ofAddresses(Stream.ofNullable(lines.target())));
    }
    return all;
  }

  /** The addresses to which a command was sent. */
  public static Set<String> of(Context context) {
    return ofAddresses(
        context.endpoints().stream()
            .map(Addresses::plain)
            .filter(text -> text.contains(":") && HOST_AND_PORT.matcher(text).matches()));
  }

  /** Empty if the address may be that of any member. */
  public static Set<String> ofAddress(String address) {
    return ofAddresses(Stream.of(address));
  }

  /** Takes the ID of a member or of a cluster. Both are hashes, so they do not coincide. */
  static String ofId(String id) {
    return "id " + Addresses.key(id);
  }

  private static Stream<String> otherIds(Observation row) {
    if (row instanceof Listed listed) {
      return Stream.ofNullable(listed.clusterId());
    } else if (row instanceof Change change) {
      return Stream.ofNullable(change.clusterId());
    } else if (row instanceof Page page) {
      return page.dump().activePeers().keySet().stream();
    }
    return Stream.concat(Stream.ofNullable(Members.clusterOf(row)), AlarmRules.memberIds(row));
  }

  private static Set<String> ofAddresses(Stream<String> addresses) {
    Set<String> all = new LinkedHashSet<>();
    addresses
        .filter(address -> !address.isEmpty() && !Addresses.isGeneric(address))
        .map(address -> Addresses.plain(address).replaceFirst("/$", ""))
        .filter(address -> !address.equals(LOCAL_PEER))
        .forEach(address -> all.add("address " + address));
    return all;
  }
}
