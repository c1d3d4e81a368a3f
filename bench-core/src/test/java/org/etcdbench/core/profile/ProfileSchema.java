package org.etcdbench.core.profile;

import static com.google.common.base.Preconditions.checkState;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Range;
import com.google.common.io.Resources;
import java.io.IOException;
import java.util.List;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Setting.Scope;
import org.etcdbench.core.scenario.setting.ValueType;

/**
 * Generates the JSON schema for editors from the declarations of the settings. The template has the
 * frame of the schema, and under {@code custom} the form of each setting with a custom syntax.
 */
final class ProfileSchema {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TEMPLATE = "schema-template.json";

  private final JsonNode custom;

  private ProfileSchema(JsonNode custom) {
    this.custom = custom;
  }

  static String text() throws IOException {
    ObjectNode root =
        (ObjectNode)
            JSON.readTree(
                Resources.toByteArray(Resources.getResource(ProfileSchema.class, TEMPLATE)));
    ProfileSchema schema = new ProfileSchema(root.remove("custom"));
    schema.addKeys(root, SettingDocs.in(Scope.PROFILE));
    for (Setting<?> setting : SettingDocs.in(Scope.SCENARIO)) {
      root.withObject("/properties")
          .set(setting.key(), ref("scenario/properties/" + setting.key()));
    }
    schema.addKeys(root.withObject("/definitions/scenario"), SettingDocs.in(Scope.SCENARIO));
    schema.addKeys(root.withObject("/definitions/call"), NestedSettings.MIX.entries());
    schema.addKeys(root.withObject("/definitions/phase"), NestedSettings.PHASES.entries());
    Separators spacing = new Separators().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(spacing).withObjectIndenter(new DefaultIndenter("  ", "\n"));
    return JSON.writer(printer).writeValueAsString(root) + "\n";
  }

  private ObjectNode addKeys(ObjectNode map, List<Setting<?>> settings) {
    map.put("type", "object").put("additionalProperties", false);
    settings.forEach(setting -> map.withObject("/properties").set(setting.name(), key(setting)));
    return map;
  }

  private ObjectNode key(Setting<?> setting) {
    String description =
        SettingDocs.description(setting) + " Default: " + setting.describedDefault() + ".";
    ObjectNode key = JSON.createObjectNode().put("description", description);
    ObjectNode values = values(setting);
    if (values.has("$ref")) {
      // Draft 7 ignores the siblings of a reference.
      key.putArray("allOf").add(values);
    } else {
      key.setAll(values);
    }
    return key;
  }

  private ObjectNode values(Setting<?> setting) {
    ObjectNode one = value(setting);
    if (setting.acceptsList()) {
      return anyOf(one, type("array").put("minItems", 1).set("items", one));
    }
    return setting.isList() ? type(one.required("type").asText(), "array").set("items", one) : one;
  }

  private ObjectNode value(Setting<?> setting) {
    ValueType<?> type = setting.type();
    ObjectNode value = syntax(setting);
    Range<Long> range = type.range();
    if (range.hasLowerBound()) {
      value.put("minimum", range.lowerEndpoint());
    }
    if (range.hasUpperBound()) {
      value.put("maximum", range.upperEndpoint());
    }
    if (type.keywords().isEmpty()) {
      return value;
    }
    ObjectNode keywords = JSON.createObjectNode().set("enum", JSON.valueToTree(type.keywords()));
    return value.isEmpty() ? keywords : anyOf(value, keywords);
  }

  /** YAML reads a number with underscores as a string, and a name of digits as a number. */
  private ObjectNode syntax(Setting<?> setting) {
    return switch (setting.type().syntax()) {
      case KEYWORD -> JSON.createObjectNode();
      case FLAG -> type("boolean");
      case COUNT -> type("integer", "string").put("pattern", "^[0-9][0-9_]*$");
      case NUMBER -> ref("number");
      case DURATION -> ref("duration");
      case SIZE -> ref("size");
      case NAME -> type("string", "integer").put("pattern", "^[A-Za-z0-9_-]+$");
      case TEXT -> type("string");
      case INTEGER_OR_TEXT -> type("integer", "string");
      case NUMBER_OR_TEXT -> type("number", "string");
      case MAP -> addKeys(JSON.createObjectNode(), setting.entries());
      case CUSTOM -> {
        checkState(custom.has(setting.key()), "add %s to %s", setting, TEMPLATE);
        yield custom.get(setting.key()).deepCopy();
      }
    };
  }

  private static ObjectNode type(String... names) {
    return JSON.createObjectNode()
        .set("type", JSON.valueToTree(names.length == 1 ? names[0] : names));
  }

  private static ObjectNode ref(String definition) {
    return JSON.createObjectNode().put("$ref", "#/definitions/" + definition);
  }

  private static ObjectNode anyOf(JsonNode one, JsonNode other) {
    return JSON.createObjectNode().set("anyOf", JSON.createArrayNode().add(one).add(other));
  }
}
