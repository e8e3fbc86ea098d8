/** The options of the publish pipeline, and the contract of its stages. */

import type { RecordHeader } from '../../../formats/messages/message.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { ProduceOptions } from '../../clusterService.ts';
import type { TopicEncoders } from '../encoding/topicEncoders.ts';
import type { LineMessage } from '../input/messageReader.ts';
import type { SendSettings } from '../send/sendSettings.ts';
import type { ComparedTopic } from './shapeWarner.ts';
import type { TopicComparison } from './topicComparison.ts';
import type { TopicLimits } from './topicLimits.ts';

export interface PublishWarning {
  /** A front end uses the kind to name its own option that solves the problem. */
  readonly kind: 'shape' | 'timestamp' | 'note';
  readonly line: number;
  /** Localized. */
  readonly text: string;
  readonly remedies?: readonly Remedy[];
}

export interface PipelineOptions extends ComparedTopic {
  /** If false, the key determines the partition. */
  readonly keepsPartition: boolean;
  /** If true, the timestamps of the input are replaced by the time of sending. */
  readonly usesCurrentTime?: boolean | undefined;
  /**
   * By default, a dead letter that returns to its topic keeps the count that the user typed, with a warning.
   * `remove` leaves the headers about the failure to the caller. The other choices remove them too.
   */
  readonly retryHeaders?: 'remove' | 'removeWithFailure' | 'removeIfSentBack' | undefined;
  /** True for the copy of a whole topic into a new one, in which a dead letter stays a dead letter. */
  readonly isClone?: boolean | undefined;
  /** The headers that the user adds to each message. They are never removed. */
  readonly addedHeaders?: readonly RecordHeader[] | undefined;
  /**
   * By default, messages that differ from the topic's recent ones or from its subject get a warning. Pass
   * false only if the user has seen that comparison, or has turned it off.
   */
  readonly comparesShape?: boolean;
  /** Lets several inputs share one sample of the topic. */
  readonly comparison?: TopicComparison;
  /** Lets several inputs share one check against the cluster file. */
  readonly topicEncoders?: TopicEncoders;
  /** If undefined, the pipeline requests the limits when it needs them. */
  readonly limits?: TopicLimits | Promise<TopicLimits | undefined> | undefined;
  /** If true, the caller only validates, so no message is retained for sending. */
  readonly isDryRun?: boolean;
  /** Passed to the client with each batch. Its signal also stops reading. */
  readonly produceOptions: ProduceOptions & SendSettings;
  /** Called once for each distinct warning. */
  onWarning(warning: PublishWarning): void;
}

export interface StageContext extends PipelineOptions {
  /** Returns undefined if the cluster is unreachable. The result is cached. */
  loadLimits(): Promise<TopicLimits | undefined>;
}

/**
 * Checks or transforms a non-empty batch of encoded messages. The same instance receives a large input twice:
 * for validation and for sending. A copy of a message must retain the fields that a front end has added.
 * @throws {LineError} to reject the input
 */
export type PublishStage = (batch: readonly LineMessage[]) => Promise<readonly LineMessage[]>;
