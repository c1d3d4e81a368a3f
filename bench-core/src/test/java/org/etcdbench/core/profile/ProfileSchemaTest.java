package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.testing.contract.ApiList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the JSON schema for editors agrees with the profile parser. Run with {@code
 * -Dgolden.write} to update the file.
 */
class ProfileSchemaTest {
  private static final Path FILE = Path.of("../docs/profile.schema.json");

  private final JsonSchema schema;

  ProfileSchemaTest() throws IOException {
    schema =
        JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7).getSchema(ProfileSchema.text());
  }

  @Test
  void fileMatchesTheDeclarations() throws IOException {
    SettingDocs.assertCurrent(FILE, ProfileSchema.text());
  }

  @Test
  void acceptsAllThatShipsOrIsDocumentedOrListed() throws IOException {
    List<String> shipped =
        BuiltInProfiles.names().stream()
            .map(name -> BuiltInProfiles.text(name).orElseThrow())
            .toList();
    Stream<String> listed =
        ApiList.named("profiles").listed("scenarios").stream()
            .map(line -> "scenarios: [" + line + "]");

    assertThat(shipped).allMatch(text -> text.contains("$schema=../docs/profile.schema.json"));
    Stream.of(shipped.stream(), listed, ShippedProfilesTest.samples())
        .flatMap(texts -> texts)
        .forEach(text -> assertThat(schema.validate(text, InputFormat.YAML)).as(text).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.5s", ".5s", "1m2.5s"})
  void acceptsDecimalDurations(String time) {
    String profile = "{ measurement: { time: " + time + " }, scenarios: [{ operation: put }] }";

    assertThat(schema.validate(profile, InputFormat.YAML)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"operation: putt", "memberz: 3", "members: [3, 12]", "timeout: 10", "runs: 3"})
  void rejectsMistakes(String entry) {
    assertThat(schema.validate("scenarios: [{ " + entry + " }]", InputFormat.YAML)).isNotEmpty();
  }
}
