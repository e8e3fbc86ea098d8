/**
 * What a lesson is: steps that a person takes on the live cluster, each with a check of what the cluster did.
 * A step is done when its outcome is there, whoever brought it about and however.
 */

import type { ClusterReading } from '../clusters/live/clusterReading.ts';
import type { CommandId } from '../commands/table.ts';
import type { DashboardViewId } from '../dashboard/dashboardProtocol.ts';
import type { DashboardViewState } from '../dashboard/dashboardViewState.ts';
import type { ConsumerProgress } from '../dashboard/groups/practicePool.ts';
import type { ClusterEvent, NodeStatus } from '../server/control.ts';

/** The lessons' own: they write to no other topic, and read with no other group. */
export const learnTopic = 'learn.order.event.created.v1';
export const learnGroup = 'learn';

/** The cluster at one moment. */
export interface LessonSnapshot {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly reading: ClusterReading;
  readonly nodes: readonly NodeStatus[];
  /** The practice consumers of `learnGroup`, killed ones too. */
  readonly consumers: readonly ConsumerProgress[];
  /** The client ids of the applications that are connected. */
  readonly clients: readonly string[];
  /** What was written to `learnTopic` since the lesson began, where the lesson asks for it. */
  readonly written: readonly WrittenMessage[];
  readonly shown: Readonly<Partial<DashboardViewState>>;
}

export interface WrittenMessage {
  readonly partition: number;
  readonly offset: number;
  /** null = it has none. */
  readonly key: string | null;
}

/** A step from its opening until now. */
export interface StepHistory {
  /** As it was when the lesson began. */
  readonly start: LessonSnapshot;
  readonly before: LessonSnapshot;
  readonly now: LessonSnapshot;
  /** All looks since it was opened, oldest first. */
  readonly snapshots: readonly LessonSnapshot[];
  /** What the cluster has told since then, oldest first. */
  readonly events: readonly ClusterEvent[];
}

export type StepStatus =
  | {
      readonly kind: 'waiting';
      /** What is still missing, for whoever wonders why nothing happens. */
      readonly missing?: string;
      /** Seconds that the cluster waits, and how many of them have passed. */
      readonly meter?: { readonly text: string; readonly elapsedSeconds: number; readonly of: number };
    }
  | {
      readonly kind: 'completed';
      readonly text: string;
      /** A topic that was created for the lesson: it goes when the lessons are removed. */
      readonly createdTopic?: string;
    }
  /** Something else was done. */
  | { readonly kind: 'offTrack'; readonly text: string; readonly undo: LessonAction };

/** What a button does. */
export interface LessonAction {
  readonly label: string;
  run(tools: LessonActions): Promise<unknown> | unknown;
}

export interface LessonStep {
  task(history: StepHistory): string;
  /** What its button does; undefined while there is nothing to do but wait. */
  act(history: StepHistory): LessonAction | undefined;
  check(history: StepHistory): StepStatus;
}

export interface Lesson {
  /** Kept by VS Code for whoever has done it. */
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  /** The topic is there before the first step. */
  readonly usesTopic?: true;
  /** Messages arrive in the topic while the lesson is open. */
  readonly hasTraffic?: true;
  /** Checks need the messages themselves. */
  readonly readsMessages?: true;
  /** It needs three brokers that all run, and takes some down. */
  readonly killsBrokers?: true;
  /** Runs once when the lesson begins, after the topic is there. */
  setUp?(tools: LessonActions): Promise<unknown>;
  readonly steps: readonly LessonStep[];
  readonly why: { readonly question: string; readonly answer: string; readonly act: LessonAction };
}

/** What steps do to the cluster and in the editor. */
export interface LessonActions {
  startCluster(): Promise<unknown>;
  createTopic(): Promise<void>;
  /** One message to the topic for each key. */
  publish(orders: readonly OrderEvent[]): Promise<void>;
  startTraffic(): void;
  /** So many practice consumers; the rate is of each of them. */
  setPracticeConsumers(count: number, messagesPerSecond?: number): Promise<void>;
  killConsumer(name: string): Promise<void>;
  changeNode(type: 'killNode' | 'startNode', nodeId: number): Promise<void>;
  show(target: DashboardTarget): Promise<unknown>;
  runCommand(command: CommandId | 'workbench.action.openSettings', argument?: unknown): Promise<unknown>;
}

export interface OrderEvent {
  readonly key: string;
  readonly event: string;
}

export interface DashboardTarget {
  readonly view: DashboardViewId;
  readonly topic?: string;
  readonly group?: string;
}
