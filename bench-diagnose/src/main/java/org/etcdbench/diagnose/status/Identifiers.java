package org.etcdbench.diagnose.status;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.DefaultIds;
import org.etcdbench.diagnose.status.Observation.AtAddress;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Observation.Page;
import org.jspecify.annotations.Nullable;

/**
 * Finds the IDs and addresses by which outputs are assigned to clusters. An ID belongs to one
 * cluster, whereas an address may be that of another in each network.
 */
public final class Identifiers {
  private static final Pattern HOST_AND_PORT = Pattern.compile("[\\w.:\\[\\]-]++(?<=\\d)/?");

  /** The default peer URL, which members of any cluster may have. */
  private static final Pattern LOCAL_PEER =
      Pattern.compile(
          "(?:localhost|127\\.0\\.0\\.1|\\[::1\\]):2380|(?:0\\.0\\.0\\.0|\\[::\\]):\\d+");

  private Identifiers() {}

  /** The IDs of members and of clusters, without etcd's default ones. */
  static Set<String> ids(Output output) {
    return ofIds(output.rows().stream().flatMap(Identifiers::allIds));
  }

  static boolean hasDefaultId(Output output) {
    return output.rows().stream().flatMap(Identifiers::allIds).anyMatch(DefaultIds::include);
  }

  public static Set<String> clusterIds(Output output) {
    return output.rows().stream()
        .flatMap(row -> Stream.ofNullable(clusterOf(row)))
        .map(Addresses::key)
        .collect(Collectors.toSet());
  }

  public static Set<String> addresses(Output output) {
    return ofAddresses(output.rows().stream().flatMap(Identifiers::allAddresses));
  }

  /** The addresses to which a command was sent. */
  public static Set<String> addresses(Context context) {
    return ofAddresses(
        context.endpoints().stream()
            .map(Addresses::plain)
            .filter(text -> text.contains(":") && HOST_AND_PORT.matcher(text).matches()));
  }

  /** The names of the listed members, and of their pods. */
  static Set<String> names(Output output) {
    return output
        .rows(Listed.class)
        .map(row -> row.entry().name())
        .filter(name -> !name.isEmpty())
        // the name of a static pod is that of its node with a prefix
        .flatMap(name -> Stream.of(ofName(name), ofName("etcd-" + name)))
        .collect(Collectors.toSet());
  }

  /** Takes the name of a member, a pod or a host. */
  public static String ofName(String name) {
    return "name " + name;
  }

  /** Takes the IDs of members or of clusters. Both are hashes, so they do not coincide. */
  static Set<String> ofIds(Stream<String> ids) {
    return ids.filter(id -> !DefaultIds.include(id))
        .map(id -> "id " + Addresses.key(id))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Omits the addresses that may be those of any member. */
  public static Set<String> ofAddresses(Stream<String> addresses) {
    return addresses
        .filter(address -> !address.isEmpty() && !Addresses.isGeneric(address))
        .map(address -> Addresses.plain(address).replaceFirst("/$", ""))
        .filter(address -> !LOCAL_PEER.matcher(address).matches())
        .map(address -> "address " + address)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Stream<String> allIds(Observation row) {
    return Stream.of(
            Members.idOf(row).stream(),
            Stream.ofNullable(clusterOf(row)),
            AlarmRules.memberIds(row),
            row instanceof Page page
                ? page.dump().activePeers().keySet().stream()
                : Stream.<String>empty())
        .flatMap(ids -> ids);
  }

  private static @Nullable String clusterOf(Observation row) {
    if (row instanceof Listed listed) {
      return listed.clusterId();
    }
    return row instanceof Change change ? change.clusterId() : Members.clusterOf(row);
  }

  private static Stream<String> allAddresses(Observation row) {
    if (row instanceof AtAddress asked) {
      return Stream.of(asked.address());
    } else if (row instanceof Listed listed) {
      return Stream.concat(
          listed.entry().clientUrls().stream(), listed.entry().peerUrls().stream());
    }
    return row instanceof Observation.LogLines lines
        ? Stream.ofNullable(lines.target())
        : Stream.empty();
  }
}
