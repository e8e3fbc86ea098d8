/**
 * The message that a listener or a publisher declares in its code, as JSON data that is the same for all
 * languages.
 */

import type { ProducerText } from '../../kafkaFile/producerText.ts';
import type { SchemaOrigin } from '../../schema/origin.ts';

export interface CodeLocation {
  /** The path relative to the workspace folder, with forward slashes. */
  readonly path: string;
  /** The zero-based line. */
  readonly line: number;
}

/** The part of JSON Schema that describes the types of programs. */
export interface PayloadSchema {
  readonly type?: string;
  /** The name of an object's class. */
  readonly title?: string | undefined;
  readonly properties?: Readonly<Record<string, PayloadSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: boolean | PayloadSchema;
  readonly items?: PayloadSchema;
  /** The type of the JSON that a string contains. */
  readonly contentSchema?: PayloadSchema;
  readonly anyOf?: readonly PayloadSchema[];
  readonly enum?: readonly (string | number | boolean)[];
  readonly format?: string;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: number;
  readonly exclusiveMaximum?: number;
  readonly multipleOf?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  /** True if the type is outside the workspace, beyond a limit, or contained in itself. */
  readonly 'x-unknown'?: boolean;
  /** Further names of the field. */
  readonly 'x-aliases'?: readonly string[];
  /** The type of a map's keys. */
  readonly 'x-key'?: PayloadSchema;
  /** A pattern of Java's `DateTimeFormatter`. */
  readonly 'x-time-pattern'?: string;
  /** `past` or `future`. */
  readonly 'x-time'?: string;
}

/** The key or a header. */
export interface DeclaredPart {
  /** True if the listener fails without it. */
  readonly isRequired: boolean;
  readonly schema: PayloadSchema;
  /** The name of a format in a .kafka file, such as `long`, if the bytes are not text or JSON. */
  readonly format?: string | undefined;
}

export interface DeclaredHeader extends DeclaredPart {
  readonly name: string;
}

/** The type header of Spring's JSON serializer and deserializer. */
export interface DeclaredTypeId {
  /**
   * The values that this listener resolves to its type, best first, or the value that this publisher sends.
   */
  readonly values: readonly string[];
  /** False if the listener also works without the header. */
  readonly isRequired: boolean;
  /**
   * True if the default type is a supertype or unknown, so that `isRequired` is uncertain. A sample has the
   * header, but a message without it gets no warning.
   */
  readonly mayUseDefaultType?: boolean;
  /** True if the listener does not read the header, so that any value works. */
  readonly isIgnored: boolean;
}

/** The field or header whose value selects a message type. */
export interface Discriminator {
  readonly kind: 'field' | 'header';
  /** The dotted path of the field, or the name of the header. */
  readonly name: string;
  readonly value: string | number | boolean;
  /** True if the value represents an enum constant whose factory may need another text. */
  readonly isGuessed?: boolean;
}

export interface DeclaredPayload {
  readonly role: 'reads' | 'writes';
  /** The listener, or the call that publishes. */
  readonly site: CodeLocation;
  /** The place at which the linter found the topic. Payloads with the same place are alternatives. */
  readonly use?: CodeLocation;
  /** The name of the value's type, as the code writes it. */
  readonly typeName: string;
  /** The declaration of that type. Undefined if it is built in, written inline, or outside the workspace. */
  readonly declaration: CodeLocation | undefined;
  /** The Avro schema from which the type is generated. Its path is relative to the workspace folder. */
  readonly schemaFile?: Exclude<SchemaOrigin, { readonly type: 'subject' }> | undefined;
  /** Undefined if the type is outside the workspace, or has a `schemaFile`. */
  readonly value: PayloadSchema | undefined;
  /**
   * The requirements without the comparisons, casts and parsers in the code. Such uses shape `value`, `key`
   * and `headers` for samples, but they do not prove that another message is invalid. The exception is a
   * UUID parser that every message must pass.
   */
  readonly declared?: {
    readonly value: PayloadSchema;
    readonly requiresKey: boolean;
    readonly requiredHeaders: readonly string[];
  };
  /** The declared type of a message that does not enter the branch of `discriminator`. */
  readonly unbranchedValue?: PayloadSchema | undefined;
  /** True if the value's text must be sent inside a JSON string. */
  readonly isQuoted?: boolean | undefined;
  /**
   * The fields whose content is unknown. `field` is a path such as `items[].price`, or empty for a parent
   * class.
   */
  readonly gaps: readonly PayloadGap[];
  readonly key: DeclaredPart | undefined;
  readonly headers: readonly DeclaredHeader[];
  readonly typeId: DeclaredTypeId | undefined;
  /** The first condition that can skip this type, and that a sample may not pass. */
  readonly unknownGuard?: CodeLocation;
  readonly discriminator?: Discriminator | undefined;
  /** True if the listener certainly throws for a type that has no handler. */
  readonly failsOnOtherTypes?: boolean | undefined;
  /** True if the listener tests for this subtype, and false if it tests only for others. */
  readonly isTested?: boolean;
  /** True if the listener reads several topics, and no publisher or branch links this type to this one. */
  readonly isTopicUncertain?: boolean;
}

export interface TopicPayloads {
  /** Those of the listeners come first. */
  readonly payloads: readonly DeclaredPayload[];
  /** The number of places that read the topic or publish to it. */
  readonly useCount: number;
  /** The number of those places that were not examined because of a limit. */
  readonly unreadCount: number;
  /** A topic in the code with almost the same name. It is set only if the code does not use this one. */
  readonly similarTopic?: string;
  readonly serializers?: ConfiguredSerializers | undefined;
  readonly saved?: readonly SavedMessage[] | undefined;
  /** Notes on the topic's PRODUCER blocks that are not in `saved`, and on files that were not analyzed. */
  readonly searchNotes?: readonly { readonly template: string; readonly values: readonly string[] }[];
}

/** A PRODUCER block in the workspace. */
export interface SavedMessage {
  /** The text after the word PRODUCER. It can be empty. */
  readonly label: string;
  readonly site: CodeLocation;
  readonly text: ProducerText;
  /** `kept` is the topic's default test message. A block in a `test` file ranks below production code. */
  readonly kind?: 'kept' | 'test' | undefined;
  /** The absolute path of the workspace folder. It is set only for a block in its `test-messages.kafka`. */
  readonly keptFolder?: string | undefined;
}

/** The formats and headers that follow from the serializers in the services' settings. */
export interface ConfiguredSerializers {
  readonly keyFormat: string | undefined;
  readonly valueFormat: string | undefined;
  /** A header has an empty value if the consumers require it but its value is unknown. */
  readonly headers: readonly { readonly key: string; readonly value: string }[];
  /** The relative path of the configuration file. */
  readonly file: string;
}

export interface PayloadGap {
  readonly field: string;
  readonly typeName: string;
  /**
   * `external`: the type is not declared in the workspace. `limit`: the type is too deep or too large.
   * `untyped`: the type accepts any content, as `Object` does, or a text has an unknown format.
   * `untraced`: the search through the listener's code reached a limit.
   * `guessed`: the inputs of the enum factory in `typeName` are unknown.
   */
  readonly reason: 'external' | 'limit' | 'untyped' | 'untraced' | 'guessed';
}
