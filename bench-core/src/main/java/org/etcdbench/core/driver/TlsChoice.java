package org.etcdbench.core.driver;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.security.PrivateKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.util.NativeLibraries;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS provider of a load: BoringSSL wherever it works. It is chosen before the load connects,
 * so a failed connection is never retried with another provider.
 *
 * @param whyNotNative empty if BoringSSL is used, or no member uses TLS
 */
public record TlsChoice(TlsProvider provider, Optional<String> whyNotNative) {
  private static final Logger log = LoggerFactory.getLogger(TlsChoice.class);

  /** Netty never asks a key manager for any other type, and would send no certificate. */
  private static final Set<String> CLIENT_KEY_TYPES = Set.of("RSA", "EC");

  /** Keyed by identity, so that each invocation makes one choice for all of its runs. */
  private static final Cache<TlsMaterial, Map<Set<URI>, TlsChoice>> CHOSEN =
      CacheBuilder.newBuilder().weakKeys().build();

  /** Chooses for members whose certificates etcd-bench generated, without connecting to them. */
  public static TlsChoice ofManaged(TlsMaterial tls, List<Endpoint> members) {
    return of(tls, members, Set.of());
  }

  /** Chooses for members with any certificates. The first call waits for a handshake with each. */
  public static TlsChoice ofExisting(TlsMaterial tls, List<Endpoint> members) {
    return of(
        tls,
        members,
        members.stream().filter(Endpoint::secured).map(Endpoint::uri).collect(Collectors.toSet()));
  }

  private static TlsChoice of(TlsMaterial tls, List<Endpoint> members, Set<URI> toTry) {
    if (members.stream().noneMatch(Endpoint::secured)) {
      return new TlsChoice(TlsProvider.JDK, Optional.empty());
    }
    return CHOSEN
        .asMap()
        .computeIfAbsent(tls, unused -> new ConcurrentHashMap<>())
        .computeIfAbsent(
            toTry,
            urls -> {
              Optional<String> obstacle = obstacle(tls, urls);
              return new TlsChoice(
                  obstacle.isEmpty() ? TlsProvider.BORINGSSL : TlsProvider.JDK, obstacle);
            });
  }

  private static Optional<String> obstacle(TlsMaterial tls, Set<URI> members) {
    PrivateKey key = tls.key();
    if (key != null && !CLIENT_KEY_TYPES.contains(key.getAlgorithm())) {
      return Optional.of("BoringSSL cannot use the client's " + key.getAlgorithm() + " key");
    }
    SslContext context;
    try {
      context = TlsProvider.BORINGSSL.context(tls);
    } catch (IllegalStateException e) {
      log.debug("BoringSSL is unavailable", e);
      return Optional.of(
          "BoringSSL could not be loaded"
              + NativeLibraries.obstacle().map(" from "::concat).orElse(""));
    }
    return TrialHandshakes.findIncompatible(context, tls.serverName(), members)
        .map(url -> "BoringSSL does not support a key or cipher of the connection to " + url);
  }
}
