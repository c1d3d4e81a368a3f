package org.etcdbench.cluster;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that responses come from distinct members of one cluster. A URL, such as a load
 * balancer's, may lead to the same member as another URL or to a different cluster.
 */
final class DistinctMembers {
  private final Map<String, String> urls = new HashMap<>();
  private @Nullable String clusterId;
  private String firstUrl = "";

  private DistinctMembers() {}

  /**
   * Replaces responses from duplicate members or other clusters with failures. Failures name the
   * expected member if known, because the user may not recognize a discovered URL.
   */
  static <T> List<Answer<T>> only(List<MemberLink> links, List<Answer<T>> answers) {
    DistinctMembers seen = new DistinctMembers();
    List<Answer<T>> distinct = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      distinct.add(seen.check(links.get(i), answers.get(i)));
    }
    return distinct;
  }

  private <T> Answer<T> check(MemberLink link, Answer<T> answer) {
    if (answer instanceof Answer.Refused<T> refused) {
      String advice = refused.elsewhere() ? "; add the member's own URL to the endpoints" : "";
      return new Answer.Refused<>(
          link.subject() + refused.reason() + advice, refused.code(), refused.tookNs());
    }
    return from(answer)
        .flatMap(from -> conflict(link.url(), from))
        .<Answer<T>>map(
            why -> new Answer.Refused<>(why, Status.Code.ALREADY_EXISTS, answer.tookNs()))
        .orElse(answer);
  }

  private static Optional<Responder> from(Answer<?> answer) {
    return answer instanceof Answer.Given<?> given
        ? Optional.ofNullable(given.from())
        : Optional.empty();
  }

  /** Returns why the responder conflicts with an earlier one, or empty if it does not. */
  private Optional<String> conflict(String url, Responder from) {
    if (clusterId == null) {
      clusterId = from.clusterId();
      firstUrl = url;
    }
    if (!from.clusterId().equals(clusterId)) {
      return Optional.of("it belongs to a different cluster than " + firstUrl);
    }
    String before = urls.putIfAbsent(from.memberId(), url);
    return before == null
        ? Optional.empty()
        : Optional.of("it points to the same member as " + before + ", " + from.memberId());
  }
}
