package org.etcdbench.testing.tier;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** The version matrix, divided so that the first and system tiers run each version once. */
public final class EtcdVersions implements ArgumentsProvider {
  /** The only version that {@code mvn verify} needs. */
  public static final String DEFAULT = "3.5";

  /** 3.5.30 is the default of tests that compact, such as those of the Kubernetes load. */
  public static final List<String> OTHERS = List.of("3.4", "3.5.30");

  private static final List<String> ALL =
      Stream.concat(Stream.of(DEFAULT), OTHERS.stream()).toList();

  /** The versions for a test that runs in both tiers; all of them outside Maven. */
  public static List<String> ofThisTier() {
    return switch (System.getProperty("tests.tier", "")) {
      case "first", "system-quick" -> List.of(DEFAULT);
      case "system" -> OTHERS;
      default -> ALL;
    };
  }

  @Override
  public Stream<? extends Arguments> provideArguments(
      ParameterDeclarations parameters, ExtensionContext context) {
    return (context.getTags().contains(SystemTest.TAG) ? ALL : ofThisTier())
        .stream().map(Arguments::of);
  }
}
