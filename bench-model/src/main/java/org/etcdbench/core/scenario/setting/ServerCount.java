package org.etcdbench.core.scenario.setting;

import static com.google.common.base.Preconditions.checkArgument;

import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.PerMemberServers;
import org.jspecify.annotations.Nullable;

/**
 * A value of {@code api-servers}.
 *
 * @param fixed null for one server on each voting member
 */
public record ServerCount(@Nullable Integer fixed) {
  static ServerCount of(ApiServers servers) {
    return new ServerCount(servers.perMember() == null ? servers.count() : null);
  }

  static ServerCount parse(String name, String text) {
    if (Values.keyword(text).equals(PerMemberServers.VALUE)) {
      return new ServerCount(null);
    }
    checkArgument(
        Values.isWhole(text),
        "%s must be a whole number or %s, got: '%s'",
        name,
        PerMemberServers.VALUE,
        text);
    return new ServerCount(new ApiServers(Values.count(name, text), null, null, null).count());
  }
}
