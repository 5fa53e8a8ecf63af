package coffer.node.admin;

import coffer.node.cluster.check.JsonLines;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.cluster.status.ClusterStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The node's side of {@link Question}s. */
public record Answers(
    Supplier<CompletionStage<ClusterStatus>> status, Supplier<Rotation> rootCredentials)
    implements FolderCommands.Handler {
  @Override
  public void serve(InputStream in, OutputStream out) throws IOException {
    switch (JsonLines.read(in, Question.class)) {
      case Question.Status asked -> JsonLines.write(out, status.get().toCompletableFuture().join());
      case Question.RotateRootCredentials asked -> JsonLines.write(out, rootCredentials.get());
      case Question.Check _, Question.Pace _ -> throw new IOException("only nodes ask this");
    }
  }
}
