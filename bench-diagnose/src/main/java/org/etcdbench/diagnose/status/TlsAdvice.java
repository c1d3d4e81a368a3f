package org.etcdbench.diagnose.status;

import com.google.common.base.Ascii;
import java.util.List;
import java.util.regex.Pattern;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Points out that healthy members with TLS fail every request of an etcdctl without it. */
final class TlsAdvice {
  /** Such a member closes the connection. etcdctl may report only its timeout. */
  private static final Pattern SYMPTOM =
      Pattern.compile(
          "deadline exceeded$|connection closed|connection reset|broken pipe|server preface: (?:unexpected )?EOF");

  private static final String ADVICE =
      "If the members use TLS, repeat the command with https:// endpoints, --cacert, --cert and --key, because healthy members fail in the same way without them. ";

  private TlsAdvice() {}

  /** Whether a lack of TLS can explain all failures of these members. */
  static boolean appliesTo(List<MemberCondition> members) {
    List<Seen<Failure>> failures =
        members.stream().flatMap(one -> one.failures().stream()).toList();
    return !failures.isEmpty()
        && failures.stream().allMatch(TlsAdvice::mayLackTls)
        && members.stream().noneMatch(TlsAdvice::servesWithoutTls);
  }

  /** Puts the check before the problem's own advice. */
  static Problem addTo(Problem problem) {
    String usual = problem.advice();
    return problem.advising(
        ADVICE + "Otherwise, " + Ascii.toLowerCase(usual.charAt(0)) + usual.substring(1));
  }

  private static boolean mayLackTls(Seen<Failure> failure) {
    Context context = failure.when().context();
    // with --cluster, etcdctl has already received the member list
    return !context.isLive()
        && !context.allMembers()
        && !showsTls(failure)
        && SYMPTOM.matcher(failure.what().error()).find();
  }

  private static boolean servesWithoutTls(MemberCondition member) {
    return !member.statuses().stream().allMatch(TlsAdvice::showsTls)
        || !member.passes().stream().allMatch(TlsAdvice::showsTls)
        || member.member().all(Observation.Listed.class).stream()
            .flatMap(one -> one.what().entry().clientUrls().stream())
            .anyMatch(url -> url.startsWith("http://"));
  }

  /** etcdctl ignores its certificates for an http endpoint. */
  private static boolean showsTls(Seen<? extends Observation.AtAddress> request) {
    String address = request.what().address();
    return address.startsWith("https://")
        || address.startsWith("unixs://")
        || (request.when().context().certificates() && !address.startsWith("http://"));
  }
}
