/**
 * The services and topics of an application, joined from its code and the cluster's traffic, as JSON data.
 */

import type { InferenceReason } from '../../analysis/workspace/model/fact.ts';
import type { LatestDeadLetter } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import type { TopicReaderState } from '../../cluster/diagnosis/history/standaloneReader.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';

/** The reason why a group or client is shown as part of a service. */
export type ServiceMatch =
  /** The user has assigned it in `.eddy/services.json`. */
  | 'assigned'
  /** Its process runs the service's program. */
  | 'process'
  /** Its process is unknown, and an earlier one ran the service's program. */
  | 'remembered'
  /** The ID is the service's, but the model has only inferred it. */
  | InferenceReason
  /** The service's code or configuration declares the ID. */
  | 'declaredId'
  /** The ID resembles the service's name. This is an inference, and views label it as one. */
  | 'similarName'
  /** The service is the only one in the code that uses these topics in this way. This is an inference too. */
  | 'sameTopics';

/** A group or client of a service. */
export interface MatchedId {
  readonly id: string;
  readonly match: ServiceMatch | undefined;
  /** The time at which a process last showed the owner. Set only for a remembered match. */
  readonly lastSeenAt?: number | undefined;
}

export interface ServiceNode {
  readonly type: 'service';
  readonly id: string;
  readonly name: string;
  /** `group` and `client` belong to no service of the workspace, and are shown under their own ID. */
  readonly origin: 'code' | 'connector' | 'group' | 'client';
  /** The worst state of a connector and its tasks. Undefined if its status is unknown. */
  readonly connectorState?:
    | 'FAILED'
    | 'STOPPED'
    | 'PAUSED'
    | 'RESTARTING'
    | 'UNASSIGNED'
    | 'RUNNING'
    | 'noWorker'
    | undefined;
  /** The finding of a failed connector. */
  readonly problem?: FlowProblem | undefined;
  /** `unknown` if the cluster cannot show it, as for a service that only publishes to another Kafka. */
  readonly state: 'running' | 'notRunning' | 'unknown';
  /** Set if no client is active, and the processes are known. `silent` means that one of them still runs. */
  readonly processState?: 'exited' | 'silent' | undefined;
  /** The service of the workspace, if this node is one of its several programs. */
  readonly parent?: string | undefined;
  readonly consumerCount: number;
  /** Messages per second. Undefined if the cluster does not report publishers. */
  readonly publishRate: number | undefined;
  readonly groups: readonly MatchedId[];
  readonly clients: readonly MatchedId[];
  /** The changelog and repartition topics of a Streams application. */
  readonly foldedTopics: readonly FoldedTopic[];
  readonly needsAttention: boolean;
  /** The dead letters of the service's groups, the largest count first. Absent if none is known. */
  readonly deadLetters?: readonly GroupDeadLetters[];
  /** The uses of a pattern, or of a name that is only known at run time. Their arrows may be missing. */
  readonly unresolvedUses?: readonly UnresolvedUse[];
  /** The topics of the service's inferred edges. */
  readonly inferredTopics?: readonly string[];
  /** True for Eddy's own publisher, and for a group in which only Eddy reads. */
  readonly isEddy?: boolean;
}

export interface GroupDeadLetters {
  /** The dead-letter topic. */
  readonly topic: string;
  readonly group: string;
  readonly count: number;
  /** True if the topic also has messages of an unknown group, so that `count` is a lower bound. */
  readonly isPartial: boolean;
  /** The number of all messages in the topic, as its own node shows it. */
  readonly messageCount: number | undefined;
}

export interface UnresolvedUse {
  readonly direction: 'publishes' | 'reads';
  /** The path relative to the scanned folder. */
  readonly path: string;
  /** The zero-based line. */
  readonly line: number;
  /** True for library code that the service may not run. */
  readonly isInferred?: boolean;
}

export interface TopicNode {
  readonly type: 'topic';
  readonly id: string;
  readonly name: string;
  /**
   * `missing`: the cluster does not have the topic. `denied`: the user lacks the Describe
   * permission, so the topic may exist. `unknown`: no cluster is running, or the permission is not known yet.
   */
  readonly state: 'exists' | 'missing' | 'unknown' | 'denied';
  /** True if only earlier traffic shows the topic. */
  readonly isOnlyRemembered?: boolean;
  readonly messageCount: number | undefined;
  /** Messages per second. */
  readonly rate: number | undefined;
  readonly facts?: TopicFacts | undefined;
  /** The retry and dead-letter topics of this topic. */
  readonly foldedTopics: readonly FoldedTopic[];
  readonly needsAttention: boolean;
  /** True for a dead-letter topic that is not folded: for example, another service reads it. */
  readonly isDeadLetter?: boolean;
  /** Set if some of the topic's partitions are offline. */
  readonly outage?: 'noLeader' | 'leaderUnreachable' | undefined;
  /** A similar topic. One of the two has only publishers, and the other has only listeners. */
  readonly mismatchedWith?: string | undefined;
  /** The worst of the graph's `otherProblems` that concern this topic. */
  readonly problem?: FlowProblem | undefined;
}

/** The properties of a topic that exists. Its size and retention are read only while they are on screen. */
export interface TopicFacts {
  readonly partitionCount: number;
  /** True if the message count is estimated from offsets. */
  readonly isApproximate?: boolean;
  readonly sizeBytes?: number | 'denied' | undefined;
  /** A limit of -1 means unlimited. */
  readonly retention?:
    | { readonly ms: number; readonly bytes: number; readonly cleanupPolicy: string }
    | 'denied'
    | undefined;
  /** The time of the message count, if it is no longer fresh. */
  readonly staleAt?: number | undefined;
}

/** A finding of the diagnosis. Its texts are localized. */
export interface FlowProblem {
  /** The group, or else the topic, or else the client ID. Empty if the finding has none of them. */
  readonly name: string;
  /** A few words, as in the tree. */
  readonly label: string;
  readonly message: string;
  /** The index in the report, whose order all views use. */
  readonly rank: number;
}

export interface FoldedTopic {
  readonly name: string;
  readonly kind: 'retry' | 'deadLetter' | 'streams' | 'connect';
  readonly messageCount: number | undefined;
  readonly facts?: TopicFacts | undefined;
}

export type FlowNode = ServiceNode | TopicNode;

/** The progress of one group in one topic, including the topics that are folded into it. */
export interface FlowReading extends Omit<GroupProgress, 'partitions'> {
  /** The name of the topic. Undefined for a group without a topic. */
  readonly topic: string | undefined;
  /** The ID of the service node. */
  readonly service: string;
  readonly needsAttention: boolean;
  /** The worst finding. A group can have one even if it has caught up. */
  readonly problem?: FlowProblem;
  /** The message that `fact` describes, or else the oldest waiting one. */
  readonly message:
    | { readonly topic: string; readonly partition: number; readonly offset: number }
    | undefined;
  /** The retry and dead-letter groups whose progress is included, such as Spring's `billing-retry-0`. */
  readonly foldedGroups?: readonly string[];
  /** True if the progress could not be measured. `status` then shows only whether the group has members. */
  readonly isUnmeasured?: boolean;
  /** The reason why the progress is unmeasured, unless it is an outage. */
  readonly unreadReason?: 'pending' | 'denied' | undefined;
  /** The time of the progress, if it is no longer fresh. */
  readonly staleAt?: number | undefined;
}

export interface FlowEdge {
  readonly id: string;
  /** The ID of the service node. */
  readonly service: string;
  /** The ID of the topic node. */
  readonly topic: string;
  /** `unknown`: the code or a connector's status names the topic, but does not show the direction. */
  readonly direction: 'publishes' | 'reads' | 'unknown';
  /** True if the traffic shows this edge. False if only the code or earlier traffic does. */
  readonly isSeen: boolean;
  /** The time at which the traffic last showed this edge. Set only if it no longer does. */
  readonly lastSeenAt?: number;
  /** True if only library code shows this edge, and it is unknown whether the service runs that code. */
  readonly isInferred?: boolean;
  /** True if the service runs, but has not subscribed to the topic of this listener. */
  readonly isUnsubscribed?: boolean;
  /** The groups of a `reads` edge, worst first. */
  readonly readings: readonly FlowReading[];
  /** The consumers of a `reads` edge that have no group. Absent if there is none. */
  readonly readers?: readonly TopicReaderState[];
}

export interface FlowDeadLetter extends LatestDeadLetter {
  readonly groups?: readonly Pick<GroupDeadLetters, 'group' | 'count'>[];
  /** True if `groups` does not cover all messages of the topic. */
  readonly isPartial?: boolean;
  /** True if older messages were not checked, so a group without a count can have failed too. */
  readonly hasUnchecked?: boolean;
  /** The time of the read, if the topic has changed since then. */
  readonly staleAt?: number;
}

export interface FlowGraph {
  /** Sorted by ID, so that an unchanged graph has an unchanged layout. */
  readonly nodes: readonly FlowNode[];
  readonly edges: readonly FlowEdge[];
  /** All readings, worst first. Every consuming group has one, or is in the `foldedGroups` of one. */
  readonly readings: readonly FlowReading[];
  /** The findings that no reading shows, such as those of publishers, worst first. */
  readonly otherProblems: readonly FlowProblem[];
  /** Newest first. A topic that has not been read is omitted. */
  readonly latestDeadLetters?: readonly FlowDeadLetter[];
  /** The internal topics of Connect and Debezium that have no node. They belong to no single connector. */
  readonly workerTopics?: readonly FoldedTopic[];
  /** Only an Eddy cluster reports who publishes. */
  readonly publishersFrom: 'traffic' | 'code';
}
