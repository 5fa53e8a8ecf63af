package coffer.kms.rootkey;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * A file as systemd gives it to a service from version 254 on. It belongs to root and root's group,
 * and an ACL lets the service's user read it. The mask of that ACL looks like the group's right.
 */
@NullMarked
final class ServiceCredential {
  private static final int PERMISSIONS = 0b111_111_111;
  private static final int OWNER_AND_GROUP_READ = 0b100_100_000;

  private ServiceCredential() {}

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
