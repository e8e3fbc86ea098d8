/** The messages that the host sends to the Publish view. The view's requests are in `publishRequests.ts`. */

import type { IsrShortage } from '../../../client/admin/minInsyncReplicas.ts';
import type { Acks } from '../../../client/model.ts';
import type { ProducerField } from '../../../formats/kafkaFile/producerFields.ts';
import type { CompletionSuggestion } from '../../../formats/kafkaFile/service/suggestion.ts';
import type { KeyField } from '../../../formats/messages/shape/topicShape.ts';
import type { SchemaProblem } from '../../../formats/schema/schema.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import type { Draft, PlacedId, SchemaField } from './publishRequests.ts';
import type { IdChange } from './replaceIds.ts';

export type { ProducerField } from '../../../formats/kafkaFile/producerFields.ts';

/** A message from the host to the Publish view. */
export type PublishUpdate =
  | { readonly type: 'draftInfo'; readonly info: DraftInfo }
  | {
      readonly type: 'schemaStatus';
      readonly about: Omit<SchemaField, 'text'>;
      readonly status: SchemaStatus;
    }
  | {
      readonly type: 'schemaPicked';
      readonly side: RecordSide;
      readonly format: string;
      readonly schema: string;
    }
  | {
      readonly type: 'valueCompletions';
      readonly id: number;
      readonly suggestions: readonly CompletionSuggestion[];
    }
  | { readonly type: 'schemaExample'; readonly side: RecordSide; readonly text: string }
  | { readonly type: 'suggestion'; readonly topic: string; readonly suggestion: DraftSuggestion }
  | { readonly type: 'keepConfirmation'; readonly text: string }
  | { readonly type: 'testMessageSaved'; readonly name: string; readonly draft: Draft }
  | {
      readonly type: 'testMessageRenamed';
      readonly topic: string;
      readonly previousName: string;
      readonly name: string;
    }
  | ({
      readonly type: 'draftWarnings';
      readonly id: number;
      readonly warnings: readonly DraftWarning[];
    } & Partial<IdCheck>)
  /** The IDs of the form's next message, after a send or a `renewIds` request. */
  | { readonly type: 'nextIds'; readonly topic: string; readonly changes: readonly IdChange[] }
  /** Restores the form's large value after the webview has loaded again. */
  | { readonly type: 'largeValue'; readonly value: string }
  /** The validation problems that prevented publishing. */
  | { readonly type: 'draftProblems'; readonly id: string; readonly problems: readonly DraftProblem[] }
  /** `schedule` is null if none is running. */
  | { readonly type: 'schedule'; readonly schedule: ScheduleStatus | null }
  | { readonly type: 'progress'; readonly id: string; readonly sent: number; readonly total: number }
  /** The publish history, newest first. `finished` is the ID of the publish that has just ended. */
  | { readonly type: 'sends'; readonly sends: readonly PublishResult[]; readonly finished: string | null };

export interface IdCheck {
  /** The replacements for suggested IDs that have already been published. */
  readonly idChanges: readonly IdChange[];
  /** All IDs of the draft. A message that was copied from a topic has no suggested ones. */
  readonly foundIds: readonly PlacedId[];
  /** True if the application has published messages of the draft's type. */
  readonly hasRecentIds: boolean;
  /** True if the copies take their keys and unedited fields from recent messages. */
  readonly spreadsKeys: boolean;
}

/**
 * The status of a field's schema. If the field's format uses no schema, the status describes the topic's
 * schema instead.
 */
export interface SchemaStatus {
  /** For example, format `avro`, label `orders-value, version 3`, and detail `shop.Order · ID 7`. */
  readonly resolved: { readonly format: string; readonly label: string; readonly detail: string } | null;
  readonly failure: { readonly message: string; readonly canRegister: boolean } | null;
  /** The format that a field without one gets from its topic. Undefined if it is sent as typed. */
  readonly topicFormat?: string;
  /** Set if `failure` prevents publishing until the user selects a format. */
  readonly conflict?: { readonly offersText: boolean; readonly offersSchema: boolean };
  readonly problems: readonly SchemaProblem[];
  /** The encoded size. null if the text was not validated or does not match the schema. */
  readonly bytes: number | null;
}

/** The fields of the form that a suggestion can fill in. */
export type MessageFields = Pick<Draft, RecordSide | `${RecordSide}${'Format' | 'Schema'}` | 'headers'>;

export interface DraftSuggestion {
  /** The localized description of where the suggestion came from. */
  readonly source: string;
  /** True if the request `openSuggestionSource` shows the source. */
  readonly canOpen: boolean;
  /** The localized reasons why a consumer may still reject the message. */
  readonly notes: readonly string[];
  /** The localized notes on a copy of a recent message. They do not apply to other content of the form. */
  readonly copyNotes?: readonly string[];
  /** Omitted fields get the form's initial content. */
  readonly fields: Partial<MessageFields>;
  /** The IDs in `fields` that can vary between copies. A message that the user saved has none. */
  readonly ids?: readonly PlacedId[];
  readonly keyField?: KeyField | undefined;
  /** The topic's message types, with localized labels. */
  readonly types?: readonly { readonly name: string; readonly label: string }[];
  /** The name of the type that `fields` has. */
  readonly typeName?: string | undefined;
  /** True if the type is a named block in `test-messages.kafka`, which the form can change. */
  readonly isTestMessage?: boolean;
}

/**
 * A difference between the form's message and the topic's recent messages or types. It never blocks
 * publishing.
 */
export interface DraftWarning {
  readonly field: RecordSide | 'headers';
  /** The localized message. */
  readonly message: string;
  readonly fix: { readonly label: string; readonly change: Partial<Draft> } | null;
}

/** A problem that prevents the form from being published. */
export interface DraftProblem {
  /**
   * The form field with the problem. null if the problem is not tied to a field, for example if a schema
   * cannot be loaded or a record cannot be built.
   */
  readonly field: ProducerField | null;
  /** The localized message. */
  readonly message: string;
}

/** The status of a schedule, which publishes the form repeatedly at an interval. */
export interface ScheduleStatus {
  /** The ID of the history entry that accumulates the results. */
  readonly id: string;
  readonly topic: string;
  readonly intervalMs: number;
  /** The number of records sent so far. */
  readonly sent: number;
  /** True if the schedule ends after the send in progress. */
  readonly isStopping: boolean;
}

/** Information about the form's topic and key, before anything is sent. */
export interface DraftInfo {
  readonly topic: string;
  readonly key: string;
  readonly keyFormat: string;
  readonly exists: boolean;
  /** The topic's partition count. If the topic does not exist, the count that it would be created with. */
  readonly partitions: number;
  readonly replicas: number;
  /** The partition that the key maps to. null if there is no key or topic, or if the key varies. */
  readonly keyPartition: number | null;
  /** True if the key is a template, and each copy can go to a different partition. */
  readonly keyVaries: boolean;
  readonly nameProblem: TopicNameProblem | null;
  /** The localized reason why this topic may not be created. null if it may be created or already exists. */
  readonly creationError: string | null;
  /** The state of the Describe permission, if the topic may exist although `exists` is false. */
  readonly access?: 'denied' | 'unchecked';
}

/** The linter's result for a topic name. */
export interface TopicNameProblem {
  /** True if Kafka itself rejects the name, so that nothing can be created or sent. */
  readonly blocking: boolean;
  /** Localized messages of one sentence each. */
  readonly messages: readonly string[];
  /** A better name, if there is one. */
  readonly suggestion: string | null;
  /** A name in use that may be the same topic. */
  readonly existingName?: string;
  /**
   * The position of a placeholder in the suggestion, such as `<service>`, which the user must replace. null
   * if the suggestion has no placeholder.
   */
  readonly placeholder: { readonly start: number; readonly end: number } | null;
  readonly segments: readonly {
    readonly segment: string;
    readonly text: string;
    readonly state: 'kept' | 'added' | 'wrong';
  }[];
}

/** The result of one click on Publish. */
export interface PublishResult {
  readonly id: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly topic: string;
  /** The truncated key of the first message, or an empty string if there is none. */
  readonly key: string;
  readonly tombstone: boolean;
  readonly copies: number;
  /** Set if the messages came from a file. Only acknowledged tombstones are counted. */
  readonly file?: { readonly name: string; readonly tombstoneCount?: number };
  /** True if the messages are dead letters that were sent back to their original topic. */
  readonly isSentBack?: boolean;
  /** Shared by the results of one user action that can send to several topics. */
  readonly actionId?: string;
  /** The first and last offset written to each partition. */
  readonly partitions: readonly {
    readonly partition: number;
    readonly first: number;
    readonly last: number;
    readonly count: number;
  }[];
  readonly durationMs: number;
  readonly acks: Acks;
  /**
   * The replica counts of the partition with the smallest ISR at the time of the send. null if nothing was
   * sent.
   */
  readonly replicas: { readonly inSync: number; readonly all: number } | null;
  /** The number of retries and the distinct errors that caused them. */
  readonly retries: { readonly count: number; readonly reasons: readonly string[] };
  readonly error: PublishError | null;
  /** The localized differences from the topic's recent messages at the time of the send. */
  readonly warnings?: readonly string[];
  /** The draft for "Edit and resend". null if the form did not send it, or if it was too large. */
  readonly draft: Draft | null;
}

export interface PublishError {
  /** Kafka's error name. */
  readonly name: string;
  readonly message: string;
  readonly retriable: boolean;
  /** The number of unacknowledged messages that may be in the topic. */
  readonly possiblyStored?: number;
  /** The partitions that did not acknowledge their messages. */
  readonly failedPartitions?: readonly number[];
  /**
   * The ISR size and `min.insync.replicas`, if an acks=all send was rejected for too few in-sync replicas.
   */
  readonly isrShortage?: IsrShortage | undefined;
}
