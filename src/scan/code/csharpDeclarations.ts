/** What C# declares and imports, as the declarations of `program.ts`. */
import { assignedTo, attributeClass, bodyOf, nameOf, places, returnedBy, typeOf } from './csharpNodes.ts';
import { anyOf, argumentCountOf, keysAndValues } from './declarations.ts';
import { choiceOf, memberOf, type Note, type Table } from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, named, textAt } from './nodes.ts';
import { extent, wholeFile } from './places.ts';
import { simpleType } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

export const notes: Table<Note> = {
  using_directive: (node, to) => to.import({ module: textAt(node, -1), local: field(node, 'name')?.text }),
  'file_scoped_namespace_declaration namespace_declaration': (node, to) => {
    const module = textAt(node, 'name');
    to.package(module);
    // A program's own namespace is at hand without being imported.
    to.import({ module });
  },
  'qualified_name generic_name attribute identifier': said,
  variable_declaration: variables,
  property_declaration: property,
  assignment_expression: assigned,
  foreach_statement: loop,
  parameter_list: (node, to, of) => parameters(named(node), node.parent, to, of),
  implicit_parameter: (node, to, of) => parameters([node], node.parent, to, of),
  attribute_argument_list: (node, to, of) => {
    // `[SentTo(Topic = "orders")]` sets a property.
    const made = of(node);
    for (const { name, value } of made.kind === 'call' ? made.arguments : [])
      if (name !== undefined) to.declare({ name, ...wholeFile, owner: attributeClass(node.parent), value });
  },
  'method_declaration local_function_statement': (node, to, of) =>
    to.declare({
      name: nameOf(field(node, 'name')),
      ...places.scopeOf(node),
      owner: extendedType(node) ?? places.scopeOf(node).owner,
      type: typeOf(field(node, 'returns') ?? field(node, 'type')),
      value: bodyOf(node) && choiceOf(returnedBy(node).map(of)),
      isFunction: true,
      isAbstract: bodyOf(node) === undefined,
    }),
};

/**
 * Namespaces may be imported for a whole project, in another file: a type, an attribute or a method that says
 * Kafka in its name is as good as an import.
 */
function said(node: KnownNode, to: Notes): void {
  const { type, text, parent } = node;
  if (parent === undefined || !/kafka/i.test(text)) return;
  const isType = field(parent, 'type')?.id === node.id || parent.type === 'base_list';
  const isMethod =
    parent.type === 'member_access_expression' && parent.parent?.type === 'invocation_expression';
  if (type !== 'identifier' || isType || isMethod) to.import({ module: text.replace(/[<(].*$/s, '') });
}

function variables(node: KnownNode, to: Notes, of: ReadExpression): void {
  for (const one of named(node).filter(({ type }) => type === 'variable_declarator')) {
    const value = assignedTo(one);
    to.declare({
      name: textAt(one, 'name'),
      ...places.scopeOf(node),
      type: typeOf(field(node, 'type')),
      value: value && of(value),
    });
  }
}

function property(node: KnownNode, to: Notes, of: ReadExpression): void {
  const value = field(node, 'value');
  const values = value === undefined ? named(field(node, 'accessors')).flatMap(returnedBy) : [value];
  to.declare({
    name: textAt(node, 'name'),
    ...places.classOf(node),
    type: typeOf(field(node, 'type')),
    value: anyOf(...values.map(of)),
    isAbstract: named(node).some(({ type, text }) => type === 'modifier' && text === 'abstract'),
  });
}

/**
 * `name = …`: another value for what is declared elsewhere, a member of the class or a variable of the
 * function.
 */
function assigned(node: KnownNode, to: Notes, of: ReadExpression): void {
  const left = field(node, 'left');
  const value = of(field(node, 'right'));
  if (left === undefined || node.parent?.type === 'initializer_expression') return;
  if (left.type === 'member_access_expression' && textAt(left, 'expression') === 'this') {
    to.declare({ name: nameOf(field(left, 'name')), ...places.classOf(node), value });
  } else if (left.type === 'member_access_expression') {
    to.assignMember(
      memberOf(of(field(left, 'expression')), nameOf(field(left, 'name')), left.startIndex),
      value,
    );
  } else if (left.type === 'identifier') {
    const place = isMember(node, left.text) ? places.classOf(node) : places.functionOf(node);
    to.declare({ name: left.text, ...place, value });
  }
}

function isMember(node: KnownNode, name: string): boolean {
  const class_ = around(node, places.classes);
  return named(class_ && field(class_, 'body')).some((one) => {
    if (one.type === 'property_declaration') return textAt(one, 'name') === name;
    const variables_ = one.type === 'field_declaration' ? childOf(one, 'variable_declaration') : undefined;
    return named(variables_).some((variable) => textAt(variable, 'name') === name);
  });
}

/** `foreach (var topic in topics)`, `foreach (var (topic, handler) in handlers)`. */
function loop(node: KnownNode, to: Notes, of: ReadExpression): void {
  const left = field(node, 'left');
  const [keys, values] = keysAndValues(of(field(node, 'right')), node.startIndex);
  const isPair = left?.type === 'tuple_pattern';
  to.declare({
    name: isPair ? textAt(left, 0) : (left?.text ?? ''),
    ...extent(node),
    value: isPair ? keys : values,
  });
  if (isPair) to.declare({ name: textAt(left, 1), ...extent(node), value: values });
}

/** `IServiceCollection` for the extension method `AddBus(this IServiceCollection services)`. */
function extendedType(method: KnownNode): string | undefined {
  const first = named(field(method, 'parameters'))[0];
  return first?.text.startsWith('this ') === true ? simpleType(textAt(first, 'type')) : undefined;
}

function parameters(
  all: readonly KnownNode[],
  function_: KnownNode | undefined,
  to: Notes,
  of: ReadExpression,
): void {
  if (function_ === undefined) return;
  const isLambda = function_.type === 'lambda_expression';
  const called = nameOf(field(function_, 'name'));
  // The receiver of an extension method is not among the arguments of its calls.
  const shift = extendedType(function_) === undefined ? 0 : 1;
  const written = all.filter(({ type }) => type === 'parameter');
  const optionalCount = written.filter((one) => assignedTo(one) !== undefined).length;
  const isVariadic = /\bparams\s/.test(all[0]?.parent?.text ?? '');
  const argumentCount = isVariadic
    ? undefined
    : argumentCountOf(written.length - shift, optionalCount, false);
  for (const [index, one] of all.entries()) {
    const fallback = assignedTo(one);
    const declaration = {
      name: one.type === 'implicit_parameter' ? one.text : textAt(one, 'name'),
      ...extent(function_),
      type: typeOf(field(one, 'type')),
      value: fallback === undefined ? handedOver(callWith(function_, of), index) : of(fallback),
      parameter: isLambda ? undefined : { of: called, index: index - shift, argumentCount },
    };
    to.declare(declaration);
    // A record's parameters are its properties.
    if (places.classes.has(function_.type)) to.declare({ ...declaration, owner: called });
  }
}
