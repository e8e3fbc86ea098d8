/** How Ruby is read: its nodes as the expressions and declarations of `program.ts`. */
import { returned, written } from './declarations.ts';
import {
  arms,
  binary,
  byKey,
  callOf,
  choice,
  choiceOf,
  compared,
  concatenation,
  either,
  element,
  entryOf,
  formatted,
  given,
  inner,
  joined,
  list,
  literal,
  mapping,
  memberOf,
  name,
  reference,
  spread,
  syntaxOf,
  textBetween,
  textOf,
} from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { field, named, textAt } from './nodes.ts';
import { extent, Places } from './places.ts';
import { type Argument, type Entry, type Expression, other } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

const places = new Places({
  classes: 'class module',
  functions: 'method singleton_method',
  blocks: 'block do_block lambda program',
  nameOf: (class_) => textAt(class_, 'name').split('::').at(-1),
});

export const rubySyntax = syntaxOf({
  expressions: {
    'string delimited_symbol': literal,
    chained_string: concatenation,
    simple_symbol: (node) => textBetween(node, 1, 0),
    'bare_string bare_symbol': textOf,
    'identifier constant instance_variable class_variable global_variable self': name,
    scope_resolution: (node, of) => {
      const scope = field(node, 'scope');
      const said = textAt(node, 'name');
      const at = node.startIndex;
      return scope === undefined ? reference(said, at) : memberOf(of(scope), said, at);
    },
    element_reference: element('object', 1),
    'array string_array symbol_array right_assignment_list': list,
    hash: mapping({ pair }),
    'splat_argument return argument_list interpolation': inner(0),
    'assignment operator_assignment': inner('right'),
    'block_argument lambda block do_block when': inner('body'),
    // What is said last is the value.
    'then else begin parenthesized_statements body_statement block_body': inner(-1),
    'conditional if unless elsif': choice('consequence', 'alternative'),
    case: arms(undefined, 'when else'),
    binary: binary({ '+': joined, '%': formatted, '|| or': either, '==': compared }),
    'call super': called,
  },
  notes: {
    constant: (node, to) => {
      // Bundler requires a program's gems: that a constant is said is all there is of an import.
      if (!isDeclared(node)) to.import({ module: node.text, local: node.text });
    },
    'assignment operator_assignment': assigned,
    'method singleton_method': method,
    'block do_block': blockParameters,
    call: declaring,
  },
});

/** `topic:` alone is the variable of that name. */
function pair(node: KnownNode, of: ReadExpression): readonly Entry[] {
  const key = field(node, 'key');
  if (key === undefined) return [];
  const { key: said, text } = entryOf(key, other, of);
  return [{ key: said, text, value: written(node, 'value', of) ?? reference(said, node.startIndex) }];
}

function called(node: KnownNode, of: ReadExpression): Expression {
  const at = node.startIndex;
  const receiver = field(node, 'receiver');
  const said = field(node, 'method')?.text ?? node.type;
  if (receiver === undefined) return callOf(reference(said, at), argumentsOf(node, of), at);
  return said === 'new'
    ? callOf(of(receiver), argumentsOf(node, of), at, 'new')
    : callOf(memberOf(of(receiver), said, at), argumentsOf(node, of), at);
}

/** Methods whose block makes a value that they give back. */
const takesValueOfBlock = /^(?:fetch|map|flat_map|collect|filter_map)$/;

const listed = given('arguments', { pair: byKey(pair), hash_splat_argument: byKey(spread) });

function argumentsOf(node: KnownNode, of: ReadExpression): readonly Argument[] {
  const block = takesValueOfBlock.test(textAt(node, 'method')) ? written(node, 'block', of) : undefined;
  return [...listed(node, of), ...(block === undefined ? [] : [{ value: block }])];
}

/** True for the name of a class, and for names in another's: `Kafka` in `Shop::Kafka`. */
function isDeclared(node: KnownNode): boolean {
  const above = node.parent;
  if (above === undefined) return false;
  if (places.classes.has(above.type)) return true;
  if (above.type === 'assignment') return field(above, 'left')?.id === node.id;
  const isInAnother = above.type === 'scope_resolution' && field(above, 'scope') !== undefined;
  return isInAnother && field(above, 'name')?.id === node.id;
}

function assigned(node: KnownNode, to: Notes, of: ReadExpression): void {
  const left = field(node, 'left');
  const value = of(field(node, 'right'));
  if (left === undefined) return;
  if (left.type === 'left_assignment_list') {
    for (const [index, one] of named(left).entries()) {
      const part_ = memberOf(value, String(index), node.startIndex);
      to.declare({ name: one.text, ...places.scopeOf(node), value: part_ });
    }
  } else if (left.type.endsWith('variable')) {
    to.declare({ name: left.text, ...places.classOf(node), value });
  } else if (left.type === 'identifier' || left.type === 'constant') {
    to.declare({ name: left.text, ...places.scopeOf(node), value });
  }
}

function method(node: KnownNode, to: Notes, of: ReadExpression): void {
  const said = textAt(node, 'name');
  const place = places.classOf(node);
  const value = choiceOf([...returned(node, 'return', places, of), of(field(node, 'body'))]);
  to.declare({ name: said, ...place, value, isFunction: true });
  const called_ = said === 'initialize' ? (place.owner ?? said) : said;
  for (const [index, one] of named(field(node, 'parameters')).entries())
    to.declare({
      name: (field(one, 'name') ?? one).text,
      ...extent(node),
      value: written(one, 'value', of),
      parameter: { of: called_, index },
    });
}

/** What `topics.each { |topic| … }` hands to its block. */
function blockParameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const call = callWith(node, of);
  // With two parameters the first takes the key of a hash, or an element beside its index or a memo.
  const isOfHash = call?.callee.kind === 'member' && call.callee.of.kind === 'mapping';
  for (const [index, one] of named(field(node, 'parameters')).entries()) {
    const value = index === (isOfHash ? 1 : 0) ? handedOver(call, 0) : undefined;
    to.declare({ name: (field(one, 'name') ?? one).text, ...extent(node), value });
  }
}

/** `require "kafka"`, `attr_reader :topic`, and RSpec's `let(:topic) { … }`. */
function declaring(node: KnownNode, to: Notes, of: ReadExpression): void {
  const said = textAt(node, 'method');
  const all = named(field(node, 'arguments'));
  const [first] = all;
  if (/^attr_(?:reader|accessor)$/.test(said))
    for (const one of all) {
      const attribute = one.text.slice(1);
      const value = reference(`@${attribute}`, node.startIndex);
      to.declare({ name: attribute, ...places.classOf(node), value });
    }
  // `require_relative "kafka/client"`
  const required = /^require/.test(said) ? of(first) : other;
  if (required.kind === 'text') to.import({ module: required.value });
  const block = field(node, 'block');
  if (/^let!?$/.test(said) && block !== undefined && first?.type === 'simple_symbol')
    to.declare({ name: first.text.slice(1), ...places.scopeOf(node), value: of(block) });
}
