/** The messages that the host sends to the Publish view. The view's requests are in `publishRequests.ts`. */
import type { Acks } from '../../client/model.ts';
import type { ProducerField } from '../../kafkaFile/producerFields.ts';
import type { SchemaProblem } from '../../schema/schema.ts';
import type { Side } from '../../schema/wire.ts';
import type { Draft, SchemaField } from './publishRequests.ts';

export type { ProducerField } from '../../kafkaFile/producerFields.ts';

/** To the webview. */
export type PublishUpdate =
  | { readonly type: 'facts'; readonly facts: DraftInfo }
  | { readonly type: 'schemaFacts'; readonly about: Omit<SchemaField, 'text'>; readonly facts: SchemaStatus }
  | { readonly type: 'schemaPicked'; readonly side: Side; readonly format: string; readonly schema: string }
  | { readonly type: 'schemaExample'; readonly side: Side; readonly text: string }
  /** For a new page: the long value that an earlier one had in the form. */
  | { readonly type: 'largeValue'; readonly value: string }
  /** Nothing was sent, for these reasons. */
  | { readonly type: 'draftProblems'; readonly id: string; readonly problems: readonly DraftProblem[] }
  /** null = none runs. */
  | { readonly type: 'schedule'; readonly schedule: ScheduleStatus | null }
  | { readonly type: 'progress'; readonly id: string; readonly sent: number; readonly total: number }
  /** The newest first. `finished` is the id of the publish that has just ended. */
  | { readonly type: 'sends'; readonly sends: readonly PublishResult[]; readonly finished: string | null };

/** Of the schema that a field names; for a format without one, of the topic's. */
export interface SchemaStatus {
  /** `avro`, `orders-value, version 3`, `shop.Order · ID 7`. */
  readonly resolved: { readonly format: string; readonly label: string; readonly detail: string } | null;
  readonly failure: { readonly message: string; readonly canRegister: boolean } | null;
  readonly problems: readonly SchemaProblem[];
  /** Once encoded; null when the text was not checked, or does not match. */
  readonly bytes: number | null;
}

/** Why the form cannot be sent. */
export interface DraftProblem {
  /** null = it shows only when the record is made. */
  readonly field: ProducerField | null;
  /** Translated. */
  readonly message: string;
}

/** Publishing that repeats itself. */
export interface ScheduleStatus {
  /** Of the send that it adds up to. */
  readonly id: string;
  readonly topic: string;
  /** Milliseconds. */
  readonly intervalMs: number;
  /** Records so far. */
  readonly sent: number;
  /** It ends with the send that is under way. */
  readonly isStopping: boolean;
}

/** What is known about the topic and the key in the form, before anything is sent. */
export interface DraftInfo {
  readonly topic: string;
  readonly key: string;
  readonly keyFormat: string;
  readonly exists: boolean;
  /** Partitions of the topic; of the topic that would be created when it does not exist. */
  readonly partitions: number;
  readonly replicas: number;
  /** Where the key lands; null without a key or a topic, or when it is not the same each time. */
  readonly keyPartition: number | null;
  /** The key is a template: each copy has its own. */
  readonly keyVaries: boolean;
  readonly nameProblem: TopicNameProblem | null;
  /** Why a topic of this name may not be created, translated; null when it may, or is there already. */
  readonly creationError: string | null;
}

/** The linter's word on a topic name. */
export interface TopicNameProblem {
  /** Kafka itself refuses the name: nothing can be created or sent. */
  readonly blocking: boolean;
  /** Translated; one sentence each. */
  readonly messages: readonly string[];
  /** A better name. */
  readonly suggestion: string | null;
  /**
   * The part of it that only a person knows, such as `<service>`: to be typed over. null when it can be used
   * as it is.
   */
  readonly placeholder: { readonly start: number; readonly end: number } | null;
  readonly segments: readonly {
    readonly segment: string;
    readonly text: string;
    readonly state: 'kept' | 'added' | 'wrong';
  }[];
}

/** One press of Publish and what became of it. */
export interface PublishResult {
  readonly id: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly topic: string;
  /** The key, shortened; empty without a key. */
  readonly key: string;
  readonly tombstone: boolean;
  readonly copies: number;
  /** Where the records went: first and last offset per partition. */
  readonly partitions: readonly {
    readonly partition: number;
    readonly first: number;
    readonly last: number;
    readonly count: number;
  }[];
  readonly durationMs: number;
  readonly acks: Acks;
  /** Of the partition that had fewest in sync when it was sent to; null when nothing was sent. */
  readonly replicas: { readonly inSync: number; readonly all: number } | null;
  /** What failed on the way and was sent again; each reason once. */
  readonly retries: { readonly count: number; readonly reasons: readonly string[] };
  readonly error: PublishError | null;
  /** For the pencil; null when the record was too large to be kept. */
  readonly draft: Draft | null;
}

export interface PublishError {
  /** As Kafka calls it. */
  readonly name: string;
  readonly message: string;
  readonly retriable: boolean;
  /**
   * Why acks=all was refused, where that was it: how many replicas were in sync, and how many
   * `min.insync.replicas` wants.
   */
  readonly isrShortage?: { readonly inSync: number; readonly needed: number } | undefined;
}
