/** Finds the parts of a message that an expression reads, such as `value.customer.name`. */
import { parseExpression } from './expression.ts';
import { accessOperators, type CelNode, childNodes, isNumber, loopMacros } from './expressionTree.ts';

const roots = ['key', 'value', 'headers', 'schema'] as const;

/** A step is a field name, or null for any item, as in `items[0]` or a loop over `items`. */
export interface FieldReference {
  readonly root: (typeof roots)[number];
  readonly steps: readonly (string | null)[];
}

export interface FieldReferences {
  /** The references with at least one field name. */
  readonly named: readonly FieldReference[];
  /** The references whose presence is tested, with `has()` or with `"name" in PARENT`. */
  readonly guarded: readonly FieldReference[];
  /** The references that are compared or computed with a number. */
  readonly numeric: readonly FieldReference[];
}

/** The reference of each variable. It is undefined for the variable of a loop over a computed list. */
type Scope = ReadonlyMap<unknown, FieldReference | undefined>;

const numericOperators: readonly string[] = ['==', '!=', '<', '<=', '>', '>=', 'in', '+', '-', '*', '/', '%'];

/** @throws if the expression cannot be parsed */
export function findFieldReferences(expression: string): FieldReferences {
  const named: FieldReference[] = [];
  const guarded: FieldReference[] = [];
  const numeric: FieldReference[] = [];
  const visit = (node: CelNode, scope: Scope): void => {
    const children = childNodes(node.args);
    const reference = resolve(node, scope) ?? resolveHeaderLookup(node, scope);
    // The parents of a path are visited too, so each name is the last step of one reference.
    if (node.op !== 'id' && typeof reference?.steps.at(-1) === 'string') named.push(reference);
    const tested = resolvePresenceTest(node, scope);
    if (tested !== undefined) guarded.push(tested);
    if (numericOperators.includes(node.op) && children.some(isNumber)) {
      numeric.push(...children.flatMap((child) => resolve(child, scope) ?? []));
    }
    const [receiver, variable, ...body] = children;
    if (receiver !== undefined && body.length > 0 && loopMacros.includes(methodName(node))) {
      visit(receiver, scope);
      const loopScope = new Map(scope).set(variable?.args, append(resolve(receiver, scope), null));
      for (const child of body) visit(child, loopScope);
    } else {
      for (const child of children) visit(child, scope);
    }
  };
  visit(parseExpression(expression), new Map(roots.map((root) => [root, { root, steps: [] }])));
  return { named, guarded, numeric };
}

function resolve({ op, args }: CelNode, scope: Scope): FieldReference | undefined {
  if (op === 'id') return scope.get(args);
  if (!accessOperators.includes(op)) return undefined;
  const [owner, name] = args as readonly [CelNode, string | CelNode];
  return append(resolve(owner, scope), typeof name === 'string' ? name : (stringLiteral(name) ?? null));
}

/** Resolves `headers.all("name")` and `"name" in headers`. */
function resolveHeaderLookup(node: CelNode, scope: Scope): FieldReference | undefined {
  const children = childNodes(node.args);
  const [owner, argument] = node.op === 'in' ? children.toReversed() : children;
  const name = stringLiteral(argument);
  const isLookup = (node.op === 'in' || methodName(node) === 'all') && name !== undefined;
  const reference = isLookup && owner?.op === 'id' ? resolve(owner, scope) : undefined;
  return reference?.root === 'headers' && reference.steps.length === 0
    ? append(reference, name ?? null)
    : undefined;
}

function resolvePresenceTest({ op, args }: CelNode, scope: Scope): FieldReference | undefined {
  const [first, second] = childNodes(args);
  if (first && op === 'call' && Array.isArray(args) && args[0] === 'has') return resolve(first, scope);
  const name = stringLiteral(first);
  return second && op === 'in' && name !== undefined ? append(resolve(second, scope), name) : undefined;
}

function append(parent: FieldReference | undefined, step: string | null): FieldReference | undefined {
  return parent && { root: parent.root, steps: [...parent.steps, step] };
}

function methodName({ op, args }: CelNode): unknown {
  return op === 'rcall' && Array.isArray(args) ? args[0] : undefined;
}

function stringLiteral(node: CelNode | undefined): string | undefined {
  return node?.op === 'value' && typeof node.args === 'string' ? node.args : undefined;
}
