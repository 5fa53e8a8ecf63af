package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of a node with six drives, whose status and metrics need a signature. */
@Tag("slow")
final class DrivesConsoleIT {
  @Test
  void drivesFailAndAreReplaced(@TempDir Path folder) throws Exception {
    var chromium = ConsoleBrowser.chromium();
    assumeTrue(chromium.isPresent() || System.getenv("CI") != null, "no chromium is installed");
    var drives = IntStream.rangeClosed(2, 6).mapToObj(n -> "\"" + folder + "/disk" + n + "\"");
    var settings =
        Files.writeString(
            folder.resolve("coffer.conf"),
            "monitoring.require-authentication = true\ndrives = " + drives.toList());
    try (var node = ConsoleNode.start(settings, folder.resolve("no-manual"));
        var browser = new ConsoleBrowser(node.endpoint(), chromium.orElseThrow());
        var s3 = browser.s3()) {
      var steps = new DrivesSteps(browser, s3, folder);
      var viewers = new ViewerSteps(browser);
      browser.signIn();
      steps.seeRedundancy();
      viewers.seeNoLinkWithoutManual();
      viewers.seeRootKeyWarningOnlyForASharedDisk();
      viewers.seeWhichDriveIsSlow();
      viewers.hearThatHealthIsUnknown();
      viewers.beBehindProxy();
      viewers.beMonitor();
      viewers.beTenant();
      browser.signIn();
      steps.loseThreeAndRegainTwo();
      steps.replaceTheThird();
      steps.exchangeAWorkingDrive();
      assertEquals(List.of(), browser.complaints());
    }
  }
}
