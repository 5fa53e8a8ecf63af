package coffer.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.lab.cluster.Topology;
import coffer.lab.fault.FaultSyntax;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LabSetupTest {
  private static final Topology TWO_ZONES = new Topology(2, 1);

  @Test
  void theConfigurationNamesTheRegionAndTheFirstZone(@TempDir Path folder) throws IOException {
    var text =
        """
          zone = use1-az4
          region: "eu-west-1"
          # region = us-west-1
          root-key-seal { kms {
            region = us-west-2
          } }
        """;
    var file = Files.writeString(folder.resolve("coffer.conf"), text);
    var setup = new LabSetup(false, Optional.empty(), List.of(), Optional.of(file));

    assertEquals("eu-west-1", setup.expectedRegion());
    assertEquals(List.of("use1-az4", "zone2-az1"), setup.zonesOf(TWO_ZONES));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UTF-8 | \uFEFFregion = eu-west-1",
        "UTF-16 | region = eu-west-1",
        "UTF-16LE | \uFEFFregion = eu-west-1",
        "UTF-8 | {\"region\":\"eu-west-1\"}",
        "UTF-8 | {\"a\":{\"region\":\"x\"}, \"region\": \"eu-west-1\"}"
      })
  void theConfigurationIsReadAsPeopleSaveIt(String charset, String text, @TempDir Path folder)
      throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), text, Charset.forName(charset));
    var setup = new LabSetup(false, Optional.empty(), List.of(), Optional.of(file));

    assertEquals("eu-west-1", setup.expectedRegion());
  }

  @ParameterizedTest
  @ValueSource(strings = {"use1-az4", "use1-az4,use1-az4", "use1-az4,all", "use1-az4,USE1-AZ5"})
  void wrongZoneIdsAreRefused(String text) {
    var ids = List.of(text.split(","));
    assertThrows(
        IllegalArgumentException.class,
        () -> new LabSetup(false, Optional.empty(), ids, Optional.empty()).zonesOf(TWO_ZONES));
  }

  @ParameterizedTest
  @ValueSource(strings = {"in s3://plain", "in plain/*", "of PutObject of GetObject"})
  void aFilterThatCannotMeanWhatItSaysIsRefused(String filter) {
    var syntax = new FaultSyntax(TWO_ZONES, List.of());

    assertEquals("slow-down 10% in plain/a", syntax.parse("slow-down 10% in plain/a").toString());
    assertThrows(IllegalArgumentException.class, () -> syntax.parse("slow-down 10% " + filter));
  }

  @Test
  void faultsNameAZoneByItsIdOrItsUsualName() {
    var syntax = new FaultSyntax(TWO_ZONES, List.of("use1-az4", "use1-az6"));

    assertEquals("zone-down use1-az6", syntax.parse("zone-down use1-az6").toString());
    assertEquals("zone-down use1-az6", syntax.parse("zone-down zone2-az1").toString());
    assertThrows(IllegalArgumentException.class, () -> syntax.parse("zone-down zone3-az1"));
  }
}
