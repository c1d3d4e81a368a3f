package org.etcdbench.core.scenario;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Arguments of etcd, read as etcd reads them.
 *
 * @param list in their order
 */
public record EtcdArgs(List<String> list) {
  private static final Pattern OPTION = Pattern.compile("--?([^=]+)(?:=(.*))?");

  public EtcdArgs {
    list = List.copyOf(list);
  }

  /**
   * The value of an option, the last if it is given several times; empty if it is not given.
   *
   * @param name without dashes, of which there may be one or two
   */
  public Optional<String> last(String name) {
    Optional<String> last = Optional.empty();
    for (int i = 0; i < list.size(); i++) {
      Matcher option = OPTION.matcher(list.get(i));
      if (option.matches() && name.equals(option.group(1))) {
        // the value stands behind the sign, or is the next argument
        boolean next = option.group(2) == null && i + 1 < list.size();
        last = Optional.of(next ? list.get(i + 1) : String.valueOf(option.group(2)));
      }
    }
    return last;
  }
}
