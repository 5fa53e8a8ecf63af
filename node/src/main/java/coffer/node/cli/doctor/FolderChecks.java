package coffer.node.cli.doctor;

import coffer.kms.rootkey.PrivateFile;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.stage.Reason;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeSettings;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.Home;
import coffer.node.peer.tls.AuthorityInfo;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.TlsException;
import coffer.node.start.ClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The checks of an existing data folder, which change nothing in it. */
final class FolderChecks {
  private static final String SUBJECT = "data folder";

  private FolderChecks() {}

  /**
   * @param user who runs this program
   */
  static List<Finding> of(NodeSettings settings, String user) throws IOException {
    var data = settings.data();
    var findings = new ArrayList<Finding>();
    findings.add(access(data, user));
    if (isEmpty(data)) {
      findings.add(
          withoutStore(
              settings,
              Finding.warning(
                  SUBJECT,
                  "it is empty, so a start creates a new store. If it should hold one, mount its"
                      + " disk, or name another drive of the node with --drive")));
      return findings;
    }
    try {
      var folder = DataFolder.openUnlocked(data);
      findings.add(Finding.ok(SUBJECT, "node " + folder.nodeId()));
      findings.add(rootKey(settings));
      ClusterAuthority.certificateIn(ClusterFolder.tls(data))
          .ifPresent(
              authority -> {
                findings.add(
                    CertificateChecks.ofAuthority(AuthorityInfo.of(authority), Instant.now()));
                findings.addAll(
                    PeerChecks.of(folder.peers(), folder.nodeId(), folder.clusterId(), authority));
              });
    } catch (StartException | TlsException unusable) {
      findings.add(Finding.problem(SUBJECT, Reason.of(unusable)));
    }
    return findings;
  }

  /** A folder without a store is a problem if the drives show that its disk is not mounted. */
  static Finding withoutStore(NodeSettings settings, Finding ifNew) {
    try {
      Home.requireWholeOrNew(settings);
      return ifNew;
    } catch (StartException refused) {
      return Finding.problem(SUBJECT, Reason.of(refused));
    }
  }

  /** A new file system has {@code lost+found}, and others may be mounted on folders in it. */
  private static boolean isEmpty(Path folder) throws IOException {
    try (var files = Files.newDirectoryStream(folder)) {
      for (var file : files) {
        if (!file.endsWith("lost+found") && !(Files.isDirectory(file) && isEmpty(file))) {
          return false;
        }
      }
      return true;
    }
  }

  private static Finding access(Path data, String user) throws IOException {
    var owner = Files.getOwner(data).getName();
    if (!owner.equals(user)) {
      return Finding.warning(
          SUBJECT,
          "it belongs to " + owner + ", not to " + user + ": run this, and the node, as " + owner);
    }
    if (PrivateFile.isOwnerOnly(data)) {
      return Finding.ok(SUBJECT, "not accessible to other users");
    }
    var mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(data));
    return Finding.warning(SUBJECT, "other users may read it (" + mode + "): chmod 700 " + data);
  }

  private static Finding rootKey(NodeSettings settings) {
    var subject = "root key";
    if (!Files.exists(settings.data().resolve(RootKeys.CHECK_FILE))) {
      return Finding.ok(subject, "none yet");
    }
    try {
      RootKeys.open(settings.rootKey(), settings.data()).close();
      return Files.exists(settings.data().resolve(RootKeys.GENERATED_FILE))
          ? Finding.warning(
              subject,
              "it is in the data folder, so anyone with a copy of the folder can decrypt it. Use"
                  + " coffer root-key move to store it elsewhere")
          : Finding.ok(subject, "matches the data folder");
    } catch (RootKeyException refused) {
      return Finding.problem(subject, String.valueOf(refused.getMessage()));
    }
  }
}
