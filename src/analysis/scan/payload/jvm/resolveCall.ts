/** Finds the method that a call invokes, and the class to which a call converts its argument. */
import { childAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { ClassIndex } from './classIndex.ts';
import { findVariable, type JvmCall, readCall, readClassLiteral } from './expressions.ts';
import { isAbstract, type JvmClass, type JvmMethod, listScopes } from './jvmClass.ts';
import { type JvmType, parseType } from './jvmType.ts';

const parserPattern = /^(?:parse|convert|deserial|decode|fromJson|mapTo|treeToValue|to[A-Z])/;

/** Returns the method that a call invokes, if the workspace has exactly one candidate. */
export function findCallee(call: JvmCall, caller: JvmMethod, index: ClassIndex): JvmMethod | undefined {
  const { receiver } = call;
  const ancestors = index
    .listAncestors({ declared: caller.owner, arguments: [] })
    .map(({ declared }) => declared);
  let owners: readonly JvmClass[] = [...listScopes(caller.owner), ...ancestors];
  if (receiver !== undefined && receiver.text !== 'this') {
    const variable = findVariable(receiver, caller);
    const type =
      variable?.type ??
      (/^[A-Z]\w*$/.test(receiver.text) ? parseType(receiver.text, caller.owner) : undefined);
    const declared = type && index.resolve(type);
    if (declared === undefined) return undefined;
    const implementations = isAbstract(declared) ? index.listSubclasses(declared) : [];
    owners = implementations.length === 1 ? implementations : [declared];
  }
  const matches = ({ name, parameters }: JvmMethod): boolean =>
    name === call.name && parameters.length === call.arguments.length;
  const candidates = owners.find(({ methods }) => methods.some(matches))?.methods.filter(matches) ?? [];
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Returns the name of a lambda's first parameter. */
export function getLambdaParameter(lambda: SyntaxNode): string {
  const parameters =
    lambda.field('parameters') ?? lambda.named.find(({ type }) => type === 'lambda_parameters');
  return parameters?.descendants(['identifier'])[0]?.text ?? 'it';
}

export function findTargetType(call: JvmCall, method: JvmMethod): JvmType | undefined {
  const { owner } = method;
  const reader = call.receiver && readCall(call.receiver);
  const candidates = [...call.arguments, ...(reader?.name === 'readerFor' ? reader.arguments : [])];
  const literal = candidates.map((argument) => readClassLiteral(argument, owner)).find(Boolean);
  if (literal !== undefined) return literal;
  const isParser = /^read/.test(call.name) || parserPattern.test(call.name);
  if (call.typeArgument !== undefined) return isParser ? parseType(call.typeArgument, owner) : undefined;
  // Java's diamond and Kotlin's reified parameter take the type from the place that receives the result.
  const hasDiamond = call.arguments.some((argument) =>
    (findVariable(argument, method)?.initializer ?? argument).text.includes('TypeReference<>'),
  );
  if (
    !hasDiamond &&
    !(
      call.arguments.length === 1 &&
      /^(?:readValue|convertValue|treeToValue|decodeFromString)$/.test(call.name)
    )
  )
    return undefined;
  const { parent } = call.node;
  if (/^(?:return_|function_body)/.test(parent?.type ?? '')) return method.returnType;
  if (parent?.type.startsWith('assignment')) return findVariable(parent.named[0], method)?.type;
  if (hasDiamond) return parseType(parent?.parent?.field('type')?.text, owner);
  const declaration = parent?.named.find(({ type }) => type === 'variable_declaration');
  return parseType(childAt(declaration, 1)?.text, owner);
}
