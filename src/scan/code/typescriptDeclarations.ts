/** What TypeScript and JavaScript declare and import, in the form of `program.ts`. */
import { isItself } from './callWords.ts';
import { anyOf, returned, written } from './declarations.ts';
import { choiceOf, elementOf, memberOf, type Note, reference, type Table } from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, named, part, textAt } from './nodes.ts';
import { extent, Places } from './places.ts';
import { type Declaration, type Expression, lastName, other } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

/** Members are known in their class, or in the object that a variable holds. */
const places = new Places({
  classes: 'class_declaration class abstract_class_declaration enum_declaration object',
  functions:
    'function_declaration function_expression generator_function generator_function_declaration arrow_function method_definition',
  blocks: 'statement_block for_statement for_in_statement program',
  nameOf: (class_) => field(class_, 'name')?.text ?? field(class_.parent, 'name')?.text,
});

const namedTypes = new Set(['interface_declaration', 'type_alias_declaration']);

export const notes: Table<Note> = {
  import_statement: imported,
  export_statement: exported,
  call_expression: (node, to) => {
    const module = required(node);
    if (module !== undefined) to.import({ module });
  },
  member_expression: (node, to) => {
    // Nest says by a constant what others say by an import.
    if (node.text === 'Transport.KAFKA') to.import({ module: '@nestjs/microservices/kafka' });
  },
  variable_declarator: variable,
  'public_field_definition field_definition': property,
  enum_assignment: (node, to, of) => {
    const place = places.classOf(node);
    to.declare({
      name: textAt(node, 'name'),
      ...place,
      type: place.owner,
      value: written(node, 'value', of),
    });
  },
  assignment_expression: assigned,
  for_in_statement: (node, to, of) => {
    const value = elementOf(of(field(node, 'right')), node.startIndex);
    bound(field(node, 'left'), { ...extent(node), value }, to, of);
  },
  'method_definition function_declaration generator_function_declaration': (node, to, of) =>
    to.declare({
      name: textAt(node, 'name'),
      ...places.scopeOf(node),
      type: field(node, 'return_type')?.text.replace(/^:\s*/, ''),
      value: gives(node, of),
      isFunction: true,
    }),
  // The members of an interface or an object type.
  property_signature: (node, to) => {
    const type = around(node, namedTypes);
    if (type !== undefined)
      to.declare({
        name: textAt(node, 'name'),
        from: node.startIndex,
        to: node.startIndex,
        owner: textAt(type, 'name'),
        type: typeOf(node),
      });
  },
  formal_parameters: (node, to, of) => parameters(named(node), node.parent, to, of),
  arrow_function: (node, to, of) => {
    // `topic => …`
    const only = field(node, 'parameter');
    if (only !== undefined) parameters([only], node, to, of);
  },
};

function imported(node: KnownNode, to: Notes): void {
  const clause = childOf(node, 'import_clause') ?? childOf(node, 'import_require_clause');
  const module = (field(node, 'source') ?? part(clause, 'source'))?.text.slice(1, -1) ?? '';
  to.import({ module });
  for (const child of named(clause)) {
    if (child.type === 'identifier') to.import({ module, local: child.text });
    if (child.type === 'namespace_import') to.import({ module, local: textAt(child, 0) });
    for (const one of child.type === 'named_imports' ? named(child) : []) {
      const name = textAt(one, 'name');
      to.import({ module: `${module}/${name}`, local: field(one, 'alias')?.text ?? name });
    }
  }
}

/** What a file exports under another name than its own, and what it passes on from another file. */
function exported(node: KnownNode, to: Notes, of: ReadExpression): void {
  const module = field(node, 'source')?.text.slice(1, -1);
  const isDefault = node.children.some(({ type }) => type === 'default');
  const value = field(node, 'value') ?? part(field(node, 'declaration'), 'name');
  if (isDefault) to.declare({ name: 'default', ...places.scopeOf(node), value: of(value) });
  const clause = childOf(node, 'export_clause');
  if (module !== undefined && clause === undefined)
    to.import({ module, local: part(childOf(node, 'namespace_export'), 0)?.text });
  for (const one of named(clause)) {
    const name = textAt(one, 'name');
    const local = field(one, 'alias')?.text ?? name;
    if (module !== undefined) to.import({ module: `${module}/${name}`, local });
    else if (local !== name)
      to.declare({ name: local, ...places.scopeOf(node), value: of(field(one, 'name')) });
  }
}

/** The module of a `require`, of an import while the program runs, and of a member of either. */
function required(node: KnownNode | undefined): string | undefined {
  if (node?.type === 'await_expression' || node?.type === 'parenthesized_expression')
    return required(named(node)[0]);
  if (node?.type === 'member_expression') {
    const module = required(field(node, 'object'));
    return module === undefined ? undefined : `${module}/${textAt(node, 'property')}`;
  }
  if (node?.type !== 'call_expression' || !/^(?:require|import)$/.test(textAt(node, 'function')))
    return undefined;
  const argument = part(field(node, 'arguments'), 0);
  return argument?.type === 'string' ? argument.text.slice(1, -1) : undefined;
}

function variable(node: KnownNode, to: Notes, of: ReadExpression): void {
  const name = field(node, 'name');
  const value = field(node, 'value');
  const module = required(value);
  if (module === undefined) {
    const type = typeOf(node) ?? nestClientType(value?.text ?? '');
    bound(name, { ...places.scopeOf(node), type, ...writtenValue(value, of) }, to, of);
    return;
  }
  if (name?.type === 'identifier') to.import({ module, local: name.text });
  for (const one of name?.type === 'object_pattern' ? named(name) : []) {
    const key = field(one, 'key')?.text ?? one.text;
    to.import({ module: `${module}/${key}`, local: field(one, 'value')?.text ?? one.text });
  }
}

function property(node: KnownNode, to: Notes, of: ReadExpression): void {
  const name = field(node, 'name') ?? field(node, 'property');
  const value = field(node, 'value');
  const type = nestClientType(node.text) ?? nestClientType(value?.text ?? '') ?? typeOf(node);
  to.declare({ name: name?.text ?? '', ...places.classOf(node), type, ...writtenValue(value, of) });
}

function writtenValue(
  value: KnownNode | undefined,
  of: ReadExpression,
): Pick<Declaration, 'value' | 'isFunction'> {
  if (value === undefined) return {};
  return { value: of(value), isFunction: places.functions.has(value.type) ? true : undefined };
}

/** `name = …` and `this.name = …`: another value for what is declared elsewhere. */
function assigned(node: KnownNode, to: Notes, of: ReadExpression): void {
  const left = field(node, 'left');
  const right = field(node, 'right');
  const target = of(left);
  const value = of(right);
  const exported_ = exportedName(left?.text ?? '');
  if (exported_ !== undefined) {
    to.declare({ name: exported_, ...places.scopeOf(node), value });
  } else if (target.kind === 'member' && isItself.test(lastName(target.of) ?? '')) {
    const type = nestClientType(right?.text ?? '');
    to.declare({ name: target.name, ...places.classOf(node), type, value });
  } else if (target.kind === 'member') {
    to.assignMember(target, value);
  } else if (target.kind === 'reference' && value.kind !== 'other') {
    to.declare({ name: target.name, ...places.functionOf(node), value, isAssignment: true });
  }
}

/** `module.exports = …` is the default, `exports.ORDERS = …` and `module.exports.ORDERS = …` have a name. */
function exportedName(left: string): string | undefined {
  return left === 'module.exports' ? 'default' : /^(?:module\.)?exports\.(\w+)$/.exec(left)?.[1];
}

function parameters(
  all: readonly KnownNode[],
  function_: KnownNode | undefined,
  to: Notes,
  of: ReadExpression,
): void {
  if (function_ === undefined || !places.functions.has(function_.type)) return;
  const called = nameOf(function_);
  const { owner } = places.classOf(function_);
  const isConstructor = called === 'constructor';
  for (const [index, one] of all.entries()) {
    const isProperty = childOf(one, 'accessibility_modifier') !== undefined || /^readonly\b/.test(one.text);
    const of_ = isConstructor ? owner : called;
    const whole = {
      ...extent(function_),
      owner: isProperty ? (owner ?? '') : undefined,
      type: nestClientType(one.text) ?? typeOf(one),
      value: anyOf(written(one, 'value', of), handedOver(callWith(function_, of), index)),
      parameter: of_ === undefined ? undefined : { of: of_, index },
    };
    // JavaScript's parameters are bare patterns.
    const pattern = field(one, 'pattern') ?? one;
    if (pattern.type !== 'object_pattern') {
      bound(pattern, whole, to, of);
      continue;
    }
    // Taken apart: the whole has a name that nobody writes.
    const value = reference(`parameter ${one.startIndex}`, one.startIndex);
    to.declare({ name: value.name, ...whole });
    bound(pattern, { ...extent(function_), value }, to, of);
  }
}

/** The name by which a function is called. */
function nameOf(function_: KnownNode): string | undefined {
  const own = field(function_, 'name')?.text;
  const above = function_.parent;
  if (own !== undefined || above === undefined) return own;
  if (above.type === 'pair') return field(above, 'key')?.text;
  const isHeld = above.type === 'variable_declarator' || above.type === 'public_field_definition';
  return isHeld ? field(above, 'name')?.text : undefined;
}

/** Declares what a pattern binds: a name, or parts of the value. */
function bound(
  pattern: KnownNode | undefined,
  whole: Omit<Declaration, 'name'>,
  to: Notes,
  of: ReadExpression,
): void {
  const { from, to: end, value } = whole;
  const part_ = (name: string) => ({
    from,
    to: end,
    value: value === undefined ? other : memberOf(value, name, pattern?.startIndex ?? 0),
  });
  switch (pattern?.type) {
    case 'identifier':
    case 'shorthand_property_identifier_pattern':
      to.declare({ name: pattern.text, ...whole });
      break;
    case 'object_pattern':
      for (const one of named(pattern)) {
        const key = field(one, 'key') ?? field(one, 'left') ?? one;
        bound(field(one, 'value') ?? one, part_(key.text), to, of);
      }
      break;
    case 'array_pattern':
      for (const [index, one] of named(pattern).entries()) bound(one, part_(String(index)), to, of);
      break;
    case 'assignment_pattern':
    case 'object_assignment_pattern': {
      const either = choiceOf([value ?? other, of(field(pattern, 'right'))]);
      bound(field(pattern, 'left'), { ...whole, value: either }, to, of);
      break;
    }
  }
}

/** What a function gives back. */
export function gives(node: KnownNode, of: ReadExpression): Expression {
  const body = field(node, 'body');
  const isBlock = body?.type === 'statement_block';
  return choiceOf(isBlock ? returned(node, 'return_statement', places, of) : [of(body)]);
}

/** The type that is written at a declaration. */
export function typeOf(node: KnownNode): string | undefined {
  return field(node, 'type')?.text.replace(/^[?!]?:\s*/, '') || undefined;
}

const kafkaTransport = /Transport\.KAFKA|@Inject\([^)]*kafka/i;
const clientProxy = /\bClientProxy\b|@Client\(|^ClientProxyFactory\.create\(/;
/** A longer text is a whole module, not the declaration of a client. */
const maxClientLength = 1000;

/** NestJS has one client type for all brokers. A decorator or the factory's arguments identify Kafka. */
function nestClientType(text: string): 'ClientKafka' | undefined {
  const isKafka = text.length < maxClientLength && clientProxy.test(text) && kafkaTransport.test(text);
  return isKafka ? 'ClientKafka' : undefined;
}
