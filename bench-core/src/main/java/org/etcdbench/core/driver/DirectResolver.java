package org.etcdbench.core.driver;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.URI;
import org.etcdbench.cluster.grpc.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Wraps gRPC's DNS resolver to ignore Java's proxy properties, for libraries that have no such
 * option. All drivers must reach members directly, so that they measure the same network path.
 */
final class DirectResolver extends NameResolverProvider {
  private static final String SCHEME = "direct";
  private static final int DEFAULT_PRIORITY = 5;

  static {
    NameResolverRegistry.getDefaultRegistry().register(new DirectResolver());
  }

  private DirectResolver() {}

  static String target(Endpoint endpoint) {
    // IPv6 brackets are not legal in a URI path.
    String host = endpoint.uri().getHost().replace("[", "%5B").replace("]", "%5D");
    return SCHEME + ":///" + host + ":" + endpoint.uri().getPort();
  }

  @Override
  public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return SCHEME.equals(target.getScheme())
        ? NameResolverRegistry.getDefaultRegistry()
            .asFactory()
            .newNameResolver(
                URI.create("dns" + target.toString().substring(SCHEME.length())),
                args.toBuilder().setProxyDetector(address -> null).build())
        : null;
  }

  @Override
  public String getDefaultScheme() {
    return SCHEME;
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return DEFAULT_PRIORITY;
  }
}
