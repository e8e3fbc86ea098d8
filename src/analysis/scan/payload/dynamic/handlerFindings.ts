/** Collects what a handler does with a message, and derives the payloads that it accepts. */
import type { CodeLocation } from '../../../../formats/messages/shape/declaredPayload.ts';
import type { Field, PartType, PayloadSite, PayloadType, StringFormat } from '../payloadType.ts';
import { UnknownGuards } from '../unknownGuards.ts';
import { listBranchTypes, preferValues, splitSharedType, type TypeBranch } from './branchTypes.ts';
import type { Constant } from './expressions.ts';
import { isMetadata, type MessagePart, toSlot } from './messageParts.ts';
import { applyParsedTexts, type ParsedText } from './parsedTexts.ts';
import type { Sources } from './sources.ts';
import {
  anyType,
  derive,
  describeType,
  expand,
  findField,
  flatten,
  isStructured,
  stringType,
  withoutNull,
} from './typeAlgebra.ts';

/** A field or a header whose value selects a branch. */
export interface Discriminator {
  readonly part: MessagePart;
  readonly values: readonly Constant[];
  readonly site: CodeLocation;
}

export interface BranchContext {
  readonly discriminators: readonly Discriminator[];
  /** True inside a branch whose condition is not understood. */
  readonly isUncertain: boolean;
}

/** The evidence for a type, strongest first. */
const evidenceOrder = ['declared', 'validated', 'cast', 'passed', 'text'] as const;
export type Evidence = (typeof evidenceOrder)[number];

interface TypedUse extends BranchContext {
  readonly path: readonly string[];
  readonly type: PayloadType;
  readonly evidence: Evidence;
}

const recordField = /^(?:value|key|headers|topic|partition|offset|timestamp|size|attributes|magicByte)$/;

export class HandlerFindings {
  readonly unknownGuards = new UnknownGuards();
  readonly #sources: Sources;
  readonly #uses: TypedUse[] = [];
  readonly #branches: TypeBranch[] = [];
  readonly #parsedTexts: (ParsedText & Pick<BranchContext, 'discriminators'>)[] = [];
  readonly #readFields = new Set<string>();
  /** The key, under an undefined name, and the headers. */
  readonly #metadata = new Map<string | undefined, PartType>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /** Returns true for a type that describes a Kafka record instead of its value. */
  isRecordType(type: PayloadType): boolean {
    const names = flatten(withoutNull(type), this.#sources).fields.map(({ name }) => name);
    if (names.includes('message') && names.includes('topic')) return true;
    if (!names.includes('value')) return false;
    return names.every((name) => recordField.test(name)) || names.includes('offset');
  }

  addType(
    part: MessagePart,
    type: PayloadType | undefined,
    evidence: Evidence,
    context: BranchContext,
  ): void {
    if (part.kind !== 'value' || type === undefined) return;
    if (evidence !== 'declared' && evidence !== 'text' && !isStructured(type, this.#sources)) return;
    if (evidence === 'passed' && expand(withoutNull(type), this.#sources).kind === 'reference') return;
    const isEmpty =
      expand(type, this.#sources).kind === 'object' && flatten(type, this.#sources).fields.length === 0;
    if (evidence !== 'declared' && isEmpty) return;
    this.#uses.push({ ...context, path: part.path, type: withoutNull(type), evidence });
  }

  addRead({ kind, path: [name] }: MessagePart): void {
    if (kind === 'value' && name !== undefined) this.#readFields.add(name);
  }

  addBranch(part: MessagePart, branch: Omit<TypeBranch, 'kind' | 'path'>): void {
    const slot = toSlot(part);
    if (slot !== undefined) this.#branches.push({ ...slot, ...branch });
  }

  addParsedText(
    part: MessagePart,
    format: StringFormat | undefined,
    { discriminators }: BranchContext,
  ): void {
    const slot = toSlot(part);
    if (slot && format) this.#parsedTexts.push({ ...slot, format, discriminators });
  }

  /** The first use decides, because a check for a missing key or header precedes its other uses. */
  addMetadata(part: MessagePart | undefined, isRequired: boolean, type = stringType): void {
    if (part !== undefined && isMetadata(part) && !this.#metadata.has(part.path[0]))
      this.#metadata.set(part.path[0], { type, isRequired });
  }

  /** Returns one site for each combination of discriminators that leads to a type. */
  toSites(site: CodeLocation): readonly PayloadSite[] {
    return this.#listTypes(site).map((payload) => {
      const value = payload.discriminator?.value;
      // Another branch can parse the same text in another way.
      const texts = this.#parsedTexts.filter(
        ({ discriminators: [outermost] }) =>
          !outermost || value === undefined || outermost.values.includes(value),
      );
      return this.unknownGuards.annotate(applyParsedTexts(payload, texts, this.#sources));
    });
  }

  #listTypes(site: CodeLocation): readonly PayloadSite[] {
    const getKey = ({ discriminators }: TypedUse) =>
      JSON.stringify(discriminators.map(({ part, values }) => [part, values]));
    const common = this.#uses.filter(({ discriminators }) => discriminators.length === 0);
    const specific = this.#uses.filter((use) => !common.includes(use));
    const groups = [...new Set(specific.map(getKey))].map((key) =>
      specific.filter((use) => getKey(use) === key),
    );
    const root = chooseUse(common.filter(({ path }) => path.length === 0));
    // A type that fully describes the value needs no help from the branches.
    const relevant = groups.filter((uses) => !root || uses.some((use) => this.#refines(root.type, use)));
    if (relevant.length === 0)
      return this.#toSite(site, common, []).flatMap((payload) => this.#splitShared(payload));
    return relevant.flatMap((uses) =>
      this.#toSite(site, uses, common).flatMap((payload) =>
        this.#splitOwn(
          { ...payload, unbranchedValue: root?.type ?? anyType },
          uses[0]?.discriminators.at(-1),
        ),
      ),
    );
  }

  #splitShared(payload: PayloadSite): readonly PayloadSite[] {
    let accepted = payload;
    for (const guard of this.#branches) {
      const values = guard.values.flat();
      if (guard.style === 'guard' && values.length > 0)
        accepted = preferValues(accepted, guard, values, this.#sources);
    }
    return splitSharedType(accepted, this.#branches, this.#sources);
  }

  /** Splits the payload of a branch that has its own class. */
  #splitOwn(payload: PayloadSite, discriminator: Discriminator | undefined): readonly PayloadSite[] {
    const slot = discriminator && toSlot(discriminator.part);
    if (!discriminator || !slot) return [payload];
    const values = discriminator.values.map((value) => [value]);
    const types = listBranchTypes(payload, { ...slot, values, site: discriminator.site }, this.#sources);
    return types.length > 0 ? types : [payload];
  }

  #refines(root: PayloadType, { path: [name], evidence }: TypedUse): boolean {
    if (name === undefined) return evidence !== 'passed';
    const field = findField(root, name, this.#sources);
    return field !== undefined && /^(?:any|map)$/.test(expand(withoutNull(field.type), this.#sources).kind);
  }

  #toSite(site: CodeLocation, uses: readonly TypedUse[], common: readonly TypedUse[]): PayloadSite[] {
    const choose = (name: string | undefined) => {
      const isAtPath = ({ path }: TypedUse) => path.length <= 1 && path[0] === name;
      return chooseUse(uses.filter(isAtPath)) ?? chooseUse(common.filter(isAtPath));
    };
    const root = choose(undefined)?.type;
    const nested = [...this.#readFields]
      .flatMap((name) => choose(name) ?? [])
      .filter((use) => root === undefined || this.#refines(root, use));
    const main = root ?? nested[0]?.type;
    if (main === undefined) return [];
    const fields: Field[] = nested.map(({ path: [name = ''], type }) => ({ name, type, isRequired: true }));
    const declaredFields = fields.map((field) => ({
      ...field,
      isRequired: findField(root ?? anyType, field.name, this.#sources)?.isRequired === true,
    }));
    const metadata = new Map(this.#metadata);
    for (const { part, values } of uses[0]?.discriminators ?? []) {
      const type: PayloadType = { kind: 'enum', values };
      if (part.kind !== 'value') {
        metadata.set(part.path[0], { type, isRequired: true });
        continue;
      }
      const [name = ''] = part.path;
      fields.push({ name, type, isRequired: true });
      if (findField(root ?? anyType, name, this.#sources) === undefined)
        declaredFields.push({ name, type: anyType, isRequired: false });
    }
    const declared = { value: this.#combine(root, declaredFields), ...splitMetadata(this.#metadata) };
    const value = this.#combine(root, fields);
    return [{ site, typeName: describeType(main), value, ...splitMetadata(metadata), declared }];
  }

  #combine(root: PayloadType | undefined, fields: readonly Field[]): PayloadType {
    if (root === undefined) {
      const read = [...this.#readFields].map((name) => ({ name, type: anyType, isRequired: false }));
      return { kind: 'object', fields: [...read, ...fields], isOpen: true };
    }
    if (fields.length === 0) return root;
    const name = describeType(root);
    return derive(root, name, () => ({
      kind: 'object',
      name,
      parents: [expand(root, this.#sources)],
      fields,
    }));
  }
}

function splitMetadata(
  metadata: ReadonlyMap<string | undefined, PartType>,
): Pick<PayloadSite, 'key' | 'headers'> {
  const headers = [...metadata].flatMap(([name, part]) => (name === undefined ? [] : [{ name, ...part }]));
  return { key: metadata.get(undefined), headers };
}

/** Returns the use with the best evidence, or undefined if unknown conditions choose between types. */
function chooseUse(uses: readonly TypedUse[]): TypedUse | undefined {
  const rank = ({ evidence, type }: TypedUse) =>
    evidenceOrder.indexOf(evidence) + (evidence === 'cast' && type.kind === 'object' ? 2 : 0);
  const sorted = uses.toSorted((a, b) => rank(a) - rank(b));
  const [best] = sorted;
  if (best === undefined || !best.isUncertain) return best;
  const rivals = sorted.filter((use) => describeType(use.type) !== describeType(best.type));
  if (rivals.every((use) => rank(use) > rank(best))) return best;
  return sorted.find((use) => !use.isUncertain);
}
