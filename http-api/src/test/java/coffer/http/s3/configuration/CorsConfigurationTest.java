package coffer.http.s3.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.error.S3Exception;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CorsConfigurationTest {
  private static final CorsConfiguration TWO_RULES =
      CorsConfiguration.parse(
          """
          <CORSConfiguration>
            <CORSRule>
              <AllowedOrigin>https://*.example.com</AllowedOrigin>
              <AllowedMethod>PUT</AllowedMethod>
              <AllowedMethod>POST</AllowedMethod>
              <AllowedHeader>x-amz-*</AllowedHeader>
              <AllowedHeader>Content-Type</AllowedHeader>
              <ExposeHeader>ETag</ExposeHeader>
              <MaxAgeSeconds>60</MaxAgeSeconds>
            </CORSRule>
            <CORSRule>
              <AllowedOrigin>*</AllowedOrigin>
              <AllowedMethod>GET</AllowedMethod>
            </CORSRule>
          </CORSConfiguration>
          """);

  @ParameterizedTest
  @CsvSource({
    "https://a.example.com, PUT, '', 0",
    "https://a.example.com, POST, x-amz-acl content-type, 0",
    "https://example.com, PUT, '', -1",
    "http://a.example.com, PUT, '', -1",
    "https://a.example.com, PUT, authorization, -1",
    "https://a.example.com, DELETE, '', -1",
    "https://a.example.com, GET, '', 1",
    "https://elsewhere.test, GET, '', 1",
    "https://elsewhere.test, GET, x-amz-date, -1"
  })
  void firstPermittingRuleApplies(String origin, String method, String headers, int ruleOrNone) {
    var requested = Arrays.stream(headers.split(" ")).filter(name -> !name.isEmpty()).toList();
    var expected =
        ruleOrNone < 0
            ? Optional.<CorsConfiguration.Rule>empty()
            : Optional.of(TWO_RULES.rules().get(ruleOrNone));
    assertEquals(expected, TWO_RULES.permitting(origin, method, requested));
  }

  @ParameterizedTest
  @CsvSource({
    "AllowedMethod, PATCH, InvalidRequest",
    "AllowedOrigin, http://*.*, InvalidRequest",
    "AllowedHeader, x-*-*, InvalidRequest",
    "ExposeHeader, x-*, InvalidRequest",
    "MaxAgeSeconds, -1, MalformedXML",
    "MaxAgeSeconds, soon, MalformedXML"
  })
  void rejectsInvalidRules(String element, String value, String code) {
    var xml =
        "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET"
            + ("</AllowedMethod><" + element + ">" + value + "</" + element + ">")
            + "</CORSRule></CORSConfiguration>";
    var refused = assertThrows(S3Exception.class, () -> CorsConfiguration.parse(xml));
    assertEquals(code, refused.error().code());
  }

  @Test
  void ruleRequiresOriginsAndMethods() {
    for (var rule :
        List.of("", "<CORSRule/>", "<CORSRule><AllowedOrigin>*</AllowedOrigin></CORSRule>")) {
      var xml = "<CORSConfiguration>" + rule + "</CORSConfiguration>";
      assertThrows(S3Exception.class, () -> CorsConfiguration.parse(xml));
    }
  }
}
