package coffer.node.cluster.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import coffer.admin.AdminException;
import coffer.node.index.GroupRows;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class GroupCheckTest {
  @Test
  void clientThatLeavesIsNotLoggedAsAnUnreadableIndex(@TempDir Path folder) {
    var log = (Logger) LoggerFactory.getLogger(GroupCheck.class);
    var logged = new ListAppender<ILoggingEvent>();
    logged.start();
    log.addAppender(logged);
    try (var rows = new IndexRows(folder)) {
      var changes = new RowChanges();
      // A damaged row gives the check something to send before it asks for any blob.
      changes.put(RowKeys.bucket("damaged"), new byte[] {1});
      rows.apply(new LogPosition(1, 1), changes.encode());
      CheckEvent.Sink left =
          _ -> {
            throw AdminException.unavailable("the client has left");
          };
      var check =
          new GroupCheck(
              new GroupRows("region", rows),
              null,
              _ -> false,
              new Question.Check(null, false),
              left);

      assertThrows(AdminException.class, check::run);
      assertEquals(List.of(), logged.list);
    } finally {
      log.detachAppender(logged);
    }
  }
}
