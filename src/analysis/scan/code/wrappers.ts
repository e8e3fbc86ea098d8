/**
 * A wrapper is a project function that passes a parameter to Kafka as a topic name. This module finds the
 * wrappers that a file declares, and the file's calls to wrappers in other files. See `WrapperSink`.
 */

import { selfReference, stringLikeType } from './callPatterns.ts';
import { type Call, type Expression, type Instance, type ParameterValue, simpleName } from './program.ts';
import { resolveClasses } from './projectClasses.ts';
import { applyAccessPath } from './resolve/accessPath.ts';
import { findChainRoot } from './resolve/externalSymbols.ts';
import type { OpenFile } from './resolve/openFile.ts';
import { findArgument } from './resolve/symbolTable.ts';
import type { TypeResolver } from './resolve/typeResolver.ts';
import type { TopicSite, UsePurpose } from './rules.ts';
import { sinkId, type WrapperSink } from './sinks.ts';

/** An untyped receiver with such a name is assumed to be the project's Kafka wrapper. */
const messagingReceiverName = /kafka|producer|publisher|bus$|broker/i;

/** Returns undefined if no other file can call the function. */
export function createWrapperSink(
  { importContext: { path, family }, scopes, externalSymbols }: OpenFile,
  { declaration, access }: ParameterValue,
  purpose: UsePurpose,
): WrapperSink | undefined {
  const name = declaration.parameter?.functionName;
  const owner = scopes.getParameterOwner(declaration) ?? undefined;
  if (
    name === undefined ||
    selfReference.test(name) ||
    (owner === undefined && family === 'javascript' && !scopes.mayExport(name))
  )
    return undefined;
  const isTyped = family === 'jvm' || family === 'csharp';
  if (
    isTyped &&
    access.length === 0 &&
    !stringLikeType.test(`${declaration.name} ${declaration.type || 'String'}`)
  )
    return undefined;
  const supertypes = owner === undefined ? [] : scopes.getSupertypes(owner);
  return {
    kind: 'wrapper',
    path,
    name,
    owner,
    supertypes: supertypes.filter((type) => externalSymbols.resolveType(type).length > 0),
    isExtension: isTyped && owner !== undefined && scopes.getClassHeader(owner) === undefined,
    parameter: { name: declaration.name, parameter: declaration.parameter },
    parameterCount: scopes.getParameters(name).filter(({ from }) => from === declaration.from).length,
    access,
    purpose,
  };
}

/**
 * Returns the arguments that the file passes to wrappers of other files. `matchedByRules` has the offsets of
 * the calls that a rule already matched.
 */
export function findWrapperSites(
  file: OpenFile,
  types: TypeResolver,
  wrappers: readonly WrapperSink[],
  matchedByRules: ReadonlySet<number | undefined>,
): readonly TopicSite[] {
  const byName = Map.groupBy(wrappers, (wrapper) => wrapper.name);
  return file.program.calls.flatMap((call) =>
    (byName.get(simpleName(call.callee) ?? '') ?? []).flatMap((wrapper): readonly TopicSite[] => {
      const argument = findArgument(wrapper.parameter, call.arguments);
      // If a library rule already matched the call, prefer the rule. It handles overloaded methods better
      // than an analysis of the wrapper's code.
      const isCertain = wrapper.purpose.id !== undefined || /topic/i.test(wrapper.parameter.name);
      if (matchedByRules.has(call.offset) && !isCertain) return [];
      if (argument === undefined || !callsWrapper(call, wrapper, file, types)) return [];
      const { name, owner, path, access, purpose } = wrapper;
      return [
        {
          value: applyAccessPath(argument, access, call.offset),
          through: { name: owner === undefined ? name : `${owner}.${name}`, path },
          use: { offset: call.offset, ...purpose, supplies: sinkId(wrapper) },
        },
      ];
    }),
  );
}

function callsWrapper(call: Call, wrapper: WrapperSink, file: OpenFile, types: TypeResolver): boolean {
  const { callee } = call;
  const { owner, supertypes } = wrapper;
  const { scopes, externalSymbols } = file;
  const isDeclaredInWrapperFile = (name: string, memberName?: string): boolean => {
    // If no import is visible here, another function may have imported the wrapper and passed it on.
    const offset = externalSymbols.isImported(name, call.offset) ? call.offset : undefined;
    return externalSymbols.locateSymbol(name, memberName, offset).some(({ path }) => path === wrapper.path);
  };
  if (owner === undefined) {
    const root = findChainRoot(callee);
    return (
      root !== undefined &&
      isDeclaredInWrapperFile(root.name, callee.kind === 'member' ? callee.name : undefined)
    );
  }
  const isOwnerType = (type: string): boolean =>
    type === owner
      ? isDeclaredInWrapperFile(type)
      : supertypes.includes(type) && externalSymbols.locateSymbol(type).length > 0;
  if (callee.kind !== 'member' || isOwnObject(callee.object)) {
    const ownDeclarations = callee.kind === 'reference' ? scopes.getDeclarations(callee) : [];
    if (ownDeclarations.some(({ isFunction, parameter }) => isFunction || parameter)) return false;
    const isInherited = scopes.getSupertypes(scopes.classAt(call.offset) ?? '').some(isOwnerType);
    return isInherited || (callee.kind === 'reference' && isDeclaredInWrapperFile(callee.name));
  }
  const receiverTypes = types.getTypes(callee.object);
  const receiverName = simpleName(callee.object) ?? '';
  if (wrapper.isExtension)
    return receiverTypes.length === 0 || receiverTypes.includes(owner) || callee.object.kind === 'call';
  if ((receiverTypes.length > 0 ? receiverTypes : [receiverName]).some(isOwnerType)) return true;
  // In JVM languages, the declared type is enough to rule out the wrapper. Resolving the receiver would only
  // open more files.
  if (file.importContext.family === 'jvm' && callee.object.kind !== 'call' && receiverTypes.length > 0)
    return false;
  const classes = resolveClasses(file, callee.object);
  if (classes.length > 0) return classes.some((instance) => hasMethod(instance, wrapper, file));
  const isUnknown = receiverTypes.length === 0 && !externalSymbols.isImported(receiverName);
  return isUnknown && /topic/i.test(wrapper.parameter.name) && messagingReceiverName.test(receiverName);
}

function isOwnObject(receiver: Expression): boolean {
  return receiver.kind === 'reference' && selfReference.test(receiver.name);
}

/** Returns true if the class is the wrapper's class, extends it, or is an interface that it implements. */
function hasMethod(
  { path, owner }: Instance,
  wrapper: WrapperSink,
  { importContext, externalSymbols }: OpenFile,
): boolean {
  if (owner === wrapper.owner && path === wrapper.path) return true;
  if (wrapper.supertypes.includes(owner)) return true;
  const isMatch = externalSymbols.inspect(path, ({ scopes }) => {
    const methods = scopes.getMembers(owner, wrapper.name);
    if (importContext.family !== 'go')
      return methods.length === 0 && scopes.getSupertypes(owner).includes(wrapper.owner ?? '');
    // In Go, the methods of a struct can be in any file of its package, and a type implements an interface
    // implicitly.
    if (methods.length === 0) return owner === wrapper.owner;
    const parameters = scopes
      .getParameters(wrapper.name)
      .filter((parameter) => scopes.getParameterOwner(parameter) === owner);
    return (
      methods.every(({ isAbstract }) => isAbstract === true) && parameters.length === wrapper.parameterCount
    );
  });
  return isMatch === true;
}
