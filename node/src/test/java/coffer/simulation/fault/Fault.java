package coffer.simulation.fault;

import coffer.simulation.client.BatchJob;
import coffer.simulation.machine.Device.Mode;
import java.io.IOException;

/** Something that happens to a cluster. Each action blocks until it has ended its fault again. */
public enum Fault {
  KILL(Overlap.ANY, ProcessFaults::kill),
  POWER_CUT(Overlap.ANY, ProcessFaults::cutPower),
  BLACKOUT(Overlap.ANY, ProcessFaults::cutPowerOfAll),
  RESTART(Overlap.ANY, ProcessFaults::restart),
  CRASH_AT_START(Overlap.ANY, ProcessFaults::crashAtStart),
  PAUSE(Overlap.ANY, ProcessFaults::pause),
  CLOCK_JUMP(Overlap.ANY, ProcessFaults::jumpClock),
  ISOLATION(Overlap.ANY, NetworkFaults::isolate),
  PARTITION(Overlap.ANY, NetworkFaults::partition),
  ONE_WAY_CUT(Overlap.ANY, NetworkFaults::cutOneWay),
  BROKEN_LINK(Overlap.ANY, NetworkFaults::cutLink),
  CLOSED_PORT(Overlap.ANY, NetworkFaults::closePort),
  SLOW_NETWORK(Overlap.ANY, NetworkFaults::delay),
  RESETS(Overlap.ANY, NetworkFaults::reset),
  SLOW_DRIVE(Overlap.ANY, DriveFaults.in(Mode.SLOW)),
  FROZEN_DRIVE(Overlap.ANY, DriveFaults.in(Mode.FROZEN)),
  FULL_DRIVE(Overlap.ANY, DriveFaults.in(Mode.FULL)),
  NO_SPACE(Overlap.ANY, DriveFaults.in(Mode.NO_SPACE)),
  READ_ONLY_DRIVE(Overlap.ANY, DriveFaults.in(Mode.READ_ONLY)),
  FAILING_FLUSHES(Overlap.ANY, DriveFaults.in(Mode.FAILING_FLUSHES)),
  UNMOUNTED_DRIVE(Overlap.ANY, DriveFaults::unmount),
  FULL_QUEUES(Overlap.ANY, LoadFaults::fillQueues),
  ABANDONED_DOWNLOADS(Overlap.ANY, LoadFaults::abandonDownloads),
  BIT_ROT(Overlap.ONE_LOSS, DriveFaults::flipBits),
  REPLACED_DRIVE(Overlap.ONE_LOSS, DriveFaults::replace),
  LOST_INDEX(Overlap.NONE, DriveFaults::loseIndex),
  ROLLBACK(Overlap.NONE, DriveFaults::rollBack),
  JOIN(Overlap.ANY, OperatorActions::join),
  NEW_DRIVE(Overlap.ANY, OperatorActions::addDrive),
  DRAIN(Overlap.ANY, OperatorActions::drain),
  NEW_CODE(Overlap.ANY, OperatorActions::changeCode),
  CODE_AND_BACK(Overlap.ANY, OperatorActions::changeCodeAndBack),
  TAGGING_JOB(Overlap.ANY, OperatorActions.job(BatchJob.Operation.TAG)),
  REENCRYPTION_JOB(Overlap.ANY, OperatorActions.job(BatchJob.Operation.REENCRYPT)),
  BACKUP(Overlap.ANY, Backups::backUpAndRestore),
  DECOMMISSION(Overlap.ONE_LOSS, OperatorActions::decommission),
  REMOVAL_AND_RETURN(Overlap.ONE_LOSS, OperatorActions::removeAbsent),
  NEW_MACHINES(Overlap.NONE, OperatorActions::replaceMachines),
  LOST_QUORUM(Overlap.NONE, LostQuorum::loseAndRecover),
  TOLERATED_LOSS(Overlap.NONE, Drills::loseWhatIsTolerated),
  LEADER_WITHOUT_DISK(Overlap.NONE, Drills::freezeLeader),
  LEADER_WITHOUT_CALLS(Overlap.NONE, Drills::blockCallsOfLeader),
  LEADER_PAUSE(Overlap.NONE, Drills::pauseLeader),
  ROLLING_RESTART(Overlap.NONE, Drills::restartDuringUpload),
  SLOW_DOWNLOAD(Overlap.NONE, Drills::deleteDuringDownload),
  FREQUENT_ELECTIONS(Overlap.NONE, Drills::holdElections),
  INDEX_NODES(Overlap.ANY, IndexActions::choose),
  PASSING_BUCKET(Overlap.ANY, IndexActions::createAndDeleteBucket);

  /** What may happen at the same time, so that the cluster never has a right to lose data. */
  public enum Overlap {
    ANY,
    /** It destroys or removes data, and no other fault does until the cluster has recovered. */
    ONE_LOSS,
    /** The cluster recovers before and after it. */
    NONE
  }

  /** The code of a fault. It does nothing if the cluster has no suitable node or drive. */
  public interface Action {
    void inject(Injection injection) throws IOException;
  }

  private final Overlap overlap;
  private final Action action;

  Fault(Overlap overlap, Action action) {
    this.overlap = overlap;
    this.action = action;
  }

  public Overlap overlap() {
    return overlap;
  }

  /** Whether only seeds with index nodes have it. */
  public boolean needsIndexNodes() {
    return this == INDEX_NODES || this == PASSING_BUCKET;
  }

  public Action action() {
    return action;
  }
}
