/**
 * What Rust declares and imports, as the declarations of `program.ts`. `self` and `Self` go by the name of
 * their type.
 */
import { assignment, returned } from './declarations.ts';
import { callOf, choiceOf, elementOf, memberOf, type Note, reference, type Table } from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, named, part, textAt } from './nodes.ts';
import { extent, Places, wholeFile } from './places.ts';
import type { Expression } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';
import { endingAt } from './rustTokens.ts';

const places = new Places({
  classes: 'impl_item trait_item mod_item',
  functions: 'function_item closure_expression function_signature_item',
  blocks: 'block match_arm for_expression if_expression while_expression source_file',
  nameOf: (class_) => (field(class_, 'type') ?? field(class_, 'name'))?.text.replace(/<.*$/s, ''),
});

export const notes: Table<Note> = {
  use_declaration: (node, to) => {
    for (const one of usedBy(field(node, 'argument'))) imported(one, node, to);
  },
  mod_item: (node, to) => {
    // `mod topics;` is a file of its own.
    const local = textAt(node, 'name');
    if (field(node, 'body') === undefined) to.import({ module: `self::${local}`, local });
  },
  'scoped_identifier scoped_type_identifier': (node, to) => {
    // A path in full is used without being imported: `rdkafka::consumer::StreamConsumer`.
    if (/kafka/i.test(node.text) && around(node, new Set(['use_declaration'])) === undefined)
      to.import({ module: node.text, local: textAt(node, 'name') });
  },
  'const_item static_item': (node, to, of) =>
    to.declare({
      name: textAt(node, 'name'),
      ...places.scopeOf(node),
      type: typeOf(field(node, 'type')),
      value: of(field(node, 'value')),
    }),
  'let_declaration let_condition': (node, to, of) =>
    bound(field(node, 'pattern'), field(node, 'type'), of(field(node, 'value')), node, to),
  assignment_expression: assignment(places),
  for_expression: (node, to, of) => {
    const value = elementOf(of(field(node, 'value')), node.startIndex);
    bound(field(node, 'pattern'), undefined, value, field(node, 'body') ?? node, to);
  },
  'parameters closure_parameters': parameters,
  function_item: declareFunction,
  field_declaration: structField,
  struct_expression: structFields,
  enum_variant: variant,
  macro_invocation: lazyStatics,
};

interface Used {
  readonly path: string;
  readonly local?: string;
}

/** `a::{b, c as d, e::*}` → `a::b`, `a::c` as `d`, all of `a::e` */
function usedBy(node: KnownNode | undefined, prefix = ''): readonly Used[] {
  if (node === undefined) return [];
  // `topics::{self, ORDERS}`
  if (node.type === 'self' && prefix !== '') return [used(prefix.slice(0, -'::'.length))];
  const path = (one: KnownNode | undefined) => `${prefix}${one?.text ?? ''}`;
  switch (node.type) {
    case 'scoped_use_list':
      return usedBy(field(node, 'list'), `${path(field(node, 'path'))}::`);
    case 'use_list':
      return named(node).flatMap((one) => usedBy(one, prefix));
    case 'use_wildcard':
      return [{ path: path(named(node)[0]).replace(/::$/, '') }];
    case 'use_as_clause':
      return [{ path: path(field(node, 'path')), local: field(node, 'alias')?.text ?? '' }];
    default:
      return [used(path(node))];
  }
}

function used(path: string): Used {
  return { path, local: path.split('::').at(-1) ?? path };
}

/** Constants may come from a module of the same file. */
function imported({ path, local }: Used, node: KnownNode, to: Notes): void {
  to.import({ module: path, local });
  const [name = '', owner, ...more] = path.split('::').reverse();
  if (local === undefined || owner === undefined || !/^[A-Z][A-Z\d_]*$/.test(name)) return;
  if (more.length > 0 && !/^(?:crate|self|super)/.test(path)) return;
  const value = memberOf(reference(owner, node.startIndex), name, node.startIndex);
  to.declare({ name: local, ...places.scopeOf(node), value });
}

/** A variable, or those of a pattern: `Some(topic)` is what the option holds, `(a, b)` are the elements. */
function bound(
  pattern: KnownNode | undefined,
  type: KnownNode | undefined,
  value: Expression,
  node: KnownNode,
  to: Notes,
): void {
  switch (pattern?.type) {
    case 'identifier':
      to.declare({ name: pattern.text, ...places.scopeOf(node), type: typeOf(type), value });
      break;
    case 'mut_pattern':
    case 'ref_pattern':
    case 'reference_pattern':
      bound(part(pattern, -1), type, value, node, to);
      break;
    case 'tuple_struct_pattern':
      bound(part(pattern, 1), undefined, value, node, to);
      break;
    case 'tuple_pattern':
      for (const [index, one] of named(pattern).entries())
        bound(one, undefined, memberOf(value, String(index), node.startIndex), node, to);
      break;
  }
}

/** A function's or a closure's; a closure's go by what they are called on: `topics.iter().map(|topic| …)`. */
function parameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const function_ = node.parent;
  if (function_ === undefined) return;
  const isClosure = function_.type === 'closure_expression';
  const variable = isClosure && function_.parent?.type === 'let_declaration' ? function_.parent : undefined;
  const called = isClosure ? part(variable, 'pattern')?.text : textAt(function_, 'name');
  const all = named(node).filter(({ type }) => type !== 'self_parameter' && type !== 'attribute_item');
  for (const [index, one] of all.entries())
    to.declare({
      name: (field(one, 'pattern') ?? one).text.replace(aroundName, ''),
      ...extent(function_),
      type: typeOf(field(one, 'type')),
      value: isClosure ? handedOver(callWith(function_, of), index) : undefined,
      parameter: called === undefined ? undefined : { of: called, index },
    });
}

/** `&mut topic` and `State(topic)` declare a `topic`. */
const aroundName = /^(?:&|mut |ref )+|^(?:\w+::)*[A-Z]\w*\((?=\w+\)$)|\)$/g;

function declareFunction(node: KnownNode, to: Notes, of: ReadExpression): void {
  const last = lastOf(field(node, 'body'));
  const given = returned(node, 'return_expression', places, of);
  const place = places.scopeOf(node);
  const type = typeOf(field(node, 'return_type'));
  const name = textAt(node, 'name');
  to.declare({
    // What `Display` writes is what `to_string` gives.
    name: name === 'fmt' ? 'to_string' : name,
    ...place,
    type: type === 'Self' ? (place.owner ?? type) : type,
    value: choiceOf(last === undefined ? given : [of(last), ...given]),
    isFunction: true,
  });
}

/** The expression at the end of a block. */
export function lastOf(block: KnownNode | undefined): KnownNode | undefined {
  const last = named(block).at(-1);
  if (last?.type !== 'expression_statement') return last;
  // `match … { … }` at the end is a statement to the grammar.
  return last.text.endsWith(';') ? undefined : part(last, 0);
}

/** Fields are known wherever their type is. */
function structField(node: KnownNode, to: Notes, of: ReadExpression): void {
  const owner = textAt(around(node, new Set(['struct_item'])), 'name');
  const type = typeOf(field(node, 'type'));
  if (owner !== '')
    to.declare({ name: textAt(node, 'name'), ...wholeFile, owner, type, value: defaultOf(node, of) });
}

/** `#[arg(default_value = "orders")]`, `#[serde(default = "default_topic")]`: the latter names a function. */
function defaultOf(node: KnownNode, of: ReadExpression): Expression | undefined {
  for (const tokens of attributesOf(node)) {
    const isKey = (text: string | undefined) =>
      text !== undefined && /^(?:default(?:_value(?:_t)?)?|serialize|to_string)$/.test(text);
    const key = tokens.findIndex((one, place) => isKey(one?.text) && tokens[place + 1]?.type === '=');
    if (key === -1) continue;
    const end = tokens.findIndex(
      (one, place) => place > key && (one?.type === ',' || place === tokens.length - 1),
    );
    const value = endingAt(tokens, end - 1, of);
    if (tokens[key]?.text !== 'default' || value.kind !== 'text') return value;
    const at = node.startIndex;
    return isFunctionName.test(value.value) ? choiceOf([callOf(reference(value.value, at), [], at)]) : value;
  }
  return undefined;
}

/** envconfig's `default` is the value itself, serde's a function. */
const isFunctionName = /^(?:\w+::)*[a-z]\w*_\w*$/;

/** The tokens of the attributes before a field or a variant. */
function attributesOf(node: KnownNode): readonly (readonly KnownNode[])[] {
  const found: (readonly KnownNode[])[] = [];
  for (let before = node.previous; before?.type === 'attribute_item'; before = before.previous) {
    for (const tokens of before.descendants(['token_tree'])) found.push(tokens.children);
  }
  return found;
}

/** `Settings { topic: "orders" }`: what the fields of the file's own structs hold. */
function structFields(node: KnownNode, to: Notes, of: ReadExpression): void {
  const made = of(node);
  if (made.kind !== 'mapping' || made.type === undefined) return;
  for (const { key, value } of made.entries) to.declare({ name: key, ...wholeFile, owner: made.type, value });
}

/** An entry of an enum is what strum's attribute says, if any. */
function variant(node: KnownNode, to: Notes, of: ReadExpression): void {
  const owner = textAt(around(node, new Set(['enum_item'])), 'name');
  to.declare({ name: textAt(node, 'name'), ...wholeFile, owner, type: owner, value: defaultOf(node, of) });
}

/** `lazy_static! { static ref TOPIC: String = …; }` */
function lazyStatics(node: KnownNode, to: Notes, of: ReadExpression): void {
  const tokens = childOf(node, 'token_tree')?.children;
  if (tokens === undefined || !/(?:^|::)lazy_static$/.test(textAt(node, 0))) return;
  for (const [place, token] of tokens.entries()) {
    const name = tokens[place + 1];
    const end = tokens.findIndex((one, later) => later > place && one?.type === ';');
    if (token?.text !== 'ref' || name === undefined || end === -1) continue;
    to.declare({ name: name.text, ...places.scopeOf(node), value: endingAt(tokens, end - 1, of) });
  }
}

/** The type that the code around belongs to. */
export function implementedBy(node: KnownNode): string | undefined {
  const home = around(node, new Set(['impl_item', 'trait_item']));
  return (part(home, 'type') ?? part(home, 'name'))?.text.replace(/<.*$/s, '');
}

/** `&'a Arc<StreamConsumer>` → `StreamConsumer` */
function typeOf(node: KnownNode | undefined): string | undefined {
  if (node === undefined) return undefined;
  const bare = node.text.replace(/^&(?:\s*'\w+)?\s*(?:mut\s+)?|^(?:dyn|impl)\s+/, '');
  const held =
    /^(?:\w+::)*(?:State|Extension|Data|Arc|Rc|Box|Option|Result|Mutex|RwLock|Lazy|LazyLock|OnceCell|OnceLock)<(.*)>$/s.exec(
      bare,
    )?.[1];
  return held?.replace(/^(?:Arc|Rc|Box|Mutex|RwLock)<(.*)>$/s, '$1').replace(/^(?:dyn|impl)\s+/, '') ?? bare;
}
