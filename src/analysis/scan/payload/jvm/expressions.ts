/** Reads calls, class literals and variables in the bodies of Java and Kotlin methods. */
import { childAt, findChild, namedChildren, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type JvmClass, type JvmMethod, type JvmVariable, listScopes } from './jvmClass.ts';
import { type JvmType, parseType } from './jvmType.ts';

/** A call of a method or a constructor. */
export interface JvmCall {
  readonly node: SyntaxNode;
  /** The name of the method, or the simple name of the class. */
  readonly name: string;
  readonly receiver: SyntaxNode | undefined;
  readonly arguments: readonly SyntaxNode[];
  /** The text of the first type argument. */
  readonly typeArgument: string | undefined;
}

const callTypes = ['method_invocation', 'object_creation_expression', 'call_expression', 'binary_expression'];

export function listCalls(body: SyntaxNode | undefined): readonly JvmCall[] {
  return body?.descendants(callTypes).flatMap((node) => readCall(node) ?? []) ?? [];
}

export function readCall(node: SyntaxNode): JvmCall | undefined {
  const typeArgument = childAt(findChild(node, 'type_arguments'), 0)?.text;
  const call = { node, arguments: listArguments(node), typeArgument, receiver: undefined };
  switch (node.type) {
    case 'method_invocation':
      return { ...call, name: textAt(node, 'name'), receiver: node.field('object') };
    case 'object_creation_expression':
      return { ...call, name: /(\w+)\s*(?:<|$)/.exec(textAt(node, 'type'))?.[1] ?? '' };
    case 'call_expression':
      return { ...call, ...readCallee(childAt(node, 0)) };
    case 'binary_expression':
      return readComparisonAsCall(node);
    default:
      return undefined;
  }
}

function readCallee(callee: SyntaxNode | undefined): Pick<JvmCall, 'name' | 'receiver'> {
  if (callee?.type !== 'navigation_expression') return { name: callee?.text ?? '', receiver: undefined };
  return { name: textAt(callee, -1), receiver: childAt(callee, 0) };
}

/** The Kotlin grammar can parse `read<Order>(text)` as two comparisons. */
function readComparisonAsCall(node: SyntaxNode): JvmCall | undefined {
  const [left, right] = node.named;
  const isCall = node.children[1]?.type === '>' && left?.children[1]?.type === '<';
  if (!isCall || right?.type !== 'parenthesized_expression') return undefined;
  return { node, ...readCallee(childAt(left, 0)), arguments: right.named, typeArgument: textAt(left, 1) };
}

export function listArguments(call: SyntaxNode): readonly SyntaxNode[] {
  const kotlinList = findChild(call, 'value_arguments');
  if (kotlinList === undefined) return namedChildren(findChild(call, 'argument_list'));
  return kotlinList.named.flatMap((argument) => childAt(argument, -1) ?? []);
}

/** Reads `Order.class`, `Order::class.java` and `new TypeReference<List<Order>>() {}`. */
export function readClassLiteral(node: SyntaxNode | undefined, scope: JvmClass): JvmType | undefined {
  const text = node?.text ?? '';
  const literal = /^([\w.<>[\]]+?)(?:\.class|::class(?:\.java)?|\.serializer\(\))$/.exec(text);
  const token = /^(?:new\s|object\s*:|jackson)\s*[\w.]*Type(?:Ref|Reference|Token)<([^(]+)>\s*\(/.exec(text);
  return parseType((literal ?? token)?.[1], scope);
}

/** Returns the operand of parentheses, a cast or Kotlin's `!!` and `?:`. */
export function unwrapExpression(node: SyntaxNode): SyntaxNode {
  let inner = node;
  for (;;) {
    const isWrapper =
      /^(?:parenthesized|as|unary)_expression$/.test(inner.type) || inner.children[1]?.type === '?:';
    const operand = inner.type === 'cast_expression' ? inner.field('value') : isWrapper && childAt(inner, 0);
    if (!operand) return inner;
    inner = operand;
  }
}

/** Returns the name in `order` or `this.order`. */
export function getVariableName(node: SyntaxNode | undefined): string | undefined {
  return /^(?:this\.)?(\w+)$/.exec(node?.text ?? '')?.[1];
}

/** Returns the local variables in source order. The initializer of a loop variable is the collection. */
export function listLocals({ body, owner }: JvmMethod): readonly JvmVariable[] {
  const nodes = body?.descendants(['variable_declarator', 'enhanced_for_statement', 'variable_declaration']);
  return (nodes ?? []).map((node) => {
    const local = { node, annotations: [], modifiers: [] };
    if (node.type !== 'variable_declaration') {
      const type = parseType((node.field('type') ?? node.parent?.field('type'))?.text, owner);
      return { ...local, name: textAt(node, 'name'), type, initializer: node.field('value') };
    }
    const initializer = /^(?:=|in)$/.test(node.next?.type ?? '') ? node.next?.next : undefined;
    return { ...local, name: textAt(node, 0), type: parseType(childAt(node, 1)?.text, owner), initializer };
  });
}

/** Returns the declaration of the variable that an expression names. */
export function findVariable(use: SyntaxNode | undefined, method: JvmMethod): JvmVariable | undefined {
  const name = getVariableName(use);
  if (use === undefined || name === undefined) return undefined;
  const fields = listScopes(method.owner).flatMap((scope) => scope.fields);
  const locals = listLocals(method).filter(({ node }) => node.startIndex < use.startIndex);
  const visible = use.text === name ? [...locals.toReversed(), ...method.parameters, ...fields] : fields;
  return visible.find((variable) => variable.name === name);
}

/** Returns the text of a node without its comments. */
export function getCode(node: SyntaxNode | undefined): string {
  return (node?.text ?? '').replaceAll(/("(?:[^"\\\n]|\\.)*")|\/\/.*|\/\*[\s\S]*?\*\//g, '$1');
}
