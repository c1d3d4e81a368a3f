package org.etcdbench.core.result.log;

import java.util.List;

/**
 * A fault that the logs report directly, such as a crash or an expired certificate.
 *
 * @param code its name in JSON, such as {@code disk-full}
 * @param members the members that logged it
 * @param lines the number of lines that report it
 * @param summary a phrase that names the fault, with its dates, sizes and IDs
 * @param example one of the lines, shortened
 */
public record LogFault(
    String code, List<String> members, long lines, String summary, String example) {
  public LogFault {
    members = List.copyOf(members);
  }
}
