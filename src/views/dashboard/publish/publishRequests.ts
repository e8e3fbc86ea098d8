/** The requests that the Publish view sends to the host. */
import * as z from 'zod/mini';
import { type Infer, integer, request, requestUnion, resourceName, side, text } from '../requestSchema.ts';

/** The limits of the form. The broker has lower size limits, and reports them with its own errors. */
export const draftLimits = {
  keyLength: 64 * 1024,
  valueLength: 64 * 1024 * 1024,
  headers: 1_000,
  headerLength: 1024 * 1024,
  copies: 10_000,
  suggestedIds: 100,
  idLength: 1024,
  sourceLength: 32 * 1024,
  stopAfter: 1_000_000,
  partition: 100_000,
} as const;

const key = text(draftLimits.keyLength);
const value = text(draftLimits.valueLength);
const valuePosition = integer(0, draftLimits.valueLength);
/** The name of a format or a schema. The limit is high, because the name may contain a file path. */
const format = text(4096);
const option = text(100);
const typeName = text(4096);
const sendId = text(64);

const header = z.object({ key, value: text(draftLimits.headerLength), format: z.optional(option) });

const sourceText = z.nullable(text(draftLimits.sourceLength));

/** One place of an ID. `Place` documents the first fields. */
export type PlacedId = Infer<typeof placedId>;
const placedId = z.object({
  field: z.enum(['key', 'value', 'headers']),
  name: text(draftLimits.idLength),
  id: text(draftLimits.idLength),
  /** The places of one ID have the same group and mode. */
  group: integer(0),
  /** `existing` is a reference from a recent message, and `same` is one value for every message. */
  mode: z.enum(['new', 'existing', 'same']),
  /** True if "Edit and resend" has suspended the mode, until the user selects New IDs. */
  isResent: z.optional(z.boolean()),
  /** True if the ID is a reference only for lack of messages, and the user has not chosen a mode. */
  isUndecided: z.optional(z.boolean()),
  /** True if the topic may contain this value, although the form's counters do not. */
  isUsed: z.optional(z.boolean()),
  /** The recent message from which a key was copied. A difference from it is an edit. */
  source: z.optional(
    z.object({
      key: sourceText,
      value: sourceText,
      headers: z.array(z.object({ key, value: sourceText })).check(z.maxLength(draftLimits.headers)),
    }),
  ),
});

/**
 * The content of the form, before templates are expanded and values are encoded. `ProducerText` documents the
 * shared fields.
 */
export type Draft = Infer<typeof draft>;
const draft = z
  .object({
    topic: resourceName,
    key,
    value,
    tombstone: z.boolean(),
    headers: z.array(header).check(z.maxLength(draftLimits.headers)),
    partition: z.nullable(integer(0, draftLimits.partition)),
    /** The message of a compacted topic from which the draft was made. */
    original: z.optional(
      z.object({ topic: resourceName, key, keyFormat: format, partition: integer(0, draftLimits.partition) }),
    ),
    /** The dead letter from which the draft was made, and the topic to which it returns. */
    deadLetter: z.optional(
      z.object({
        /** Identifies the cluster and the topic, because a recreated topic has other messages. */
        sourceId: format,
        topic: resourceName,
        partition: integer(0, draftLimits.partition),
        offset: integer(0),
        timestamp: z.number(),
        target: resourceName,
      }),
    ),
    /** The number of records that one click on Publish sends. Templates are expanded for each of them. */
    copies: integer(1, draftLimits.copies),
    /** The IDs that a suggestion filled in. Only these get new values, while they are unchanged. */
    suggestedIds: z.optional(z.array(placedId).check(z.maxLength(draftLimits.suggestedIds))),
    keyFormat: format,
    valueFormat: format,
    timestamp: option,
    acks: option,
    every: option,
    /** The number of sends after which a schedule ends. If null, it runs until it is stopped. */
    stopAfter: z.nullable(integer(1, draftLimits.stopAfter)),
    keySchema: z.optional(format),
    valueSchema: z.optional(format),
  })
  .check(
    // An empty schema field means that there is no schema.
    z.overwrite(({ keySchema, valueSchema, ...rest }) => ({
      ...rest,
      ...(keySchema && { keySchema }),
      ...(valueSchema && { valueSchema }),
    })),
  );

/** The key or the value of the form, with its format and schema. */
export type SchemaField = Infer<typeof field>;
const field = z.object({
  side,
  topic: resourceName,
  format,
  schema: format,
  /**
   * null if the text is not validated: the format uses no schema, the key or value is null, or the text is
   * too long to validate while the user types.
   */
  text: z.nullable(value),
});

export type SchemaAction = Infer<typeof schemaAction>;
const schemaAction = z.enum(['pick', 'open', 'example', 'random', 'register', 'retry']);

/** The place of a listener in the workspace. */
export type ListenerLocation = Infer<typeof listenerLocation>;
export const listenerLocation = z.object({ path: text(4096), line: integer(0) });

export type SendRequest = Extract<PublishRequest, { readonly type: 'publish' | 'schedule' }>;
const send = {
  id: sendId.check(z.minLength(1)),
  draft: draft.check(z.refine(({ topic }) => topic !== '')),
  /** Set while the key follows this field of the value. */
  keyField: z.optional(z.object({ path: key, isQuoted: z.boolean() })),
};

export type PublishRequest = Infer<typeof publishRequest>;
export const publishRequest = requestUnion(() => [
  // The host responds with `draftInfo`.
  request('inspect', { topic: resourceName, key, keyFormat: format }),
  // The host responds with `schemaStatus`.
  request('checkSchema', { field }),
  request('schemaAction', { action: schemaAction, field }),
  // The host responds with `valueCompletions`.
  request('completeValue', { id: integer(0, Number.MAX_SAFE_INTEGER), field, offset: valuePosition }),
  // The host responds with `suggestion`.
  request('suggest', {
    topic: resourceName,
    listener: z.optional(listenerLocation),
    typeName: z.optional(typeName),
    /** If true, a copy of a recent message stays a copy of the same message. */
    retainsSource: z.optional(z.boolean()),
  }),
  request('openSuggestionSource', {}),
  // The host responds with `draftWarnings`.
  request('checkDraft', { id: integer(0, Number.MAX_SAFE_INTEGER), draft }),
  // The host responds with `nextIds`. `chosenGroup` is the ID whose mode the user has selected.
  request('renewIds', { draft, chosenGroup: z.optional(integer(0)) }),
  // With `setsUp`, the host first starts the local cluster and creates the topic, if necessary.
  request('publish', { ...send, setsUp: z.optional(z.boolean()) }),
  // Sends one part of a value that is too long for the webview's saved state. `length` is the length of the
  // whole value. An empty value deletes the stored value.
  request('storeLargeValue', { part: value, from: valuePosition, length: valuePosition }),
  // Stops waiting for the send with this ID. The host reports its result in a `sends` update.
  request('cancelPublish', { id: sendId }),
  // Publishes now, and then at the draft's interval. Only one schedule runs at a time.
  request('schedule', send),
  request('stopSchedule', {}),
  // Fills the form from the clipboard, using the first PRODUCER block of `.kafka` text.
  request('pasteKafka', {}),
  // Opens or downloads the form as a separate .kafka file.
  request('saveKafka', { draft }),
  // Saves the form as a new test message.
  request('keepDraft', { draft }),
  request('updateTestMessage', { typeName, draft }),
  request('renameTestMessage', { typeName, topic: resourceName }),
  request('removeTestMessage', { typeName, topic: resourceName }),
  // Prompts for a file of messages and sends them. If the topic is empty, prompts for it too.
  request('publishFile', { topic: resourceName }),
  request('clearSends', {}),
  request('createTopic', { topic: resourceName }),
  request('explainNaming', {}),
]);
