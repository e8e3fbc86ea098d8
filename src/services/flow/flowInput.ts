/** The facts about the code and the cluster from which `buildFlowGraph` builds the graph. */

import type { Assignment } from '../../analysis/workspace/model/assignment.ts';
import type { WorkspaceDenial } from '../../analysis/workspace/model/denial.ts';
import type { ServiceLocation } from '../../analysis/workspace/model/topicMap.ts';
import type { WorkspaceService } from '../../analysis/workspace/model/workspaceModel.ts';
import type { Completeness } from '../../base/kafka/completeness.ts';
import type { ConnectState } from '../../cluster/diagnosis/connect/connectState.ts';
import type { MemberProcess, ObservedProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import type { TopicReaderState } from '../../cluster/diagnosis/history/standaloneReader.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import type { Explanation, Subject } from '../../cluster/diagnosis/rule.ts';
import type { FlowDeadLetter, FlowReading, TopicNode } from './flowGraph.ts';
import type { InferredId } from './listInferences.ts';
import type { Observation } from './memory/observation.ts';

/** A scanned folder whose path contains a symbolic link. The operating system reports its real path. */
export interface LinkedRoot {
  readonly root: string;
  readonly realPath: string;
}

export interface FlowInput {
  /** The uses of topics in the workspace, including those with an unknown name or direction. */
  readonly locations: readonly ServiceLocation[];
  readonly serviceIds: readonly ServiceIds[];
  readonly services?: readonly Pick<WorkspaceService, 'name' | 'root' | 'folder' | 'mainClasses'>[];
  readonly linkedRoots?: readonly LinkedRoot[];
  readonly assignments: readonly Assignment[];
  readonly denials?: readonly WorkspaceDenial[];
  /** Each pair of mismatched topics in both orders, except for the pairs that the team accepts. */
  readonly mismatches: readonly (readonly [string, string])[];
  readonly latestDeadLetters?: readonly Pick<FlowDeadLetter, 'topic' | 'owners' | 'groups' | 'isPartial'>[];
  /** The remembered traffic. The graph ignores that of other projects. */
  readonly observations?: readonly Observation[] | undefined;
  /** Undefined if no cluster is running. */
  readonly cluster: FlowCluster | undefined;
}

/** The IDs that the code and configuration of one service declare. */
export interface ServiceIds {
  readonly service: string;
  /** Group IDs, and the application IDs of Kafka Streams. */
  readonly groupIds: readonly string[];
  /** Client IDs, and application names from which frameworks derive them. */
  readonly clientIds: readonly string[];
  /** Transactional IDs and their prefixes. */
  readonly transactionalIds: readonly string[];
  readonly inferences: readonly InferredId[];
}

export interface FlowCluster {
  /** All topics. The graph omits the internal ones. */
  readonly topics: readonly FlowTopic[];
  /** Returns true if `topics` omits the name for lack of permission, and undefined until that is known. */
  isDenied?(topic: string): boolean | undefined;
  readonly groups: readonly FlowGroup[];
  /** Omitted if the source has all groups. */
  readonly groupCompleteness?: Completeness;
  /** Undefined if the cluster does not report publishers. */
  readonly publishers: readonly FlowPublisher[] | undefined;
  /** The consumers without a group. Only an Eddy cluster reports them. */
  readonly readers?: readonly TopicReaderState[] | undefined;
  /** In the order of the report, worst first. */
  readonly findings: readonly FlowFinding[];
  readonly connect?: ConnectState | undefined;
}

/** The part of a displayed finding that the graph needs. */
export interface FlowFinding extends Pick<Explanation, 'label' | 'message'> {
  /** The rule's ID and the problem's key, joined by a space. */
  readonly id?: string;
  readonly subject: Pick<Subject, 'groupId' | 'topic' | 'clientId'>;
}

export interface FlowTopic extends Pick<TopicNode, 'outage' | 'facts'> {
  readonly name: string;
  readonly messageCount: number | undefined;
  /** Messages per second. */
  readonly rate: number | undefined;
}

/** The part of a `GroupDetail` that the graph needs. */
export interface FlowGroup extends Pick<FlowReading, 'unreadReason' | 'staleAt'> {
  readonly groupId: string;
  readonly protocolType?: string | undefined;
  readonly processes?: readonly MemberProcess[] | undefined;
  readonly members: readonly {
    readonly memberId?: string;
    readonly clientId: string;
    readonly assignment: readonly { readonly topic: string }[];
    readonly subscribedTopics?: readonly string[] | undefined;
  }[];
  /** Undefined if it could not be measured. */
  readonly progress?: GroupProgress | undefined;
}

/** One client ID and one topic to which it has published. Several services may share a default client ID. */
export interface FlowPublisher {
  readonly clientId: string;
  /** Undefined for a connected client that has not published. It shows that its service is running. */
  readonly topic: string | undefined;
  /** Messages per second. */
  readonly rate: number;
  /** True while a connection that has published to this topic is open. */
  readonly isConnected: boolean;
  readonly process?: ObservedProcess | undefined;
  readonly transactionalId?: string | undefined;
}
