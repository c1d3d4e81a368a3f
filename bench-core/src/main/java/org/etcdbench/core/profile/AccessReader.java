package org.etcdbench.core.profile;

import java.nio.file.Path;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.jspecify.annotations.Nullable;

/** Reads the TLS settings and credentials for an existing cluster. */
final class AccessReader {
  private AccessReader() {}

  static AccessSettings read(Section top) {
    Section access = top.inner(NestedSettings.ACCESS);
    return access.whole(() -> settings(access)).orElse(AccessSettings.NONE);
  }

  private static AccessSettings settings(Section access) {
    Tls tls =
        new Tls(
            file(access, NestedSettings.ACCESS_CACERT),
            file(access, NestedSettings.ACCESS_CERT),
            file(access, NestedSettings.ACCESS_KEY),
            access.value(NestedSettings.ACCESS_SKIP_VERIFY),
            access.read(NestedSettings.ACCESS_SERVER_NAME).first().orElse(null));
    return new AccessSettings(
        tls,
        access.read(NestedSettings.ACCESS_USER).first().orElse(null),
        file(access, NestedSettings.ACCESS_PASSWORD_FILE));
  }

  private static @Nullable Path file(Section access, Setting<String> setting) {
    return access.read(setting).first().map(Path::of).orElse(null);
  }
}
