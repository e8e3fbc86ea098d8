/** How Python is read: its nodes as the expressions and declarations of `program.ts`. */
import { isItself } from './callWords.ts';
import { returned, written } from './declarations.ts';
import {
  binary,
  byKey,
  callOf,
  choice,
  choiceOf,
  compared,
  concatenation,
  either,
  element,
  elementOf,
  entry,
  firstOf,
  formatted,
  given,
  inner,
  joined,
  labelled,
  list,
  literal,
  mapping,
  member,
  memberOf,
  name,
  reference,
  right,
  spread,
  syntaxOf,
} from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { around, field, fields, named, part, perFile, textAt } from './nodes.ts';
import { extent, Places, wholeFile } from './places.ts';
import { type Argument, type Declaration, type Expression, lastName, other } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

const places = new Places({
  classes: 'class_definition',
  functions: 'function_definition lambda',
  blocks: 'list_comprehension set_comprehension generator_expression module',
});

export const pythonSyntax = syntaxOf({
  expressions: {
    string: literal,
    concatenated_string: concatenation,
    identifier: name,
    attribute: member('object', 'attribute'),
    subscript: firstOf(topicOfClient, element('value', 'subscript')),
    'parenthesized_expression expression_statement return_statement list_splat as_pattern await': inner(0),
    named_expression: inner('value'),
    interpolation: inner('expression'),
    assignment: inner('right'),
    'list tuple set expression_list': list,
    'list_comprehension set_comprehension generator_expression': (node, of) => ({
      kind: 'sequence',
      items: [of(field(node, 'body'))],
    }),
    dictionary: mapping({ pair: entry('key', 'value'), dictionary_splat: spread }),
    conditional_expression: choice(0, 2),
    boolean_operator: binary({ or: either, and: right }),
    comparison_operator: (node, of) =>
      /^[^"']*[^=!<>]==/.test(node.text)
        ? compared([of(part(node, 0)), of(part(node, 1))], node.startIndex)
        : undefined,
    binary_operator: binary({ '+': joined, '%': formatted }),
    lambda: choice('body'),
    call: (node, of) => callOf(of(calledBy(field(node, 'function'))), argumentsOf(node, of), node.startIndex),
  },
  notes: {
    import_statement: (node, to) => {
      for (const one of named(node)) importedWhole(one, to);
    },
    import_from_statement: importedFrom,
    assignment: assigned,
    named_expression: (node, to, of) =>
      bound(field(node, 'name'), { ...places.scopeOf(node), value: of(field(node, 'value')) }, to),
    as_pattern: (node, to, of) =>
      bound(part(field(node, 'alias'), 0), { ...places.scopeOf(node), value: of(part(node, 0)) }, to),
    'for_statement for_in_clause': loop,
    function_definition: declareFunction,
    lambda_parameters: (node, to, of) => {
      const lambda = node.parent;
      if (lambda === undefined) return;
      for (const [index, one] of named(node).entries())
        bound(one, { ...extent(lambda), value: handedOver(callWith(lambda, of), index) }, to);
    },
    call: called,
  },
});

/** PyKafka's `client.topics["orders"]` is a call by another name. */
function topicOfClient(node: KnownNode, of: ReadExpression): Expression | undefined {
  const topics = field(node, 'value');
  if (textAt(topics, 'attribute') !== 'topics' || !usesPyKafka(node)) return undefined;
  return callOf(of(topics), [{ value: of(field(node, 'subscript')) }], node.startIndex);
}

const usesPyKafka = perFile(({ text }) => text.includes('pykafka'));

/** `producer.send.assert_called_once_with("orders")` says what `producer.send` was called with. */
function calledBy(function_: KnownNode | undefined): KnownNode | undefined {
  const isAsserted = /^assert_(?:any_)?(?:call|await)\w*$/.test(textAt(function_, 'attribute'));
  return isAsserted ? part(function_, 'object') : function_;
}

const listed = given('arguments', {
  keyword_argument: labelled('name', 'value'),
  dictionary_splat: byKey(spread),
});

/** `send(topic for topic in topics)` is given one thing without brackets of its own. */
function argumentsOf(node: KnownNode, of: ReadExpression): readonly Argument[] {
  const all = field(node, 'arguments');
  return all?.type === 'generator_expression' ? [{ value: of(all) }] : listed(node, of);
}

function importedWhole(node: KnownNode, to: Notes): void {
  const module = (field(node, 'name') ?? node).text;
  to.import({ module, local: field(node, 'alias')?.text ?? module.split('.')[0] });
}

function importedFrom(node: KnownNode, to: Notes): void {
  const module = textAt(node, 'module_name');
  const names = fields(node, 'name');
  if (names.length === 0) to.import({ module });
  for (const one of names) {
    const said = (field(one, 'name') ?? one).text;
    const path = module.endsWith('.') ? `${module}${said}` : `${module}.${said}`;
    to.import({ module: path, local: field(one, 'alias')?.text ?? said });
  }
}

function assigned(node: KnownNode, to: Notes, of: ReadExpression): void {
  const left = field(node, 'left');
  const target = of(left);
  // `topic = None` in a class leaves it to those that are made of it.
  const isOpen = field(node, 'right')?.type === 'none';
  const declared = {
    type: field(node, 'type')?.text,
    value: isOpen ? undefined : written(node, 'right', of),
  };
  if (target.kind === 'member' && isItself.test(lastName(target.of) ?? ''))
    to.declare({ name: target.name, ...places.classOf(node), ...declared });
  else if (target.kind === 'member') to.assignMember(target, declared.value ?? other);
  else if (isGlobal(node, left))
    bound(left, { ...places.functionOf(node), ...declared, isAssignment: true }, to);
  else bound(left, { ...places.scopeOf(node), ...declared }, to);
}

/** Whether the function around says `global topic`: then it is another value of what the file declares. */
function isGlobal(node: KnownNode, variable: KnownNode | undefined): boolean {
  const body = field(around(node, places.functions), 'body');
  const statements = named(body).filter(({ type }) => type === 'global_statement');
  return statements.some((one) => named(one).some(({ text }) => text === variable?.text));
}

function loop(node: KnownNode, to: Notes, of: ReadExpression): void {
  const at = node.startIndex;
  // Through a mapping, Python goes by its keys.
  const elements = callOf(reference('iter', at), [{ value: of(field(node, 'right')) }], at);
  bound(field(node, 'left'), { ...places.scopeOf(node), value: elementOf(elements, at) }, to);
}

/** Declares what a target binds: a name, or parts of the value. */
function bound(target: KnownNode | undefined, whole: Omit<Declaration, 'name'>, to: Notes): void {
  if (target?.type === 'identifier') to.declare({ name: target.text, ...whole });
  if (target?.type !== 'pattern_list' && target?.type !== 'tuple_pattern') return;
  const { from, to: end, value } = whole;
  for (const [index, child] of named(target).entries()) {
    const part_ = value === undefined ? other : memberOf(value, String(index), target.startIndex);
    bound(child, { from, to: end, value: part_ }, to);
  }
}

function declareFunction(node: KnownNode, to: Notes, of: ReadExpression): void {
  const said = textAt(node, 'name');
  const place = places.scopeOf(node);
  const decorators = decoratorsOf(node).map(({ text }) => text);
  const isProperty = decorators.some((text) => /^@\w*property\b/.test(text));
  const value = choiceOf(returned(node, 'return_statement', places, of));
  to.declare({
    name: said,
    ...place,
    type: field(node, 'return_type')?.text,
    value,
    isFunction: isProperty ? undefined : true,
  });
  const isMethod = place.owner !== undefined && !decorators.includes('@staticmethod');
  const called_ = said === '__init__' && place.owner !== undefined ? place.owner : said;
  for (const [position, one] of named(field(node, 'parameters')).entries()) {
    const variable = field(one, 'name') ?? (one.type === 'typed_parameter' ? part(one, 0) : one);
    if (variable?.type !== 'identifier') continue;
    const declared = { name: variable.text, ...extent(node) };
    const cases = parametrized(node, variable.text, of);
    if (cases !== undefined) to.declare({ ...declared, value: cases });
    to.declare({
      ...declared,
      type: field(one, 'type')?.text,
      value: written(one, 'value', of),
      parameter: { of: called_, index: isMethod ? position - 1 : position },
    });
  }
}

function decoratorsOf(function_: KnownNode): readonly KnownNode[] {
  const whole = function_.parent;
  return whole?.type === 'decorated_definition'
    ? named(whole).filter(({ type }) => type === 'decorator')
    : [];
}

/** `@pytest.mark.parametrize("topic,count", [("orders", 1)])`: what a test's parameter is in turn. */
function parametrized(function_: KnownNode, name: string, of: ReadExpression): Expression | undefined {
  for (const decorator of decoratorsOf(function_)) {
    const marked = decorator.text.includes('parametrize') ? of(part(decorator, 0)) : other;
    const [names, cases] = marked.kind === 'call' ? marked.arguments : [];
    if (names === undefined || cases === undefined) continue;
    const all = names.value.kind === 'sequence' ? names.value.items : [names.value];
    const texts = all.flatMap((one) => (one.kind === 'text' ? one.value.split(',') : []));
    const index = texts.findIndex((one) => one.trim() === name);
    if (index === -1) continue;
    const at = decorator.startIndex;
    const one = elementOf(cases.value, at);
    return texts.length === 1 ? one : memberOf(one, String(index), at);
  }
  return undefined;
}

/** What `argparse` and Spark's readers say by a call. */
function called(node: KnownNode, to: Notes, of: ReadExpression): void {
  const method = textAt(field(node, 'function'), 'attribute');
  if (method === 'format' && /^\(\s*["']kafka["']\s*\)$/.test(textAt(node, 'arguments')))
    to.import({ module: 'spark.kafka' });
  if (method !== 'add_argument') return;
  const given = argumentsOf(node, of);
  const flag = given.flatMap((one) =>
    one.name === undefined && one.value.kind === 'text' ? [one.value.value] : [],
  );
  const value = given.find((one) => one.name === 'default')?.value ?? other;
  const long = flag.find((one) => one.startsWith('--')) ?? flag[0] ?? '';
  // `arguments.topic` is a member of what `parse_args()` gives.
  const member = long.replace(/^-+/, '').replaceAll('-', '_');
  for (const owner of ['parse_args', 'Namespace']) to.declare({ name: member, ...wholeFile, owner, value });
}
