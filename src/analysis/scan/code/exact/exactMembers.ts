/** Queries about the fields and methods of the objects that `ExactEvaluator` reads. */
import { selfReference } from '../callPatterns.ts';
import { type Call, type Declaration, type Expression, type MemberAccess, simpleName } from '../program.ts';
import { findArgument } from '../resolve/symbolTable.ts';
import type { ExactObject, ExactValue, Frame } from './exactValue.ts';

/** Returns true for a field of an object whose origin is unknown, or whose creator calls its setter. */
export function mayBeReplaced({ name, owner }: Declaration, { instanceOf, calls }: Frame): boolean {
  if (owner === undefined || owner !== instanceOf || /^[A-Z_\d]+$/.test(name)) return false;
  const creator = calls?.find((entered) => entered.name === owner)?.caller.file.scopes;
  const setters = [`${name}=`, `set${name.charAt(0).toUpperCase()}${name.slice(1)}`];
  return creator === undefined || setters.some((setter) => creator.getCalls(setter).length > 0);
}

/** Returns true if the file assigns this member of a variable. */
export function isAssigned({ object, name }: MemberAccess, { file: { scopes } }: Frame): boolean {
  const calls = scopes.getDeclarations(object).flatMap((variable) => scopes.getCallsOn(variable));
  return calls.some(({ callee }) => simpleName(callee) === `${name}=`);
}

export function isOwnMember({ object }: MemberAccess): boolean {
  return object.kind === 'reference' && selfReference.test(object.name);
}

export function acceptsCall({ parameter }: Declaration, call: Call): boolean {
  const [min, max] = parameter?.argumentCount ?? [0, Number.POSITIVE_INFINITY];
  return call.arguments.length >= min && call.arguments.length <= max;
}

export function getArgument(declaration: Declaration, call: Call): Expression | undefined {
  if (!declaration.parameter?.isVariadic) return findArgument(declaration, call.arguments);
  return {
    kind: 'sequence',
    items: call.arguments.slice(declaration.parameter.index).map(({ value }) => value),
  };
}

export function toObject(value: ExactValue): ExactObject | undefined {
  if (value?.kind === 'object') return value;
  if (value?.kind !== 'setting' || value.boundClass === undefined) return undefined;
  const { owner, frame } = value.boundClass;
  return { kind: 'object', owner, frame: { ...frame, binding: { owner, prefix: value.key } } };
}

export function findFunctions({ owner, frame }: ExactObject, name: string): readonly Declaration[] {
  const { scopes } = frame.file;
  if (owner !== undefined) return scopes.getMembers(owner, name).filter(({ isFunction }) => isFunction);
  return scopes.getFunctions({ kind: 'reference', name, offset: scopes.getTopLevelOffset(name) });
}

/** A class that only groups nested classes has no members. */
export function declaresClass(name: string, { file: { scopes, externalSymbols } }: Frame): boolean {
  if (scopes.getMembers(name).length > 0) return true;
  // The search for headers also matches prose, such as "class name" in a comment.
  return (
    /^[A-Z]/.test(name) && !externalSymbols?.isImported(name) && scopes.getClassHeader(name) !== undefined
  );
}

/** Checks the owner in `Owner.member`. A header alone is no evidence, because it may be in a comment. */
export function declaresOwner(owner: string, member: string, frame: Frame): boolean {
  if (frame.file.scopes.getMembers(owner).length > 0) return true;
  return declaresClass(owner, frame) && declaresClass(member, frame);
}
