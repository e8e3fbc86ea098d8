/**
 * The types that each language's reader returns. They describe JSON on the wire, so all names are wire names.
 */
import type {
  CodeLocation,
  DeclaredPayload,
  DeclaredTypeId,
  Discriminator,
} from '../../../formats/messages/shape/declaredPayload.ts';
import type { SyntaxNode } from '../code/syntax/syntaxNode.ts';

export type PayloadType =
  | { readonly kind: 'string'; readonly format?: StringFormat | undefined }
  /** Only a type of 8 or 16 bits has a `maximum`. */
  | { readonly kind: 'integer'; readonly maximum?: number }
  | { readonly kind: 'number' | 'boolean' | 'null' | 'any' }
  /** A time in a pattern of Java's `DateTimeFormatter`, such as `dd-MM-yyyy HH:mm`. */
  | { readonly kind: 'formattedTime'; readonly pattern: string }
  /** A string that the listener parses in a format that was not found. */
  | { readonly kind: 'unknownText' }
  /** An enum, a literal, or the discriminator of a subtype. */
  | {
      readonly kind: 'enum';
      readonly values: readonly (string | number | boolean)[];
      /** The same constants of a JVM enum, as a mapper without settings spells them. */
      readonly defaultSpellings?: readonly string[] | undefined;
      /** True for the constant value of a field whose type allows other values. */
      readonly isInferred?: boolean;
    }
  /** A string that contains JSON. */
  | { readonly kind: 'jsonText'; readonly content: PayloadType }
  | { readonly kind: 'list'; readonly item: PayloadType }
  | { readonly kind: 'map'; readonly key?: PayloadType | undefined; readonly value: PayloadType }
  /** The sample uses the first option that is not null. */
  | { readonly kind: 'union'; readonly options: readonly PayloadType[] }
  | ObjectType
  | TypeReference;

/**
 * `local-date-time` and `local-time` have no offset. `decimal` is a number in a string, and `byte` is base64.
 */
export type StringFormat =
  | 'uuid'
  | 'email'
  | 'uri'
  | 'date'
  | 'date-time'
  | 'local-date-time'
  | 'local-time'
  | 'duration'
  | 'decimal'
  | 'byte';

export interface ObjectType {
  readonly kind: 'object';
  readonly name?: string | undefined;
  /** Their fields come first. A field of this type replaces an inherited field with the same name. */
  readonly parents?: readonly PayloadType[] | undefined;
  readonly fields: readonly Field[];
  /** True if the type collects unknown fields, so that no field is a mistake. */
  readonly isOpen?: boolean | undefined;
  /** True for the type of an object literal. */
  readonly isInferred?: boolean;
}

/** A named type. It is resolved only when it is needed, which bounds the files that are read. */
export interface TypeReference {
  readonly kind: 'reference';
  /** The name with its type arguments, such as `Envelope<Order>`. */
  readonly name: string;
  /** Returns undefined if the type is not declared in the workspace. */
  resolve(): { readonly type: PayloadType; readonly declaration: CodeLocation } | undefined;
}

export interface Field {
  readonly name: string;
  readonly type: PayloadType;
  /** True if the listener fails without the field. Any other field can also be null. */
  readonly isRequired: boolean;
  /** The JVM class and its lowercased property, such as `Order.userid`. It links the field to its uses. */
  readonly member?: string | undefined;
  /** Further names that the listener accepts. */
  readonly aliases?: readonly string[] | undefined;
  /**
   * Validation annotations, as keywords of JSON Schema such as `minimum`, `maxLength`, `pattern` and
   * `format`.
   */
  readonly constraints?: Readonly<Record<string, string | number>> | undefined;
}

export interface PartType {
  readonly type: PayloadType;
  readonly isRequired: boolean;
  /** See `DeclaredPart.format`. */
  readonly format?: string | undefined;
}

/** The types that a language's reader finds at a listener or a publisher. */
export interface PayloadSite {
  readonly site: CodeLocation;
  readonly typeName: string;
  readonly value: PayloadType;
  readonly schemaFile?: DeclaredPayload['schemaFile'];
  /** See `DeclaredPayload.isQuoted`. */
  readonly isQuoted?: boolean | undefined;
  readonly key?: PartType | undefined;
  readonly headers?: readonly (PartType & { readonly name: string })[] | undefined;
  readonly typeId?: DeclaredTypeId | undefined;
  /** See `DeclaredPayload.declared`. Call `retainDeclared` before a use changes one of these parts. */
  readonly declared?: Pick<PayloadSite, 'value' | 'key' | 'headers'>;
  /** See `DeclaredPayload.unbranchedValue`. */
  readonly unbranchedValue?: PayloadType | undefined;
  /** The unknown parts that the type itself does not show. */
  readonly gaps?: DeclaredPayload['gaps'];
  /** See `DeclaredPayload.unknownGuard`. */
  readonly unknownGuard?: CodeLocation;
  readonly discriminator?: Discriminator | undefined;
  /** True if the listener certainly throws for a type that has no handler. */
  readonly failsOnOtherTypes?: boolean | undefined;
  /** True if the listener tests for this subtype, and false if it tests only for others. */
  readonly isTested?: boolean;
}

/** Stores the parts as they are declared, unless an earlier step has stored them. */
export function retainDeclared(site: PayloadSite): PayloadSite & Required<Pick<PayloadSite, 'declared'>> {
  const { value, key, headers } = site.declared ?? site;
  return { ...site, declared: { value, key, headers } };
}

/** A place at which the linter has found a topic. It can be in a configuration file, as with a binding. */
export interface TopicSite extends CodeLocation {
  readonly topic: string;
  readonly role: DeclaredPayload['role'];
}

/** The settings of the service that contains a site. */
export interface SiteSettings {
  /** The keys on the site's line, if it is in a configuration file. */
  readonly siteKeys: readonly string[];
  get(key: string): string | undefined;
  /** Returns the settings below the prefixes, by relaxed key. A later prefix overrides an earlier one. */
  getBelow(prefixes: readonly string[]): Map<string, string>;
  /** Returns the text unchanged if one of its placeholders is unknown. */
  expand(text: string): string;
}

/** The files of a scanned folder. One request can read and parse only a limited number of them. */
export interface SourceWorkspace {
  /** The folders with a build file. The root is `.`. */
  readonly projects: readonly string[];
  /** Returns the modules that run with a file: its only application, if it has one, and the libraries. */
  listClasspath(path: string): readonly string[];
  getSettings(site: CodeLocation): SiteSettings;
  /** Returns the matching paths, those nearest to `near` first. */
  findFiles(near: string, pathPattern: RegExp): readonly string[];
  /** Like `findFiles`, but only the programs that probably contain the identifier. It reads no file. */
  findMentions(near: string, pathPattern: RegExp, identifier: string): readonly string[];
  /** Returns undefined if the file does not exist, or if the limit is reached. */
  read(path: string): string | undefined;
  /** Returns the root of a program's syntax tree, or undefined like `read`. */
  parse(path: string): SyntaxNode | undefined;
  /** Returns the zero-based line of a node in a parsed file. */
  getLine(path: string, node: SyntaxNode): number;
  /** True if a file was not read because of the limit. */
  readonly isExhausted: boolean;
}

export interface PayloadLanguage {
  /** The files in which it understands a `TopicSite`. */
  readonly paths: RegExp;
  /**
   * Returns one site per type, as with several `@KafkaHandler` methods. It returns none rather than a guess.
   */
  findSites(topicSite: TopicSite, workspace: SourceWorkspace): readonly PayloadSite[];
}
