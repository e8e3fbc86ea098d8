/** The options of the publish pipeline, and the contract of its stages. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterService, ProduceOptions } from '../clusterService.ts';
import type { RegistryService } from '../schemas/registryService.ts';
import type { LineMessage } from './messageReader.ts';
import type { TopicLimits } from './topicLimits.ts';

export interface PublishWarning {
  /** A front end uses the kind to name its own option that solves the problem. */
  readonly kind: 'shape' | 'timestamp' | 'retryHeaders' | 'note';
  readonly line: number;
  /** Localized. */
  readonly text: string;
}

export interface PipelineOptions {
  readonly service: ClusterService;
  readonly registry: RegistryService | undefined;
  readonly topic: string;
  readonly l10n: Localizer;
  /** If false, the key determines the partition. */
  readonly keepsPartition: boolean;
  /** If true, the timestamps of the input are replaced by the time of sending. */
  readonly usesCurrentTime?: boolean | undefined;
  /** By default, a dead letter that returns to its original topic keeps its retry count, with a warning. */
  readonly retryHeaders?: 'remove' | 'removeIfSentBack' | undefined;
  /** If true, messages that differ from the topic's recent ones get a warning in English. */
  readonly comparesShape?: boolean;
  /** If true, the schema frames are compared even without `comparesShape`. */
  readonly comparesFrames?: boolean;
  /** The folder that contains `.eddy`. By default, the search starts in the working directory. */
  readonly root?: string | undefined;
  /** If undefined, the pipeline requests the limits when it needs them. */
  readonly limits?: TopicLimits | undefined;
  /** If true, the caller only validates, so no message is retained for sending. */
  readonly isDryRun?: boolean;
  /** Passed to the client with each batch. Its signal also stops reading. */
  readonly produceOptions: ProduceOptions;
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
