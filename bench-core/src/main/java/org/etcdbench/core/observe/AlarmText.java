package org.etcdbench.core.observe;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.etcdbench.core.result.member.ActiveAlarm;

/** Reads the alarms in a member's status errors, which etcd provides only as text. */
public final class AlarmText {
  /** The text form of etcd's {@code AlarmMember}. Protobuf omits a member ID of 0. */
  private static final Pattern ALARM =
      Pattern.compile("(?:memberID:\\s*(\\d{1,20})\\s+|^\\s*)alarm:\\s*(\\w+)");

  private AlarmText() {}

  /** Returns the alarms in order; empty if the error is not an alarm. */
  public static List<ActiveAlarm> parse(String error) {
    return ALARM.matcher(error).results().map(AlarmText::alarm).toList();
  }

  private static ActiveAlarm alarm(MatchResult match) {
    String id = match.group(1);
    return new ActiveAlarm(id == null ? "0" : new BigInteger(id).toString(16), match.group(2));
  }
}
