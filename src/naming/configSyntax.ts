/**
 * Validates the keys and values of `.eddy/naming.json`. `media/naming.schema.json` defines the same rules for
 * the editor.
 */

import { findNodeAtLocation, getNodeValue, type Node, type ParseError, parseTree } from 'jsonc-parser';
import { isObject } from '../base/isObject.ts';
import { defaultConvention, type NamingConvention } from './convention.ts';
import { compileSegmentPattern, getNameTemplate } from './nameTemplate.ts';
import { presets } from './presets.ts';
import { type Sentence, sentence } from './sentence.ts';
import type { NamingConfigKeys } from './teamConfig.ts';

export interface NamingConfigProblem {
  /** Offsets in the text. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  /** The JSON path, such as `overrides[0].types`. Empty for the whole file. */
  readonly path: string;
  readonly sentence: Sentence;
}

/** Returns an error message, or undefined if the value is valid. */
type Validator = (value: unknown) => Sentence | undefined;

export function parseNamingConfig(text: string): {
  readonly keys: NamingConfigKeys;
  readonly problems: readonly NamingConfigProblem[];
} {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  const [syntaxError] = errors;
  if (root?.type !== 'object' || syntaxError !== undefined) {
    const { offset, length } = syntaxError ?? { offset: 0, length: text.length };
    const message = sentence('Invalid JSON. Write an object in braces, with commas between its properties.');
    return {
      keys: {},
      problems: [{ start: offset, end: offset + Math.max(length, 1), path: '', sentence: message }],
    };
  }
  const problems = objectProblems(root, '', fileKeys);
  return problems.length > 0
    ? { keys: {}, problems }
    : { keys: getNodeValue(root) as NamingConfigKeys, problems };
}

/**
 * Reports configured segments that appear in no template. They have no effect and are probably typos.
 * `conventions` must include every convention that the file defines.
 */
export function unknownSegmentProblems(
  text: string,
  conventions: readonly NamingConvention[],
): readonly NamingConfigProblem[] {
  const rules = conventions.flatMap((convention) => getNameTemplate(convention)?.segments ?? []);
  const knownNames = [...new Set(rules.filter(({ kind }) => kind !== 'fixed').map(({ name }) => name))];
  const root = parseTree(text);
  const overrides = root === undefined ? undefined : findNodeAtLocation(root, ['overrides']);
  return [root, ...(overrides?.children ?? [])].flatMap((object, index) => {
    const content = object === undefined ? undefined : findNodeAtLocation(object, ['segments']);
    const configPath = index === 0 ? 'segments' : `overrides[${index - 1}].segments`;
    return (content?.children ?? []).flatMap(({ children }) => {
      const key = children?.[0];
      if (key === undefined || knownNames.includes(key.value)) return [];
      const message = sentence(
        'The template has no segment "{0}". Available segments: {1}.',
        key.value,
        knownNames.join(', '),
      );
      return [problemAtNode(key, `${configPath}.${key.value}`, message)];
    });
  });
}

const severities = ['error', 'warning', 'information', 'hint', 'off'];

const conventionKeys: Readonly<Record<string, Validator>> = {
  preset: oneOf(Object.keys(presets)),
  template: (value) =>
    typeof value === 'string' && getNameTemplate({ ...defaultConvention, template: value }) !== undefined
      ? undefined
      : sentence(
          'Invalid template. Write segments in braces with one kind of separator between them, such as "{0}".',
          defaultConvention.template,
        ),
  types: checkStrings,
  domains: checkStrings,
  segments: checkSegments,
  ignore: checkStrings,
  severity: oneOf(severities),
  unusedTopics: checkBoolean,
  differentDefaults: checkBoolean,
};

const fileKeys: Readonly<Record<string, Validator>> = {
  $schema: checkString,
  ...conventionKeys,
  service: checkString,
  enforce: checkBoolean,
  // `objectProblems` validates the elements.
  overrides: (value) => (Array.isArray(value) ? undefined : sentence('Expected an array of objects.')),
  baseline: checkStrings,
};

const overrideKeys: Readonly<Record<string, Validator>> = { files: checkStrings, ...conventionKeys };

function objectProblems(
  object: Node,
  path: string,
  checks: Readonly<Record<string, Validator>>,
): readonly NamingConfigProblem[] {
  return (object.children ?? []).flatMap(({ children }) => {
    const [key, value] = children ?? [];
    if (key === undefined || value === undefined) return [];
    const name = String(key.value);
    const propertyPath = path === '' ? name : `${path}.${name}`;
    const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
    if (check === undefined) {
      const knownNames = Object.keys(checks).filter((item) => item !== '$schema');
      return [
        problemAtNode(
          key,
          propertyPath,
          sentence('Unknown property "{0}". Allowed properties: {1}.', name, knownNames.join(', ')),
        ),
      ];
    }
    const error = check(getNodeValue(value));
    if (error !== undefined) return [problemAtNode(value, propertyPath, error)];
    return name === 'overrides'
      ? (value.children ?? []).flatMap((item, index) => overrideProblems(item, `${propertyPath}[${index}]`))
      : [];
  });
}

function overrideProblems(node: Node, path: string): readonly NamingConfigProblem[] {
  if (node.type !== 'object') return [problemAtNode(node, path, sentence('Expected an array of objects.'))];
  const hasFiles = node.children?.some(({ children }) => children?.[0]?.value === 'files') ?? false;
  if (!hasFiles) {
    const message = sentence(
      'An override must list the files it applies to, such as "files": ["legacy/**"].',
    );
    return [problemAtNode(node, path, message)];
  }
  return objectProblems(node, path, overrideKeys);
}

function problemAtNode({ offset, length }: Node, path: string, message: Sentence): NamingConfigProblem {
  return { start: offset, end: offset + length, path, sentence: message };
}

function checkBoolean(value: unknown): Sentence | undefined {
  return typeof value === 'boolean' ? undefined : sentence('Expected true or false.');
}

function checkString(value: unknown): Sentence | undefined {
  return typeof value === 'string' ? undefined : sentence('Expected a string in quotes.');
}

function checkStrings(value: unknown): Sentence | undefined {
  return Array.isArray(value) && value.every((item) => typeof item === 'string' && item !== '')
    ? undefined
    : sentence('Expected an array of strings, such as ["a", "b"].');
}

function oneOf(values: readonly string[]): Validator {
  return (value) =>
    typeof value === 'string' && values.includes(value)
      ? undefined
      : sentence('Expected one of: {0}.', values.join(', '));
}

function checkSegments(value: unknown): Sentence | undefined {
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
    if (values !== undefined && checkStrings(values) !== undefined) return checkStrings(values);
    if (
      pattern !== undefined &&
      (typeof pattern !== 'string' || compileSegmentPattern(pattern) === undefined)
    ) {
      return sentence('"{0}" is not a valid regular expression.', String(pattern));
    }
  }
  return undefined;
}
