package coffer.admin;

import coffer.stage.Reason;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of the admin API. Inputs are read strictly, so that a misspelled member is never
 * ignored. Outputs may have the members of later releases.
 */
public final class AdminJson {
  private static final int AUDITED_BYTES_MAX = 4096;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
          .build();

  private AdminJson() {}

  /** Encodes a value, without a line break. */
  public static byte[] bytes(Object value) {
    try {
      return JSON.writeValueAsBytes(value);
    } catch (JsonProcessingException fault) {
      throw new IllegalStateException("cannot encode an answer", fault);
    }
  }

  /**
   * Decodes what a node has sent.
   *
   * @throws AdminException if it is something else
   */
  public static <T> T output(byte[] json, Class<T> type) {
    try {
      return JSON.readerFor(type)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .readValue(json);
    } catch (IOException malformed) {
      throw new AdminException(502, "MalformedAnswer", "the answer is not one of the admin API");
    }
  }

  /** The members of a flat input as texts, without those that are null. */
  public static Map<String, String> members(Object input) {
    var members = new TreeMap<String, String>();
    for (var member : JSON.valueToTree(input).properties()) {
      if (!member.getValue().isNull()) {
        members.put(member.getKey(), member.getValue().asText());
      }
    }
    return members;
  }

  /** The parameters of the query that carry an input; none unless the route is a GET. */
  public static Map<String, String> query(AdminRoute<?, ?> route, Object input) {
    return route.method().equals("GET") ? members(input) : Map.of();
  }

  /** The body that carries an input; empty if the route is a GET. */
  public static byte[] body(AdminRoute<?, ?> route, Object input) {
    return route.method().equals("GET") ? new byte[0] : bytes(input);
  }

  /** The input of a request. Errors name members, but quote no value, which could be a secret. */
  static <I> I input(AdminRoute<I, ?> route, AdminRequest request) {
    try {
      var tree = tree(route, request);
      complete(tree, route.input());
      return JSON.treeToValue(tree, route.input());
    } catch (UnrecognizedPropertyException unknown) {
      throw AdminException.invalid(route.name() + " has no parameter " + unknown.getPropertyName());
    } catch (JsonMappingException wrong) {
      if (wrong instanceof ValueInstantiationException && wrong.getCause() != null) {
        throw AdminException.invalid(Reason.of(wrong.getCause()));
      }
      var path =
          wrong.getPath().stream()
              .map(
                  step ->
                      step.getFieldName() != null
                          ? step.getFieldName()
                          : String.valueOf(step.getIndex()))
              .collect(Collectors.joining("."));
      throw AdminException.invalid(
          path.isEmpty()
              ? "the body is not one JSON object"
              : "the value of " + path + " is not valid");
    } catch (IOException malformed) {
      throw AdminException.invalid("the body is not valid JSON");
    }
  }

  private static ObjectNode tree(AdminRoute<?, ?> route, AdminRequest request) throws IOException {
    var tree = JSON.createObjectNode();
    if (route.method().equals("GET")) {
      if (request.body().length > 0) {
        throw AdminException.invalid(route.name() + " takes its parameters in the query");
      }
      request.query().forEach(tree::put);
      return tree;
    }
    if (!request.query().isEmpty()) {
      throw AdminException.invalid(route.name() + " takes its parameters as JSON in the body");
    }
    if (request.body().length == 0) {
      return tree;
    }
    if (JSON.readTree(request.body()) instanceof ObjectNode given) {
      return given;
    }
    throw AdminException.invalid("the body is not one JSON object");
  }

  /** Makes absent lists empty, and refuses an input that lacks another required member. */
  private static void complete(JsonNode value, Type type) {
    if (value.isArray() && type instanceof ParameterizedType list) {
      for (var element : value) {
        if (element.isNull()) {
          throw AdminException.invalid("a list has null as an element");
        }
        complete(element, list.getActualTypeArguments()[0]);
      }
    } else if (value instanceof ObjectNode object
        && type instanceof Class<?> named
        && named.isRecord()) {
      for (var member : named.getRecordComponents()) {
        if (object.hasNonNull(member.getName())) {
          complete(object.path(member.getName()), member.getGenericType());
        } else if (!member.getType().isPrimitive()
            && !member.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
          if (member.getType() != List.class) {
            throw AdminException.invalid("the parameter " + member.getName() + " is missing");
          }
          object.putArray(member.getName());
        }
      }
    }
  }

  /** An input as its audit record shows it. */
  static <I> Object audited(AdminRoute<I, ?> route, I input) {
    JsonNode tree = JSON.valueToTree(input);
    for (var secret : route.secrets()) {
      for (var holder : tree.findParents(secret)) {
        if (holder instanceof ObjectNode object) {
          object.remove(secret);
        }
      }
    }
    return bytes(tree).length <= AUDITED_BYTES_MAX
        ? JSON.convertValue(tree, Object.class)
        : Map.of("omitted", true);
  }
}
