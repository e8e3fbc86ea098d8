/** The services that a front end provides to the Publish view. */

import type { ClusterProfile } from '../../../client/model.ts';
import type { KafkaFileProblem } from '../../../formats/kafkaFile/syntax.ts';
import type { Activities } from '../../../services/clusters/live/activities.ts';
import type { ClusterChoices } from '../dashboardProtocol.ts';
import type { AdvisorDependencies } from './advisorDependencies.ts';
import type { TopicDefaults, TopicNameRules } from './inspectDraft.ts';
import type { LargeValueStore } from './largeValueStore.ts';
import type { PublishHistory } from './publishHistory.ts';
import type { TestMessageDependencies } from './testMessageActions.ts';

export interface PublishDependencies extends TestMessageDependencies, AdvisorDependencies {
  readonly rules: TopicNameRules;
  /** Returns the configured partition and replica counts for a new topic. */
  topicDefaults(): TopicDefaults;
  explainNaming(): void;
  clusters(): ClusterChoices;
  startCluster(): Promise<unknown>;
  /** Returns the localized message for a template or format problem. */
  problemText(problem: KafkaFileProblem): string;
  /** The localized message that is shown if the pasted text contains no PRODUCER block. */
  readonly noProducerText: string;
  readClipboard(): Promise<string>;
  /** Publishes messages from a file. Prompts for a topic if it is undefined. */
  publishFile(topic: string | undefined): Promise<void>;
  confirmMany(profile: ClusterProfile, topic: string, count: number): Promise<boolean>;
  readonly publishHistory: PublishHistory;
  every(intervalMs: number, tick: () => void): () => void;
  readonly activities: Activities;
  /** Persists a large form value across restarts. */
  readonly largeValueStore: LargeValueStore;
}
