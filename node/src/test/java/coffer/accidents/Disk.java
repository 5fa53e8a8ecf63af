package coffer.accidents;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.Folders;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.file.Inodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;

/** A small file system in memory. Each of its folders is a drive, mounted at a bay. */
final class Disk {
  private static final long BYTES = 64 << 20;
  private static final int INODES = 2000;

  /** Where its folders are mounted while it is plugged in. */
  final List<Path> bays = new ArrayList<>();

  private final Path root;
  private boolean plugged;

  Disk(Path root) throws IOException {
    this.root = root;
    Mounts.tmpfs(root, "size=%d,nr_inodes=%d".formatted(BYTES, INODES));
  }

  Path addFolder(Path bay) throws IOException {
    Mounts.bind(Files.createDirectories(folder(bays.size())), bay);
    bays.add(bay);
    plugged = true;
    return bay;
  }

  Path folder(int number) {
    return root.resolve("folders/" + number);
  }

  boolean isPlugged() {
    return plugged;
  }

  void plug() throws IOException {
    for (int at = 0; !plugged && at < bays.size(); at++) {
      Mounts.bind(Files.createDirectories(folder(at)), bays.get(at));
    }
    plugged = true;
  }

  void unplug() throws IOException {
    for (int at = 0; plugged && at < bays.size(); at++) {
      Mounts.detach(bays.get(at));
    }
    plugged = false;
  }

  /** Takes the space with a file of somebody else, but for the node's reserve and so many bytes. */
  void fill(long left) throws IOException {
    var block = ByteBuffer.allocateDirect(1 << 18);
    var space = Files.getFileStore(root);
    try (var file =
        FileChannel.open(Files.createTempFile(ballast(), "", ""), StandardOpenOption.WRITE)) {
      while (space.getUsableSpace() > FreeSpace.reserveOf(BYTES) + left) {
        file.write(block.clear());
      }
    }
  }

  /** Takes the inodes, but for most of the node's reserve. */
  void fillInodes() throws IOException {
    var ballast = ballast();
    while (Inodes.of(root).orElseThrow().free() > INODES / 20) {
      Files.createTempFile(ballast, "", "");
    }
  }

  void free() throws IOException {
    Folders.delete(ballast());
  }

  private Path ballast() throws IOException {
    return Files.createDirectories(root.resolve("ballast"));
  }

  /** Gives it the content of another, as {@code cp -a} does. */
  void copyFrom(Disk source) throws IOException {
    boolean was = plugged;
    unplug();
    free();
    Folders.delete(root.resolve("folders"));
    var linked = new HashMap<Object, Path>();
    for (var file : source.files()) {
      var copy = root.resolve(source.root.relativize(file));
      var first = linked.putIfAbsent(Files.getAttribute(file, "fileKey", NOFOLLOW_LINKS), copy);
      if (first != null) {
        Files.createLink(copy, first);
      } else if (!file.toString().endsWith(".sock")) {
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
      }
    }
    if (was) {
      plug();
    }
  }

  /** All files and folders of its drives, parents first; a running node may change them. */
  List<Path> files() throws IOException {
    var all = new ArrayList<>(List.of(root.resolve("folders")));
    for (int at = 0; at < all.size(); at++) {
      try {
        all.addAll(Files.isSymbolicLink(all.get(at)) ? List.of() : Folders.list(all.get(at)));
      } catch (NoSuchFileException deleted) { // It has no files any more.
      }
    }
    return all;
  }

  /** The pieces that have a file of their own. */
  List<PieceId> pieces() throws IOException {
    return files().stream()
        .map(file -> file.getFileName().toString().replace(".blob", ""))
        .filter(PieceId.FORM.asMatchPredicate())
        .map(PieceId::parse)
        .toList();
  }

  boolean hasIndex() throws IOException {
    return files().stream().anyMatch(file -> file.endsWith("root-key.check"));
  }

  @Override
  public String toString() {
    return bays.stream().map(bay -> bay.getFileName().toString()).collect(Collectors.joining("+"));
  }
}
