/** The result of a diagnosis, as a cluster or a client returns it. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { ClientFamily } from './clientFamily.ts';
import type { ConnectState } from './connect/connectState.ts';
import type { Finding } from './rule.ts';
import type { StuckEvidence } from './rules/stuckConsumer.ts';

/** The next message of a running consumer that has stopped committing. A stall alone is not a mistake. */
export interface StalledMessage extends TopicPartition {
  readonly topicId: string;
  readonly offset: number;
  readonly groupId: string;
  readonly clientId: string;
  readonly family: ClientFamily;
  /** Used if the consumer's settings show that it cannot read the message. */
  readonly evidence: StuckEvidence;
}

export interface DiagnosisReport {
  /** Sorted by `compareFindings`. Views keep this order. */
  readonly findings: readonly Finding[];
  /** The input of the rules that need the workspace's code. */
  readonly stalls?: readonly StalledMessage[] | undefined;
  /** Undefined if no topic of Kafka Connect is known. */
  readonly connect?: ConnectState | undefined;
  /** The IDs of the rules that cannot run, because the cluster does not report client activity. */
  readonly unavailableRules: readonly string[];
  /** True while injected faults or a broker failure would make a correct application look faulty. */
  readonly isPaused: boolean;
}
