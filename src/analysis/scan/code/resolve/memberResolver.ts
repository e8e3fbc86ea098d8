/**
 * Resolves `object.member` where the object is not a literal. The object may be a parameter, an object from
 * another file, any instance of a class, or a configuration section. If the value is not known in this file,
 * the result records which members were read, so that they can be resolved where the object is supplied.
 */

import {
  extensionReceiver,
  getterCall,
  listPreservingCall,
  mapLookupCall,
  passThroughCall,
  unwrapCall,
} from '../callPatterns.ts';
import {
  type AccessStep,
  anyElement,
  type Call,
  type ConfigSection,
  type Expression,
  expressionText,
  type Instance,
  type MemberAccess,
  simpleName,
  toPropertyName,
  unknownValue,
} from '../program.ts';
import { extendAccessPath, toPropertyKey } from './accessPath.ts';
import type { ExternalLookup, OpenFile, ValueLookup } from './openFile.ts';
import type { ClassHeader } from './outline.ts';
import type { ResolvedValues } from './resolvedValues.ts';
import { declaredTopic, unknownPrefix } from './sections.ts';

/** A member access, with the call if the member is invoked. */
export interface MemberRead {
  readonly member: MemberAccess;
  readonly call?: Call;
}

/** Limits the search for an inherited member, even if the class hierarchy has a cycle. */
const maxSupertypeDepth = 3;

const maxSettingDepth = 8;

export class MemberResolver {
  readonly #values: ValueLookup;
  readonly #externalSymbols: ExternalLookup | undefined;

  constructor(values: ValueLookup, externalSymbols: ExternalLookup | undefined) {
    this.#values = values;
    this.#externalSymbols = externalSymbols;
  }

  read(receiver: Expression, read: MemberRead): ResolvedValues {
    switch (receiver.kind) {
      case 'parameter': {
        if (returnsReceiver(read)) return [receiver];
        const access = hasArguments(read) ? undefined : extendAccessPath(receiver.access, toAccessStep(read));
        return access === undefined ? [] : [{ ...receiver, access }];
      }
      case 'external':
        return (
          this.#externalSymbols?.resolveIn(
            receiver.path,
            this.#applyRead(receiver.path, receiver.expression, read),
          ) ?? []
        );
      case 'call':
        return this.#readConstructed(receiver, read);
      case 'instance':
        return this.#readInstance(receiver, read, 0);
      case 'section':
        return this.#readSection(receiver, read);
      default:
        return [];
    }
  }

  /** Resolves `topic` or `this.topic` in a Kotlin extension function. */
  readExtended(read: MemberRead): ResolvedValues {
    const { scopes } = this.#values;
    const { object, offset } = read.member;
    const [receiver] = scopes.resolveReference({ name: extensionReceiver, offset });
    if (receiver?.type === undefined) return [];
    const isShadowed = scopes.resolveReference(read.member).some(({ from }) => from >= receiver.from);
    if (isShadowed && object.kind === 'unknown') return [];
    const instances = this.#externalSymbols?.resolveType(receiver.type) ?? [];
    return instances.flatMap((instance) => this.#readInstance(instance, read, 0));
  }

  /**
   * Resolves `event.topic()`, where `event` was created by `new OrderCreated(…)` and another file declares
   * that class.
   */
  #readConstructed(creation: Call, read: MemberRead): ResolvedValues {
    const { member, call } = read;
    // An object that is created without arguments gets its values later, or from a framework.
    if (creation.form === 'new' && creation.arguments.length === 0)
      return (this.#externalSymbols?.resolveType(expressionText(creation.callee)) ?? []).flatMap((instance) =>
        this.#readInstance(instance, read, 0),
      );
    if (creation === member.object) return [];
    const callee = { ...member, object: creation };
    return (
      this.#externalSymbols?.resolve(
        call === undefined ? callee : { ...call, callee },
        this.#values.resolveStrings,
      ) ?? []
    );
  }

  #readInstance(instance: Instance, read: MemberRead, depth: number): ResolvedValues {
    const { path, owner } = instance;
    const externalSymbols = this.#externalSymbols;
    if (externalSymbols === undefined) return [];
    const access = extendAccessPath(instance.access, toAccessStep(read));
    const deferredAccess = access === undefined ? [] : [{ ...instance, access }];
    if (instance.access.length > 0 && returnsReceiver(read)) return [instance];
    if (instance.access.length > 0) return hasArguments(read) ? [] : deferredAccess;
    const kind = externalSymbols.inspect(path, (file) => getMemberKind(file, owner, read.member.name));
    if (kind === 'missing' && (read.member.name === anyElement || returnsReceiver(read))) return [instance];
    if (kind === 'missing')
      return depth < maxSupertypeDepth ? this.#readInherited(instance, read, depth) : [];
    // An enum has several entries. Only the code that supplies this instance shows which entry is meant, so
    // the member is resolved there.
    if (kind === 'enum') return deferredAccess;
    const declaredValues = externalSymbols.resolveIn(
      path,
      this.#applyRead(path, { kind: 'reference', name: owner, offset: 0 }, read),
    );
    return hasArguments(read) && kind !== 'abstract'
      ? declaredValues
      : [...declaredValues, ...deferredAccess];
  }

  /**
   * Resolves an inherited member. A repository's `findAll()` returns instances of its type argument, as in
   * `JpaRepository<Outbox, Long>`.
   */
  #readInherited(instance: Instance, read: MemberRead, depth: number): ResolvedValues {
    const { path, owner } = instance;
    const resolveHeaderTypes = (part: keyof ClassHeader): readonly Instance[] =>
      this.#externalSymbols?.inspect(path, ({ scopes, externalSymbols }) =>
        (scopes.getClassHeader(owner)?.[part] ?? []).flatMap((type) => externalSymbols.resolveType(type)),
      ) ?? [];
    // Go declares the methods of a struct in any file of its package.
    const packageInstances = this.#externalSymbols?.inspect(path, ({ importContext, externalSymbols }) =>
      importContext.family === 'go' && depth === 0
        ? [owner, read.member.name]
            .flatMap((name) => externalSymbols.locateSymbol(name))
            .map((file) => ({ ...instance, path: file.path }))
        : [],
    );
    const inherited = [...resolveHeaderTypes('supertypes'), ...(packageInstances ?? [])].flatMap(
      (supertype) => this.#readInstance(supertype, read, depth + 1),
    );
    if (inherited.length > 0 || !/^(?:find|save|where)/i.test(read.member.name)) return inherited;
    // The receiver may also have a library type such as `Repository<Outbox>`. In that case, `instance` is
    // already the entity class `Outbox`.
    return [instance, ...resolveHeaderTypes('typeArguments')];
  }

  #readSection(section: ConfigSection, read: MemberRead): ResolvedValues {
    const { member, call } = read;
    const childSection = (name: string): ConfigSection => ({ ...section, keys: [...section.keys, name] });
    if (section.keys.length === maxSettingDepth || section.prefix === declaredTopic) return [section];
    // Without a known prefix, "any entry" would match unrelated settings.
    const mayBeMap = section.keys.length > 0 && !section.prefix.startsWith(unknownPrefix);
    const anyEntry = mayBeMap ? [childSection(anyElement)] : [];
    if (
      call !== undefined &&
      hasArguments(read) &&
      (mapLookupCall.test(member.name) || /^GetSection$/.test(member.name))
    ) {
      const entries = this.#values
        .resolveArgument(call, 0)
        .flatMap((key) => (key.kind === 'text' ? [childSection(key.value)] : []));
      return entries.length > 0 || hasConstantKey(call) ? entries : anyEntry;
    }
    if (member.name === 'values' && call !== undefined && mayBeMap) return anyEntry;
    if (returnsReceiver(read) || /^(?:\*|\d+|(?:Current)?Value)$/.test(member.name)) return [section];
    return hasArguments(read) ? [] : [childSection(toPropertyName(member.name))];
  }

  /** Applies the member access to an expression from another file. */
  #applyRead(path: string, object: Expression, { member, call }: MemberRead): Expression {
    const callee = { ...member, object };
    if (call === undefined) return callee;
    const args = this.#externalSymbols?.exportArguments(path, call, this.#values.resolveStrings) ?? [];
    return { ...call, callee, arguments: args };
  }
}

function getMemberKind(
  { scopes }: OpenFile,
  owner: string,
  name: string,
): 'abstract' | 'concrete' | 'missing' | 'enum' {
  const members = scopes.getProperty(owner, toPropertyKey(name));
  if (members.length === 0) return 'missing';
  if (scopes.getEnumEntries(owner).length > 1) return 'enum';
  return members.every(({ isAbstract }) => isAbstract === true) ? 'abstract' : 'concrete';
}

export function toMemberRead(call: Call): MemberRead {
  const { callee, offset } = call;
  return {
    member: callee.kind === 'member' ? callee : { kind: 'member', object: unknownValue, name: '', offset },
    call,
  };
}

function toAccessStep({ member, call }: MemberRead): AccessStep {
  return { name: member.name, isCall: call !== undefined };
}

/** A constant selects one entry of a map, even if its value is unknown. */
function hasConstantKey({ arguments: [key] }: Call): boolean {
  return /^[A-Z][A-Z\d_]+$/.test(simpleName(key?.value ?? unknownValue) ?? '');
}

function hasArguments({ call }: MemberRead): boolean {
  return call !== undefined && call.arguments.length > 0;
}

/**
 * Returns true if the call's result has the same topic name as its receiver: `topic.trim()`, `rows.stream()`.
 */
function returnsReceiver({ member: { name }, call }: MemberRead): boolean {
  if (call === undefined) return false;
  return (
    unwrapCall.test(name) ||
    listPreservingCall.test(name) ||
    (passThroughCall.test(name) && !getterCall.test(name))
  );
}
