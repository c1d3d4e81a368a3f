package org.etcdbench.core.run.checks;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.Target;

/** Finds what the choice and configuration of the endpoints mean for the figures. */
public final class EndpointChecks {
  private static final Pattern VERSION = Pattern.compile("3\\.(\\d{1,6})\\.(\\d{1,6})");

  private EndpointChecks() {}

  /** Reports targeted members that have no endpoint. */
  public static Optional<Finding> leftOut(Target target, ClusterSnapshot cluster) {
    String names =
        cluster.others().stream()
            .filter(one -> Target.selects(target, one.name(), one.leader(), one.learner()))
            .map(MemberStatus::name)
            .sorted()
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Finding.Code.MEMBERS_LEFT_OUT,
                "no requests were sent to " + names + ", which the endpoints do not include"));
  }

  /**
   * Reports a shared TLS port, with advice that depends on how the members were started.
   *
   * @param onHosts whether they were started over SSH, where etcd-bench sets their addresses
   */
  public static Optional<Finding> sharedTlsPort(
      List<MemberStatus> members, Predicate<URI> servesHttp, boolean onHosts) {
    List<String> names =
        members.stream()
            .filter(member -> member.endpoint().startsWith("https://"))
            .filter(member -> canSeparateHttp(member.version()))
            .filter(member -> servesHttp.test(URI.create(member.endpoint())))
            .map(MemberStatus::name)
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            Finding.Code.SHARED_TLS_PORT,
            "one TLS port serves both gRPC and HTTP"
                + (names.size() == members.size() ? "" : " on " + String.join(", ", names))
                + ", which limits throughput; separate them with "
                + (onHosts ? "a third port in --ports" : "etcd's --listen-client-http-urls")));
  }

  /** The flag was added in etcd 3.4.25 and 3.5.8. */
  private static boolean canSeparateHttp(String version) {
    Matcher numbers = VERSION.matcher(version);
    if (!numbers.lookingAt()) {
      return false;
    }
    int minor = Integer.parseInt(numbers.group(1));
    int patch = Integer.parseInt(numbers.group(2));
    return minor > 5 || (minor == 5 && patch >= 8) || (minor == 4 && patch >= 25);
  }
}
