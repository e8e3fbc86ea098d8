/** Turns the conversions of a subscription or a publication into one payload site per kind of message. */
import { listBranchTypes, preferValues, splitSharedType } from '../dynamic/branchTypes.ts';
import { type MessageSlot, simplifyName } from '../dynamic/messageSlot.ts';
import { applyParsedTexts } from '../dynamic/parsedTexts.ts';
import type { Sources } from '../dynamic/sources.ts';
import {
  anyType,
  createUnion,
  derive,
  describeType,
  expand,
  flatten,
  isStructured,
} from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadSite, PayloadType } from '../payloadType.ts';
import type { Language } from './language.ts';
import type { Conversion, Guard, TopicUse, Value } from './value.ts';

/** A field that also has its name in the code, by which conditions refer to it. */
export interface CodeField extends Field {
  readonly codeName: string;
}

type Change = (type: PayloadType) => PayloadType;

export function describeUse(
  use: TopicUse,
  topic: string,
  language: Language,
  sources: Sources,
): readonly PayloadSite[] {
  // A conversion that only selects or contains another one is no kind of message.
  const envelopes = use.conversions.flatMap(({ outer, guards }) => [
    outer?.conversion,
    ...guards.map(({ subject }) => subject.decoded?.conversion),
  ]);
  const reader = new ConversionReader(language, sources);
  const declaredReader = new ConversionReader(language, sources, { ignoresValues: true });
  return use.conversions.flatMap((conversion) => {
    const value = envelopes.includes(conversion) ? undefined : reader.readMessage(conversion);
    if (value === undefined || !isStructured(value, sources)) return [];
    const site = sources.locate(conversion.node);
    const payload = {
      site,
      typeName: describeType(value),
      value,
      key: use.key,
      headers: listHeaders(use, conversion.guards),
      declared: {
        value: declaredReader.readMessage(conversion) ?? anyType,
        key: use.key,
        headers: listHeaders(use, []),
      },
      unbranchedValue: declaredReader.readUnguarded(conversion),
    };
    const texts = use.parsedTexts
      .filter(({ subject }) => belongsTo(subject, conversion))
      .flatMap(({ subject, format }) => toSlots(subject).map((slot) => ({ ...slot, format })));
    return splitByBranch(preferTopic(payload, topic, sources), use, conversion, sources).map((type) =>
      use.unknownGuards.annotate(applyParsedTexts(type, texts, sources)),
    );
  });
}

function splitByBranch(
  payload: PayloadSite,
  use: TopicUse,
  conversion: Conversion,
  sources: Sources,
): readonly PayloadSite[] {
  const toBranches = ({ subject, values }: Guard) =>
    toSlots(subject).map((slot) => ({ ...slot, values: values.map(({ constants = [] }) => constants) }));
  // The innermost condition around a conversion selects its class.
  for (const branch of conversion.guards.flatMap(toBranches).toReversed()) {
    const types = listBranchTypes(payload, { ...branch, site: payload.site }, sources);
    if (types.length > 0) return types;
  }
  // The branches on a header select other conversions, if there are any.
  const branches = use.branches
    .filter(({ subject }) => subject.decoded?.conversion === conversion || use.conversions.length === 1)
    .flatMap(({ node, style, ...guard }) =>
      toBranches(guard).map((branch) => ({ ...branch, style, site: sources.locate(node) })),
    );
  return splitSharedType(payload, branches, sources);
}

/** An enumeration that contains the topic's name lists the events, and each event has its own topic. */
function preferTopic(payload: PayloadSite, topic: string, sources: Sources): PayloadSite {
  const field = flatten(payload.value, sources).fields.find(({ type }) => {
    const declared = expand(type, sources);
    return declared.kind === 'enum' && declared.values.includes(topic);
  });
  if (field === undefined) return payload;
  return preferValues(payload, { kind: 'field', path: [field.name] }, [topic], sources);
}

/** Returns false for a field that is neither in the conversion's class nor in its envelopes. */
function belongsTo(subject: Value, conversion: Conversion): boolean {
  if (subject.decoded === undefined || subject.decoded.conversion === conversion) return true;
  return conversion.outer !== undefined && belongsTo(subject, conversion.outer.conversion);
}

/** Returns the place of a value in the message, if it has one. */
function toSlots({ part, decoded, name }: Value): readonly MessageSlot[] {
  if (part?.kind === 'key' || part?.kind === 'header') return [{ kind: part.kind, path: [name] }];
  const path: string[] = [];
  for (let field = decoded; field !== undefined; field = field.conversion.outer) path.unshift(...field.path);
  return path.length > 0 ? [{ kind: 'field', path }] : [];
}

function listHeaders({ requiredHeaders }: TopicUse, guards: readonly Guard[]) {
  const types = new Map<string, PayloadType>([...requiredHeaders].map((name) => [name, { kind: 'string' }]));
  for (const { subject, values } of guards) {
    const constants = values.flatMap((value) => value.constants?.[0] ?? []);
    if (subject.part?.kind === 'header' && constants.length > 0)
      types.set(subject.name, { kind: 'enum', values: constants });
  }
  return [...types].map(([name, type]) => ({ name, type, isRequired: true }));
}

class ConversionReader {
  readonly #language: Language;
  readonly #sources: Sources;
  /** True if the values in conditions do not change the types of fields. */
  readonly #ignoresValues: boolean;

  constructor(language: Language, sources: Sources, { ignoresValues = false } = {}) {
    this.#ignoresValues = ignoresValues;
    this.#language = language;
    this.#sources = sources;
  }

  /** Returns the type of the whole message, with the envelopes around the conversion's type. */
  readMessage(conversion: Conversion): PayloadType | undefined {
    let current = conversion;
    let type = this.#read(current, conversion.guards);
    while (current.outer !== undefined && type !== undefined) {
      const content = type;
      const { path } = current.outer;
      current = current.outer.conversion;
      const envelope = this.#read(current, conversion.guards);
      // JSON inside a string has no description, so only a raw field is replaced.
      const fill: Change = (raw) => (expand(raw, this.#sources).kind === 'any' ? content : raw);
      const name = `${describeType(envelope ?? content)} (${describeType(content)})`;
      type = envelope && derive(envelope, name, () => this.#changeField(envelope, path, fill));
    }
    return type && this.#addProbedFields(type, current, conversion.guards);
  }

  /** Returns the type of the innermost conversion or envelope that no condition selects. */
  readUnguarded(conversion: Conversion | undefined): PayloadType {
    if (conversion === undefined) return anyType;
    if (conversion.guards.length > 0) return this.readUnguarded(conversion.outer?.conversion);
    return this.readMessage(conversion) ?? anyType;
  }

  #read(conversion: Conversion, guards: readonly Guard[]): PayloadType | undefined {
    const declared = conversion.type && this.#language.toPayloadType(conversion.type, conversion.serializer);
    if (declared === undefined || this.#ignoresValues) return declared;
    const own = guards.filter(({ subject }) => subject.decoded?.conversion === conversion);
    const expected = conversion.expectations.filter(
      ({ subject }) => !own.some((guard) => guard.subject === subject),
    );
    return derive(declared, describeType(declared), () => {
      let type = expand(declared, this.#sources);
      for (const guard of [...own, ...expected]) {
        const change: Change = (field) => this.#restrict(field, guard, own.includes(guard));
        type = this.#changeField(type, guard.subject.decoded?.path ?? [], change);
      }
      return type;
    });
  }

  /** Adds the discriminator that the code reads from the same JSON into another type. */
  #addProbedFields(type: PayloadType, conversion: Conversion, guards: readonly Guard[]): PayloadType {
    const probed = guards.flatMap(({ subject: { decoded } }) => {
      if (decoded === undefined || decoded.conversion === conversion || decoded.conversion.outer) return [];
      const probe = this.#read(decoded.conversion, guards);
      const fields = probe ? flatten(probe, this.#sources).fields : [];
      return fields.filter((field) => (field as CodeField).codeName === decoded.path[0]);
    });
    if (probed.length === 0) return type;
    const name = describeType(type);
    return derive(type, name, () => ({
      kind: 'object',
      name,
      parents: [expand(type, this.#sources)],
      fields: probed,
    }));
  }

  /** Puts the expected values first. Other values stay valid, unless they select another kind of message. */
  #restrict(type: PayloadType, { values }: Guard, isStrict: boolean): PayloadType {
    const declared = expand(type, this.#sources);
    const accepted = values.flatMap(({ constants = [] }) => {
      if (declared.kind !== 'enum' || constants.length === 1) return constants.slice(0, 1);
      return declared.values.filter((value) => constants.map(simplifyName).includes(simplifyName(value)));
    });
    if (accepted.length === 0) return type;
    const expected: PayloadType = { kind: 'enum', values: accepted };
    return isStrict ? expected : createUnion([expected, declared]);
  }

  #changeField(type: PayloadType, [name, ...rest]: readonly string[], change: Change): PayloadType {
    if (name === undefined) return change(type);
    const object = expand(type, this.#sources);
    if (object.kind !== 'object') return type;
    const { fields, unknown } = flatten(object, this.#sources);
    const changeOne = (field: Field) =>
      (field as CodeField).codeName === name
        ? { ...field, type: this.#changeField(field.type, rest, change) }
        : field;
    return { ...object, parents: unknown, fields: fields.map(changeOne) };
  }
}

/** Returns the usual other spellings of a name, for a parser that ignores case. */
export function listCaseVariants(name: string): readonly string[] {
  const initialisms = name.replace(/(?<=[A-Z])[A-Z]+(?![a-z])/g, (letters) => letters.toLowerCase());
  const variants = [name, initialisms, name.replace(/Id(?![a-z])/g, 'ID')].flatMap((variant) => [
    variant.charAt(0).toLowerCase() + variant.slice(1),
    variant.charAt(0).toUpperCase() + variant.slice(1),
    variant.toLowerCase(),
  ]);
  return [...new Set(variants)].filter((variant) => variant !== name);
}
