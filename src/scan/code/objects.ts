/**
 * Reads members of values that are not literals: a parameter, an object of another file, any instance of a
 * class, or a section of the configuration. Where the result is not known here, it remembers the access path
 * for the code that supplies the object.
 */
import { extendPath, propertyKey } from './access.ts';
import { isGetter, keepsList, looksUp, passesOn, unwraps } from './callWords.ts';
import type { OpenFile } from './crossFileResolver.ts';
import type { ClassHeader } from './outline.ts';
import type { Outside } from './outside.ts';
import {
  type Access,
  anyElement,
  type Call,
  type Expression,
  type Instance,
  type Member,
  propertyOf,
  type Section,
  said,
} from './program.ts';
import { declaredTopic } from './sections.ts';
import type { Values } from './values.ts';

type Found = readonly Expression[];

/** A member, with the call that is made on it if there is one. */
export interface MemberRead {
  readonly member: Member;
  readonly call?: Call;
}

/** Bounds the search for an inherited member, also where classes extend each other. */
const maxSupertypeDepth = 3;

const maxSettingDepth = 8;

export class Objects {
  readonly #values: Values;
  readonly #outside: Outside | undefined;

  constructor(values: Values, outside: Outside | undefined) {
    this.#values = values;
    this.#outside = outside;
  }

  read(receiver: Expression, read: MemberRead): Found {
    switch (receiver.kind) {
      case 'handedOver': {
        if (keepsValue(read)) return [receiver];
        const access = hasArguments(read) ? undefined : extendPath(receiver.access, accessOf(read));
        return access === undefined ? [] : [{ ...receiver, access }];
      }
      case 'foreign':
        return this.#outside?.resolveIn(receiver.path, this.#applied(receiver.path, receiver.by, read)) ?? [];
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

  /**
   * `event.topic()`, where `event` was created by `new OrderCreated(…)` and another file declares that class.
   */
  #readConstructed(creation: Call, read: MemberRead): Found {
    const { member, call } = read;
    // The object gets its values later, or from a framework.
    if (creation.form === 'new' && creation.arguments.length === 0)
      return (this.#outside?.instancesOf(said(creation.callee)) ?? []).flatMap((one) =>
        this.#readInstance(one, read, 0),
      );
    if (creation === member.of) return [];
    const callee = { ...member, of: creation };
    return (
      this.#outside?.resolve(call === undefined ? callee : { ...call, callee }, this.#values.texts) ?? []
    );
  }

  #readInstance(instance: Instance, read: MemberRead, depth: number): Found {
    const { path, owner } = instance;
    const outside = this.#outside;
    if (outside === undefined) return [];
    const access = extendPath(instance.access, accessOf(read));
    const stored = access === undefined ? [] : [{ ...instance, access }];
    if (instance.access.length > 0 && keepsValue(read)) return [instance];
    if (instance.access.length > 0) return hasArguments(read) ? [] : stored;
    const kind = outside.inspect(path, (file) => memberKind(file, owner, read.member.name));
    if (kind === 'missing' && (read.member.name === anyElement || keepsValue(read))) return [instance];
    if (kind === 'missing')
      return depth < maxSupertypeDepth ? this.#readInherited(instance, read, depth) : [];
    // The class knows all of its entries, but not which of them this instance is.
    if (kind === 'ofEnum') return stored;
    const declared = outside.resolveIn(
      path,
      this.#applied(path, { kind: 'reference', name: owner, at: 0 }, read),
    );
    return hasArguments(read) && kind !== 'abstract' ? declared : [...declared, ...stored];
  }

  /**
   * A repository's inherited `findAll()` returns instances of its type argument, as in
   * `JpaRepository<Outbox, Long>`.
   */
  #readInherited(instance: Instance, read: MemberRead, depth: number): Found {
    const { path, owner } = instance;
    const inHeader = (part: keyof ClassHeader): readonly Instance[] =>
      this.#outside?.inspect(path, ({ scopes, outside }) =>
        (scopes.headerOf(owner)?.[part] ?? []).flatMap((type) => outside.instancesOf(type)),
      ) ?? [];
    // Go declares the methods of a struct in any file of its package.
    const inPackage = this.#outside?.inspect(path, ({ view, outside }) =>
      view.family === 'go' && depth === 0
        ? [owner, read.member.name]
            .flatMap((name) => outside.meantBy(name))
            .map((file) => ({ ...instance, path: file.path }))
        : [],
    );
    const inherited = [...inHeader('supertypes'), ...(inPackage ?? [])].flatMap((supertype) =>
      this.#readInstance(supertype, read, depth + 1),
    );
    if (inherited.length > 0 || !/^(?:find|save|where)/i.test(read.member.name)) return inherited;
    // The receiver may also be a library's `Repository<Outbox>`, which stands for the row class itself.
    return [instance, ...inHeader('typeArguments')];
  }

  #readSection(section: Section, read: MemberRead): Found {
    const { member, call } = read;
    const child = (name: string): Section => ({ ...section, keys: [...section.keys, name] });
    if (section.keys.length === maxSettingDepth || section.prefix === declaredTopic) return [section];
    if (
      call !== undefined &&
      hasArguments(read) &&
      (looksUp.test(member.name) || /^GetSection$/.test(member.name))
    )
      return this.#values.argument(call, 0).flatMap((key) => (key.kind === 'text' ? [child(key.value)] : []));
    if (keepsValue(read) || /^(?:\*|\d+|(?:Current)?Value)$/.test(member.name)) return [section];
    return hasArguments(read) ? [] : [child(propertyOf(member.name))];
  }

  /** The same read on an expression of another file. */
  #applied(path: string, object: Expression, { member, call }: MemberRead): Expression {
    const callee = { ...member, of: object };
    if (call === undefined) return callee;
    const given = this.#outside?.exportArguments(path, call, this.#values.texts) ?? [];
    return { ...call, callee, arguments: given };
  }
}

function memberKind(
  { scopes }: OpenFile,
  owner: string,
  name: string,
): 'abstract' | 'concrete' | 'missing' | 'ofEnum' {
  const members = scopes.propertyIn(owner, propertyKey(name));
  if (members.length === 0) return 'missing';
  if (scopes.entriesOf(owner).length > 1) return 'ofEnum';
  return members.every(({ isAbstract }) => isAbstract === true) ? 'abstract' : 'concrete';
}

function accessOf({ member, call }: MemberRead): Access {
  return { name: member.name, isCall: call !== undefined };
}

function hasArguments({ call }: MemberRead): boolean {
  return call !== undefined && call.arguments.length > 0;
}

/**
 * Whether the call returns its receiver, as far as topic names are concerned: `topic.trim()`,
 * `rows.stream()`.
 */
function keepsValue({ member: { name }, call }: MemberRead): boolean {
  if (call === undefined) return false;
  return unwraps.test(name) || keepsList.test(name) || (passesOn.test(name) && !isGetter.test(name));
}
