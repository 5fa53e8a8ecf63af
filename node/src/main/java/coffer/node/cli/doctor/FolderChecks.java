package coffer.node.cli.doctor;

import coffer.kms.rootkey.AbsentCredentialException;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.mirror.StoppedShares;
import coffer.node.peer.tls.AuthorityInfo;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.TlsException;
import coffer.node.start.ClusterFolder;
import coffer.node.storage.drive.DriveStatus;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of an existing data folder, which change nothing in it. */
final class FolderChecks {
  private static final String SUBJECT = "data folder";

  private FolderChecks() {}

  /**
   * @param user who runs this program
   */
  static List<Finding> of(NodeConfiguration settings, String user) throws IOException {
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
      DataFolder.requireNoRestore(data);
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

  /**
   * @param home the folder that the node runs from
   */
  static Finding hostFolder(NodeConfiguration configuration, Path home) {
    var subject = "host folder";
    try {
      var host = configuration.hostFolder();
      if (Files.isReadable(home.resolve("identity"))) {
        host = host.orLinkedFrom(DataFolder.openUnlocked(home));
      }
      host.requireApartFrom(configuration);
      var nearest = Doctor.existing(host.path());
      return Files.isDirectory(nearest) && Files.isWritable(nearest)
          ? Finding.ok(subject, host.path().toString())
          : Finding.warning(
              subject, "this user cannot write to " + host.path() + ", as a node must");
    } catch (StartException unusable) {
      return Finding.problem(subject, Reason.of(unusable));
    }
  }

  /** A folder without a store is a problem if the drives show that its disk is not mounted. */
  static Finding withoutStore(NodeConfiguration settings, Finding ifNew) {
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

  private static Finding rootKey(NodeConfiguration settings) {
    var subject = "root key";
    if (!Files.exists(settings.data().resolve(RootKeys.CHECK_FILE))) {
      return Finding.ok(subject, "none yet");
    }
    try {
      RootKeys.open(settings.rootKey(), settings.data()).close();
      var file = HostSecrets.keyFile(settings.rootKey(), settings.data());
      return file.flatMap(
              clear ->
                  driveBeside(clear, settings)
                      .map(
                          drive ->
                              Finding.warning(
                                  subject,
                                  "%s shares a file system with %s, so whoever gets that disk can decrypt the data. Use a host folder on another disk, or a passphrase or seal with coffer root-key move"
                                      .formatted(clear, drive))))
          .orElse(Finding.ok(subject, "matches the data folder"));
    } catch (AbsentCredentialException stopped) {
      return Finding.warning(subject, "not checked: " + stopped.getMessage());
    } catch (RootKeyException refused) {
      if (settings.rootKey() instanceof RootKeySource.GeneratedFile) {
        try (var key = new StoppedShares(settings, settings.data()).rebuild().orElse(null)) {
          if (key != null) {
            return Finding.warning(
                subject, "the host folder lacks it, and a start rebuilds it from the drives");
          }
        }
      }
      return Finding.problem(subject, String.valueOf(refused.getMessage()));
    }
  }

  private static Optional<Path> driveBeside(Path file, NodeConfiguration settings) {
    return Stream.concat(Stream.of(settings.data()), settings.drives().stream())
        .filter(drive -> shareFileSystem(file, drive))
        .findFirst();
  }

  private static boolean shareFileSystem(Path file, Path drive) {
    try {
      return DriveStatus.fileSystemOf(file).equals(DriveStatus.fileSystemOf(drive));
    } catch (IOException missing) {
      return false;
    }
  }
}
