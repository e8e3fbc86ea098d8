/** How Java is read: its nodes as the expressions and declarations of `program.ts`. */
import { findsAnnotation, textType } from './callWords.ts';
import { argumentCountOf, assignment, enumEntry, returned, written } from './declarations.ts';
import {
  annotation,
  arms,
  binary,
  callOf,
  caseOf,
  choice,
  choiceOf,
  compared,
  construction,
  elementOf,
  firstOf,
  given,
  inner,
  joined,
  labelled,
  list,
  literal,
  member,
  method,
  name,
  reference,
  syntaxOf,
} from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import { injected } from './injected.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, fields, named, part, textAt } from './nodes.ts';
import { extent, Places } from './places.ts';
import { type Expression, other } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

const places = new Places({
  classes:
    'class_declaration interface_declaration enum_declaration record_declaration annotation_type_declaration',
  functions: 'method_declaration constructor_declaration lambda_expression',
  blocks: 'block for_statement enhanced_for_statement try_with_resources_statement program',
});

const elements = { element_value_pair: labelled('key', 'value') };
const argumentsOf = given('arguments', elements);
const elementsOf = given((list_) => list_, elements);

export const javaSyntax = syntaxOf({
  expressions: {
    string_literal: literal,
    'identifier type_identifier this super': name,
    field_access: member('object', 'field'),
    'scoped_identifier scoped_type_identifier method_reference': member(0, -1),
    'generic_type class_literal parenthesized_expression': inner(0),
    'expression_statement return_statement yield_statement': inner(0),
    'cast_expression array_creation_expression': inner('value'),
    'array_initializer element_value_array_initializer': list,
    ternary_expression: choice('consequence', 'alternative'),
    switch_expression: arms('body', 'switch_rule'),
    switch_rule: inner(-1),
    binary_expression: binary({ '+': joined, '==': compared }),
    switch_label: caseOf('switch_expression', 'condition', 0),
    assignment_expression: inner('right'),
    method_invocation: firstOf(annotationFound, method('object', 'name', argumentsOf)),
    object_creation_expression: construction('type', argumentsOf),
    explicit_constructor_invocation: constructorCall,
    'annotation marker_annotation': annotation('name', argumentsOf),
    // An annotation is an object, too, of the type that the program may have for it.
    annotation_argument_list: (node, of) =>
      callOf(of(field(node.parent, 'name')), elementsOf(node, of), node.startIndex, 'new'),
  },
  notes: {
    package_declaration: (node, to) => to.package(textAt(node, -1)),
    import_declaration: imported,
    'field_declaration constant_declaration local_variable_declaration': variables,
    resource: (node, to, of) =>
      to.declare({
        name: textAt(node, 'name'),
        ...places.scopeOf(node),
        type: typeOf(node),
        value: written(node, 'value', of),
      }),
    enhanced_for_statement: (node, to, of) =>
      to.declare({
        name: textAt(node, 'name'),
        ...extent(node),
        type: typeOf(node),
        value: elementOf(of(field(node, 'value')), node.startIndex),
      }),
    assignment_expression: assignment(places),
    formal_parameters: parameters,
    annotation_type_element_declaration: element,
    lambda_expression: lambda,
    enum_constant: enumEntry(places, 'name', argumentsOf),
    method_declaration: (node, to, of) =>
      to.declare({
        name: textAt(node, 'name'),
        ...places.scopeOf(node),
        type: typeOf(node),
        value: field(node, 'body') && resultOf(node, of),
        isFunction: true,
        isAbstract: field(node, 'body') === undefined,
      }),
  },
});

function imported(node: KnownNode, to: Notes): void {
  const module = textAt(node, 0);
  to.import({ module, local: childOf(node, 'asterisk') ? undefined : module.split('.').at(-1) });
}

function typeOf(node: KnownNode): string | undefined {
  const type = textAt(node, 'type');
  return type === 'var' ? undefined : type;
}

/**
 * Inlining a method for each call is expensive, so it is done only if the result can contain a topic name.
 */
function resultOf(method_: KnownNode, of: ReadExpression): Expression {
  const hasParameters = named(field(method_, 'parameters')).length > 0;
  if (hasParameters && !textType.test(textAt(method_, 'type'))) return other;
  return choiceOf(returned(method_, 'return_statement', places, of));
}

function variables(node: KnownNode, to: Notes, of: ReadExpression): void {
  for (const one of fields(node, 'declarator'))
    to.declare({
      name: textAt(one, 'name'),
      ...places.scopeOf(node),
      type: typeOf(node),
      value: written(one, 'value', of) ?? injected(node, of),
    });
}

function parameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const function_ = node.parent;
  if (function_ === undefined) return;
  const owner = textAt(function_, 'name');
  const isMember = function_.type === 'record_declaration' || function_.type === 'constructor_declaration';
  const argumentCount = argumentCountOf(
    named(node).length,
    0,
    childOf(node, 'spread_parameter') !== undefined,
  );
  for (const [index, one] of named(node).entries())
    to.declare({
      // `String... topics` has its name a level below.
      name: textAt(childOf(one, 'variable_declarator') ?? one, 'name'),
      ...extent(function_),
      owner: isMember ? owner : undefined,
      type: textAt(one, 'type'),
      value: injected(one, of),
      parameter: { of: owner, index, argumentCount },
    });
}

/** `super("orders")` and `this("orders")` call a constructor of the superclass or of the class itself. */
function constructorCall(node: KnownNode, of: ReadExpression): Expression {
  const class_ = around(node, places.classes);
  const type =
    textAt(node, 'constructor') === 'this' ? part(class_, 'name') : part(part(class_, 'superclass'), 0);
  return callOf(of(type), argumentsOf(node, of), node.startIndex, 'new');
}

/** `type.getAnnotation(SentTo.class)` is whichever annotation of that type the program has. */
function annotationFound(node: KnownNode, of: ReadExpression): Expression | undefined {
  const isFound = findsAnnotation.test(textAt(node, 'name'));
  const type = isFound ? childOf(field(node, 'arguments'), 'class_literal') : undefined;
  return type && callOf(of(type), [], node.startIndex, 'new');
}

/** `String value();` in an annotation's type: what is said where it is used. */
function element(node: KnownNode, to: Notes, of: ReadExpression): void {
  const place = places.scopeOf(node);
  const { owner = '' } = place;
  const said = textAt(node, 'name');
  const parameter = { of: owner, index: said === 'value' ? 0 : -1 };
  to.declare({ name: said, ...place, value: written(node, 'value', of), parameter });
  to.declare({ name: said, ...place, value: reference(said, node.startIndex), isFunction: true });
}

/** What the call that the lambda is given to hands over to its parameters. */
function lambda(node: KnownNode, to: Notes, of: ReadExpression): void {
  const one = field(node, 'parameters');
  const all = one?.type === 'identifier' ? [one] : named(one);
  for (const [index, each] of all.entries()) {
    const value = handedOver(callWith(node, of), index, all.length);
    const said = each.type === 'identifier' ? each.text : textAt(each, 'name');
    if (value !== undefined) to.declare({ name: said, ...extent(node), value });
  }
}
