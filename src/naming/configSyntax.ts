/**
 * The keys of `.eddy/naming.json`, and what each may hold. `media/naming.schema.json` says the same to the
 * editor.
 */

import { findNodeAtLocation, getNodeValue, type Node, type ParseError, parseTree } from 'jsonc-parser';
import { isObject } from '../base/isObject.ts';
import { type Convention, defaultConvention } from './convention.ts';
import { presets } from './presets.ts';
import { type Sentence, sentence } from './sentence.ts';
import { shapeOf, wholeOf } from './shape.ts';
import type { ConfigKeys } from './teamConfig.ts';

export interface ConfigProblem {
  /** Offsets in the text; `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  /** Where in the file: `overrides[0].types`; '' for the whole of it. */
  readonly path: string;
  readonly sentence: Sentence;
}

/** Says what is wrong with a value, undefined when nothing is. */
type Check = (value: unknown) => Sentence | undefined;

export function readConfig(text: string): {
  readonly keys: ConfigKeys;
  readonly problems: readonly ConfigProblem[];
} {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  const [broken] = errors;
  if (root?.type !== 'object' || broken !== undefined) {
    const { offset, length } = broken ?? { offset: 0, length: text.length };
    const why = sentence('Invalid JSON. Write an object in braces, with commas between its properties.');
    return {
      keys: {},
      problems: [{ start: offset, end: offset + Math.max(length, 1), path: '', sentence: why }],
    };
  }
  const problems = objectProblems(root, '', fileKeys);
  return problems.length > 0 ? { keys: {}, problems } : { keys: getNodeValue(root) as ConfigKeys, problems };
}

/**
 * Segments that no template of the file has: most likely a slip of the pen, and without effect. `conventions`
 * are all that the file makes.
 */
export function strayedSegments(text: string, conventions: readonly Convention[]): readonly ConfigProblem[] {
  const shapes = conventions.flatMap((convention) => shapeOf(convention)?.segments ?? []);
  const known = [...new Set(shapes.filter(({ kind }) => kind !== 'fixed').map(({ name }) => name))];
  const root = parseTree(text);
  const overrides = root === undefined ? undefined : findNodeAtLocation(root, ['overrides']);
  return [root, ...(overrides?.children ?? [])].flatMap((object, index) => {
    const content = object === undefined ? undefined : findNodeAtLocation(object, ['segments']);
    const where = index === 0 ? 'segments' : `overrides[${index - 1}].segments`;
    return (content?.children ?? []).flatMap(({ children }) => {
      const key = children?.[0];
      if (key === undefined || known.includes(key.value)) return [];
      const why = sentence(
        'The template has no segment "{0}". Available segments: {1}.',
        key.value,
        known.join(', '),
      );
      return [problem(key, `${where}.${key.value}`, why)];
    });
  });
}

const severities = ['error', 'warning', 'information', 'hint', 'off'];

const conventionKeys: Readonly<Record<string, Check>> = {
  preset: oneOf(Object.keys(presets)),
  template: (value) =>
    typeof value === 'string' && shapeOf({ ...defaultConvention, template: value }) !== undefined
      ? undefined
      : sentence(
          'Invalid template. Write segments in braces with one kind of separator between them, such as "{0}".',
          defaultConvention.template,
        ),
  types: texts,
  domains: texts,
  segments,
  ignore: texts,
  severity: oneOf(severities),
  unusedTopics: flag,
  differentDefaults: flag,
};

const fileKeys: Readonly<Record<string, Check>> = {
  $schema: text,
  ...conventionKeys,
  service: text,
  enforce: flag,
  // Its objects are looked into by `objectProblems`.
  overrides: (value) => (Array.isArray(value) ? undefined : sentence('Expected an array of objects.')),
  baseline: texts,
};

const overrideKeys: Readonly<Record<string, Check>> = { files: texts, ...conventionKeys };

function objectProblems(
  object: Node,
  path: string,
  checks: Readonly<Record<string, Check>>,
): readonly ConfigProblem[] {
  return (object.children ?? []).flatMap(({ children }) => {
    const [key, value] = children ?? [];
    if (key === undefined || value === undefined) return [];
    const name = String(key.value);
    const at = path === '' ? name : `${path}.${name}`;
    const check = checks[name];
    if (check === undefined) {
      const known = Object.keys(checks).filter((one) => one !== '$schema');
      return [
        problem(
          key,
          at,
          sentence('Unknown property "{0}". Allowed properties: {1}.', name, known.join(', ')),
        ),
      ];
    }
    const wrong = check(getNodeValue(value));
    if (wrong !== undefined) return [problem(value, at, wrong)];
    return name === 'overrides'
      ? (value.children ?? []).flatMap((one, index) => override(one, `${at}[${index}]`))
      : [];
  });
}

function override(node: Node, path: string): readonly ConfigProblem[] {
  if (node.type !== 'object') return [problem(node, path, sentence('Expected an array of objects.'))];
  const files = node.children?.some(({ children }) => children?.[0]?.value === 'files') ?? false;
  if (!files) {
    const why = sentence('An override must list the files it applies to, such as "files": ["legacy/**"].');
    return [problem(node, path, why)];
  }
  return objectProblems(node, path, overrideKeys);
}

function problem({ offset, length }: Node, path: string, why: Sentence): ConfigProblem {
  return { start: offset, end: offset + length, path, sentence: why };
}

function flag(value: unknown): Sentence | undefined {
  return typeof value === 'boolean' ? undefined : sentence('Expected true or false.');
}

function text(value: unknown): Sentence | undefined {
  return typeof value === 'string' ? undefined : sentence('Expected a string in quotes.');
}

function texts(value: unknown): Sentence | undefined {
  return Array.isArray(value) && value.every((one) => typeof one === 'string' && one !== '')
    ? undefined
    : sentence('Expected an array of strings, such as ["a", "b"].');
}

function oneOf(values: readonly string[]): Check {
  return (value) =>
    typeof value === 'string' && values.includes(value)
      ? undefined
      : sentence('Expected one of: {0}.', values.join(', '));
}

function segments(value: unknown): Sentence | undefined {
  if (!isObject(value))
    return sentence('Expected an object that maps segment names to their allowed values.');
  for (const content of Object.values(value)) {
    const keys = isObject(content) ? Object.keys(content) : [];
    if (
      !isObject(content) ||
      keys.length === 0 ||
      keys.some((key) => key !== 'values' && key !== 'pattern')
    ) {
      return sentence('A segment needs "values" (an array of strings) or "pattern" (a regular expression).');
    }
    const { values, pattern } = content;
    if (values !== undefined && texts(values) !== undefined) return texts(values);
    if (pattern !== undefined && (typeof pattern !== 'string' || wholeOf(pattern) === undefined)) {
      return sentence('"{0}" is not a valid regular expression.', String(pattern));
    }
  }
  return undefined;
}
