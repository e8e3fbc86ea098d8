/**
 * Finds the wrappers that a file declares, and the calls that it makes to the wrappers of other files. See
 * `Wrapper`.
 */

import { addTo } from '../../base/multimap.ts';
import { applyPath } from './access.ts';
import { isItself, textType } from './callWords.ts';
import type { OpenFile } from './crossFileResolver.ts';
import { rootOf } from './outside.ts';
import { type Call, type Expression, type HandedOver, type Instance, lastName } from './program.ts';
import { classesOf } from './projectClasses.ts';
import type { Place, Purpose } from './rules.ts';
import { argumentFor } from './scopes.ts';
import { sinkId, type Wrapper } from './sinks.ts';
import type { Types } from './types.ts';

/** Names of untyped receivers that are taken for the project's Kafka wrapper. */
const messagingName = /kafka|producer|publisher|bus$|broker/i;

/** Returns undefined if no other file can call the function. */
export function wrapperFor(
  { view: { path, family }, scopes, outside }: OpenFile,
  { to, access }: HandedOver,
  purpose: Purpose,
): Wrapper | undefined {
  const name = to.parameter?.of;
  const owner = scopes.homeOf(to) ?? undefined;
  if (
    name === undefined ||
    isItself.test(name) ||
    (owner === undefined && family === 'javascript' && !scopes.mayExport(name))
  )
    return undefined;
  const isTyped = family === 'jvm' || family === 'csharp';
  if (isTyped && access.length === 0 && !textType.test(`${to.name} ${to.type || 'String'}`)) return undefined;
  const supertypes = owner === undefined ? [] : scopes.supertypesOf(owner);
  return {
    kind: 'wrapper',
    path,
    name,
    owner,
    supertypes: supertypes.filter((type) => outside.instancesOf(type).length > 0),
    isExtension: isTyped && owner !== undefined && scopes.headerOf(owner) === undefined,
    parameter: { name: to.name, parameter: to.parameter },
    parameterCount: scopes.parametersOf(name).filter(({ from }) => from === to.from).length,
    access,
    purpose,
  };
}

/**
 * The arguments that the file passes to wrappers of other files. `matchedByRules` has the offsets of calls.
 */
export function wrapperArguments(
  file: OpenFile,
  types: Types,
  wrappers: readonly Wrapper[],
  matchedByRules: ReadonlySet<number | undefined>,
): readonly Place[] {
  const byName = new Map<string, Wrapper[]>();
  for (const wrapper of wrappers) addTo(byName, wrapper.name, wrapper);
  return file.program.calls.flatMap((call) =>
    (byName.get(lastName(call.callee) ?? '') ?? []).flatMap((wrapper): readonly Place[] => {
      const argument = argumentFor(wrapper.parameter, call.arguments);
      // A rule describes the overloads of a method better than the analysis of their code.
      if (matchedByRules.has(call.at) && !/topic/i.test(wrapper.parameter.name)) return [];
      if (argument === undefined || !isCallOf(call, wrapper, file, types)) return [];
      const { name, owner, path, access, purpose } = wrapper;
      return [
        {
          value: applyPath(argument, access, call.at),
          through: { name: owner === undefined ? name : `${owner}.${name}`, path },
          use: { at: call.at, ...purpose, supplies: sinkId(wrapper) },
        },
      ];
    }),
  );
}

function isCallOf(call: Call, wrapper: Wrapper, file: OpenFile, types: Types): boolean {
  const { callee } = call;
  const { owner, supertypes } = wrapper;
  const { scopes, outside } = file;
  const isDeclaredThere = (name: string, next?: string): boolean =>
    outside.meantBy(name, next).some(({ path }) => path === wrapper.path);
  if (owner === undefined) {
    const root = rootOf(callee);
    return (
      root !== undefined && isDeclaredThere(root.name, callee.kind === 'member' ? callee.name : undefined)
    );
  }
  const isOwnerType = (type: string): boolean =>
    type === owner ? isDeclaredThere(type) : supertypes.includes(type) && outside.meantBy(type).length > 0;
  if (callee.kind !== 'member' || isOwnObject(callee.of)) {
    if (callee.kind === 'reference' && scopes.functionsOf(callee).length > 0) return false;
    const isInherited = scopes.supertypesOf(scopes.classAt(call.at) ?? '').some(isOwnerType);
    return isInherited || (callee.kind === 'reference' && isDeclaredThere(callee.name));
  }
  const written = types.typesOf(callee.of);
  const receiverName = lastName(callee.of) ?? '';
  if (wrapper.isExtension)
    return written.length === 0 || written.includes(owner) || callee.of.kind === 'call';
  if ((written.length > 0 ? written : [receiverName]).some(isOwnerType)) return true;
  // On the JVM, a written type settles the question, and resolving the receiver would open more files.
  if (file.view.family === 'jvm' && callee.of.kind !== 'call' && written.length > 0) return false;
  const classes = classesOf(file, callee.of);
  if (classes.length > 0) return classes.some((instance) => hasMethod(instance, wrapper, file));
  const isUnknown = written.length === 0 && !outside.isImported(receiverName);
  return isUnknown && /topic/i.test(wrapper.parameter.name) && messagingName.test(receiverName);
}

function isOwnObject(receiver: Expression): boolean {
  return receiver.kind === 'reference' && isItself.test(receiver.name);
}

/**
 * Whether the class is the wrapper's own, extends it, or is an interface that the wrapper's class implements.
 */
function hasMethod({ path, owner }: Instance, wrapper: Wrapper, { view, outside }: OpenFile): boolean {
  if (owner === wrapper.owner && path === wrapper.path) return true;
  if (wrapper.supertypes.includes(owner)) return true;
  const isMatch = outside.inspect(path, ({ scopes }) => {
    const methods = scopes.membersIn(owner, wrapper.name);
    if (view.family !== 'go')
      return methods.length === 0 && scopes.supertypesOf(owner).includes(wrapper.owner ?? '');
    // Go declares the methods of a struct in any file of its package, and a type implements an interface
    // without naming it.
    if (methods.length === 0) return owner === wrapper.owner;
    const parameters = scopes.parametersOf(wrapper.name).filter((one) => scopes.homeOf(one) === owner);
    return (
      methods.every(({ isAbstract }) => isAbstract === true) && parameters.length === wrapper.parameterCount
    );
  });
  return isMatch === true;
}
