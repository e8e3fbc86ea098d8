/** The consumer groups' progress with the messages of one send, as plain data. */
import type { PartitionOffset } from '../../client/model.ts';
import type { Outcome } from '../../cluster/diagnosis/history/judgeOutcome.ts';
import type { MessageRange } from '../../cluster/diagnosis/progress/singleOutMessage.ts';

export interface SendProgress {
  readonly id: string;
  readonly groups: readonly MessageProgress[];
  /** The groups that share one line, with those in the code first. They are not in `groups`. */
  readonly stoppedGroups?: readonly StoppedGroup[];
  /** The number of further groups that read the topic and are not followed. */
  readonly omittedGroups: number;
  /** Describes a dead letter or a retry copy that belongs to none of `groups`. */
  readonly deadLetterNote?: string | undefined;
  /** The position of that copy. */
  readonly deadLetter?: PartitionOffset | undefined;
  /** All such copies, if several messages of the send have one. */
  readonly deadLetters?: readonly PartitionOffset[] | undefined;
  /** The topics that can receive the dead letters of these messages. */
  readonly failureTopics?: readonly string[];
  /** True while one of these topics has a new message that the cluster could not read yet. */
  readonly hasUnreadCopy?: boolean;
  /** False after the time limit. The groups then show their last observed state. */
  readonly isFollowed: boolean;
}

export interface StoppedGroup extends Pick<MessageProgress, 'groupId' | 'state' | 'note'> {
  readonly isInCode: boolean;
}

/** The progress of one group with the messages of one send. */
export interface MessageProgress extends Outcome {
  readonly groupId: string;
  /** The name of the group's program, if it differs from the group ID. */
  readonly program?: string;
  /** Determines the normal commit interval, and whether the group commits offsets at all. */
  readonly kind: 'consumer' | 'streams' | 'sink' | 'share';
  /** True if the group has published a copy, and has not committed all messages yet. */
  readonly isUncommitted?: boolean;
  /** True if the group can commit before its handler ends, and no later commit shows that it has ended. */
  readonly mayBeHandling?: boolean;
  /**
   * The time from the acknowledgement to the observation of this state. Kafka does not report the time of a
   * commit, so for `committed` it is an upper bound.
   */
  readonly elapsedMs: number;
  /** The messages of the send that are known to have failed, or whose commit has a warning. */
  readonly affected?: readonly PartitionOffset[] | undefined;
  /** The message that a stuck group may be on. */
  readonly next?: PartitionOffset | undefined;
  /** The message of this send at which the group is stuck or has stopped. No other one can be skipped. */
  readonly blocking?: PartitionOffset | undefined;
  /** The messages on which a stuck or stopped group can have failed, if none is singled out for a skip. */
  readonly suspects?: readonly MessageRange[] | undefined;
  /** The localized note of the progress model or the history. Empty if there is none. */
  readonly note: string;
}
