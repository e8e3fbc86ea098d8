/** The messages about the consumer groups' progress, which the Publish view shows below each send. */

import type { SkipOutcome } from '../../../client/groups/skipMessage.ts';
import type { PartitionOffset } from '../../../client/model.ts';
import { type Infer, request, resourceName } from '../requestSchema.ts';

export interface SendProgress {
  readonly id: string;
  readonly groups: readonly MessageProgress[];
  /** The number of further groups that read the topic and are not followed. */
  readonly omittedGroups: number;
  /** Names a dead letter of the messages. Its headers do not always name the group that failed. */
  readonly deadLetterNote?: string | undefined;
  /** False after the time limit. The groups then show their last observed state. */
  readonly isFollowed: boolean;
}

/** The progress of one group with the messages of one send. */
export interface MessageProgress {
  readonly groupId: string;
  /** The name of the group's program, if it differs from the group ID. */
  readonly program?: string;
  /** Determines the normal commit interval, and whether the group commits offsets at all. */
  readonly kind: 'consumer' | 'streams' | 'sink' | 'share';
  /**
   * `retried` has committed a message after seeking back to it, and `repeated` after receiving it again for
   * another reason. `missed` is past a message without having received it. `stuck` is on one of the messages,
   * and `stuckEarlier` is on a message before them. `forwarded` has published a dead letter or a retry.
   * `interrupted` has stopped after it reached one of the messages, and before it committed them.
   * `uncertain` has committed a message, and a dead letter can belong to this group and message or to others.
   */
  readonly state:
    | 'committed'
    | 'retried'
    | 'repeated'
    | 'forwarded'
    | 'uncertain'
    | 'skipped'
    | 'missed'
    | 'waiting'
    | 'stopped'
    | 'interrupted'
    | 'stuck'
    | 'stuckEarlier';
  /**
   * The time from the acknowledgement to the observation of this state. Kafka does not report the time of a
   * commit, so for `committed` it is an upper bound.
   */
  readonly elapsedMs: number;
  /** The message that a stuck group may be on. */
  readonly next?: PartitionOffset | undefined;
  /** The message of this send at which the group is stuck or has stopped. No other one can be skipped. */
  readonly blocking?: PartitionOffset | undefined;
  /** The localized note of the progress model or the history. Empty if there is none. */
  readonly note: string;
}

/** `id` identifies the send. The host determines the offset, so the webview cannot skip another message. */
export type ProgressRequest = Infer<typeof progressRequest>;
export const progressRequest = request(['skipMessage', 'cancelSkip'], {
  id: resourceName,
  group: resourceName,
});

export interface ProgressUpdate {
  readonly type: 'groupProgress';
  readonly sends: readonly SendProgress[];
  readonly skips: readonly SkipStatus[];
}

/** A skip that is running, or that ended without changing the group. */
export interface SkipStatus {
  readonly id: string;
  readonly group: string;
  readonly state: 'waiting' | 'failed' | Exclude<SkipOutcome, 'skipped' | 'cancelled'>;
  /** The number of members that must still stop. 0 until the group has been described. */
  readonly members: number;
  readonly error?: string;
}
