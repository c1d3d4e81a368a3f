package org.etcdbench.core.driver;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.etcdbench.cluster.grpc.NettyTls;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.util.NativeLibraries;

/** Configures jetcd clients for library users. */
public final class JetcdClients {
  static {
    NativeLibraries.prepare();
  }

  private JetcdClients() {}

  /** Returns a builder with jetcd's defaults, except for the endpoints, TLS and the user. */
  public static ClientBuilder builder(List<URI> endpoints, Access access) {
    ClientBuilder builder = Client.builder().endpoints(endpoints);
    if (endpoints.stream().anyMatch(url -> "https".equals(url.getScheme()))) {
      builder.sslContext(NettyTls.of(access.tls()));
      access.tls().serverName().ifPresent(builder::authority);
    }
    access
        .user()
        .ifPresent(
            user ->
                builder
                    .user(ByteSequence.from(user.user(), StandardCharsets.UTF_8))
                    .password(ByteSequence.from(user.password(), StandardCharsets.UTF_8)));
    return builder;
  }
}
