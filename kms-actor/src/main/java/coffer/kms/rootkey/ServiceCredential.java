package coffer.kms.rootkey;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** A file with a secret as systemd gives it to a service, with {@code LoadCredential}. */
@NullMarked
public final class ServiceCredential {
  /** The variable with the folder of a service's credentials. */
  public static final String VARIABLE = "CREDENTIALS_DIRECTORY";

  /** That folder of {@code coffer.service}, for commands that run beside the service. */
  public static final Path USUAL_FOLDER = Path.of("/run/credentials/coffer.service");

  private static final int PERMISSIONS = 0b111_111_111;
  private static final int OWNER_AND_GROUP_READ = 0b100_100_000;

  private ServiceCredential() {}

  /**
   * Call before a file with a secret is read.
   *
   * @throws AbsentCredentialException if it is a credential that this process does not have
   */
  public static void requirePresent(Path file) {
    requirePresent(file, USUAL_FOLDER.resolveSibling(""), System.getenv(VARIABLE) != null);
  }

  /** Within a service, a missing credential is a missing file like any other. */
  static void requirePresent(Path file, Path credentials, boolean inService) {
    if (!inService && file.startsWith(credentials) && !Files.isReadable(file)) {
      throw new AbsentCredentialException(
          file
              + " is a credential, which systemd provides only to its service while that runs: run"
              + " this command by systemd-run, with the service's User and LoadCredential"
              + " settings");
    }
  }

  /**
   * From version 254 on, the file belongs to root and root's group, and an ACL lets the service's
   * user read it. The mask of that ACL looks like the group's right.
   */
  static boolean is(Path file) throws IOException {
    return is(attribute(file, "mode"), attribute(file, "uid"), attribute(file, "gid"));
  }

  static boolean is(int mode, int user, int group) {
    return (mode & PERMISSIONS) == OWNER_AND_GROUP_READ && user == 0 && group == 0;
  }

  private static int attribute(Path file, String name) throws IOException {
    return (int) Files.getAttribute(file, "unix:" + name);
  }
}
