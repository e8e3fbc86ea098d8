/** The histories of the messages that the Messages view shows. They change while the messages do not. */

import type { GroupDelivery, MessageHistory } from '../../../../cluster/diagnosis/history/messageHistory.ts';
import type { ReaderDelivery } from '../../../../cluster/diagnosis/history/standaloneReader.ts';
import type { GroupService } from '../../../../services/flow/serviceNames.ts';
import type { RecordPosition } from '../messagesRequests.ts';

export type { GroupDelivery, MessageHistory } from '../../../../cluster/diagnosis/history/messageHistory.ts';

export interface DeliveriesUpdate {
  readonly type: 'deliveries';
  readonly deliveries: DeliveriesState;
}

export interface DeliveriesState {
  readonly selected: ShownHistory | null;
  /** Every step of an open trace, or else the exceptional messages around the visible rows. */
  readonly rows: readonly ShownHistory[];
  /** The groups that read one of the query's topics. */
  readonly groups: readonly string[];
  /** The reason why the histories could not be read. */
  readonly error: string | null;
}

/** Only a waiting message has a `processState`. */
export type NamedDelivery = GroupDelivery &
  GroupService & {
    /** True for a stopped temporary group that had no problem with this message. */
    readonly isFolded?: boolean;
  };

export interface NamedHistory extends MessageHistory {
  /** The service of the publisher. */
  readonly service?: string | undefined;
  readonly deliveries: readonly NamedDelivery[];
  readonly readers?: readonly (ReaderDelivery & Pick<GroupService, 'service'>)[] | undefined;
}

export interface ShownHistory extends RecordPosition {
  /** Exceptional deliveries come first, then waiting ones, ordinary commits and folded groups. */
  readonly history: NamedHistory;
  readonly omittedGroups: number;
}

/**
 * The reason why a list of exceptional or uncommitted messages may be incomplete.
 *
 * - `notRecorded`: the cluster does not report deliveries.
 * - `beyondHistory`: some messages are older than the history.
 * - `unknownGroup`: the group does not exist, or reads none of the topics.
 * - `limit`: there are more such messages than the list holds.
 */
export type SubsetGap = 'notRecorded' | 'beyondHistory' | 'unknownGroup' | 'limit';
