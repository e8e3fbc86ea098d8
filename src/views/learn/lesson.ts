/**
 * The types of lessons. A lesson is a sequence of steps that the user performs on the live cluster. A step is
 * complete when its check finds the expected result, regardless of who caused it or how.
 */

import type { ClusterEvent, NodeStatus } from '../../cluster/server/control.ts';
import type { MessageToSend } from '../../formats/messages/message.ts';
import type { ClusterSnapshot } from '../../services/clusters/live/clusterSnapshot.ts';
import type { DashboardViewId } from '../dashboard/dashboardProtocol.ts';
import type { DashboardViewState } from '../dashboard/dashboardViewState.ts';
import type { ConsumerProgress } from '../dashboard/groups/practicePool.ts';
import type { ResultPart } from './learnProtocol.ts';

/** Lessons write only to this topic and read only with this group. */
export const learnTopic = 'learn.order.event.created.v1';
export const learnGroup = 'learn';

/** The dashboard views that lessons open. */
export const lessonViews = {
  messages: { view: 'messages', topic: learnTopic },
  publish: { view: 'publish', topic: learnTopic },
  groups: { view: 'groups', topic: learnTopic, group: learnGroup },
  cluster: { view: 'cluster' },
  picture: { view: 'cluster', topic: learnTopic, group: learnGroup },
} as const satisfies Record<string, DashboardTarget>;

/** The state of the cluster at one point in time. */
export interface LessonSnapshot {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly reading: ClusterSnapshot;
  readonly nodes: readonly NodeStatus[];
  /** The practice consumers of `learnGroup`, including killed ones. */
  readonly consumers: readonly ConsumerProgress[];
  /** The messages per second of each running practice consumer of `learnGroup`. */
  readonly consumerRates: readonly number[];
  /** The existing topics that the buttons of lessons have created. */
  readonly ownTopics: readonly string[];
  /** The client IDs of the connected applications. */
  readonly clients: readonly string[];
  /**
   * The messages written to `learnTopic` since the lesson started, without the lesson's own traffic. Empty
   * unless the lesson sets `readsMessages`.
   */
  readonly written: readonly WrittenMessage[];
  readonly shown: Readonly<Partial<DashboardViewState>>;
}

export interface WrittenMessage {
  readonly partition: number;
  readonly offset: number;
  /** Null if the message has no key. */
  readonly key: string | null;
  /** The start of the value. Null for a tombstone. */
  readonly value: string | null;
  /** The start of the headers, with one line for each. */
  readonly headers: string;
}

/** The cluster's history from the start of a step (`before`) until `now`. */
export interface StepHistory {
  /** The snapshot from the start of the lesson. */
  readonly start: LessonSnapshot;
  readonly before: LessonSnapshot;
  readonly now: LessonSnapshot;
  /** The snapshots since the step started, oldest first. */
  readonly snapshots: readonly LessonSnapshot[];
  /** The cluster events since the step started, oldest first. */
  readonly events: readonly ClusterEvent[];
}

export type StepStatus =
  | {
      readonly kind: 'waiting';
      /** Explains what is still missing, in case the user wonders why nothing happens. */
      readonly missing?: string;
      /** A progress bar for a timeout that the cluster is waiting for. Times are in seconds. */
      readonly meter?: {
        readonly text: string;
        readonly elapsedSeconds: number;
        readonly totalSeconds: number;
      };
    }
  | {
      readonly kind: 'completed';
      /** It stays on the screen, so it reports what happened or states something that remains true. */
      readonly text: string;
      readonly parts?: readonly ResultPart[];
      readonly linksToChart?: true;
    }
  /** The user did something other than the task. */
  | { readonly kind: 'offTrack'; readonly text: string; readonly undo: LessonAction };

/** The label and action of a button. */
export interface LessonAction {
  readonly label: string;
  run(tools: LessonOperations): Promise<unknown> | unknown;
}

export interface LessonStep {
  task(history: StepHistory): string;
  /**
   * Returns the action of the step's button, or undefined while the step needs no action and the user only
   * has to wait.
   */
  action(history: StepHistory): LessonAction | undefined;
  check(history: StepHistory): StepStatus;
}

export interface Lesson {
  /** Stored in VS Code's global state when the lesson is completed, so it must not change. */
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  /** The dashboard view that shows the lesson's effect. It opens when the lesson starts. */
  readonly view: DashboardTarget;
  /** Creates the lesson topic before the first step. */
  readonly usesTopic?: true;
  /** Publishes messages to the topic from the start of the lesson, or after a consumer has joined. */
  readonly hasTraffic?: true | 'withConsumer';
  /** The messages per second of each practice consumer, if it differs from the default. */
  readonly consumerRate?: number;
  /** Reads the topic's messages, for checks that need them. */
  readonly readsMessages?: true;
  /** Requires three running brokers, and kills some of them. */
  readonly killsBrokers?: true;
  /** Runs once when the lesson starts, after the topic has been created. */
  setUp?(tools: LessonOperations): Promise<unknown>;
  readonly steps: readonly LessonStep[];
  readonly why: { readonly question: string; readonly answer: string; readonly action: LessonAction };
}

/** The operations that lesson steps can perform on the cluster and in the editor. */
export interface LessonOperations {
  startCluster(): Promise<unknown>;
  createTopic(): Promise<void>;
  /** Opens the prompts for a new topic with a suggested name. The new topic belongs to the lessons. */
  promptForTopic(name: string): Promise<void>;
  /** Deletes the topic after a confirmation, if it belongs to the lessons. */
  deleteOwnTopic(name: string): Promise<void>;
  /** Publishes one message to the lesson topic for each order event. */
  publish(orders: readonly OrderEvent[]): Promise<void>;
  startTraffic(): void;
  setPracticeConsumers(count: number): Promise<void>;
  killConsumer(name: string): Promise<void>;
  changeNode(type: 'killNode' | 'startNode', nodeId: number): Promise<void>;
  show(target: DashboardTarget): Promise<unknown>;
  runCommand(
    command: 'eddy.naming.audit' | 'workbench.action.openSettings',
    argument?: unknown,
  ): Promise<unknown>;
}

export interface OrderEvent {
  readonly key: string;
  readonly event: string;
  readonly headers?: MessageToSend['headers'];
}

export interface DashboardTarget {
  readonly view: DashboardViewId;
  readonly topic?: string;
  readonly group?: string;
  readonly preserveFocus?: true;
}
