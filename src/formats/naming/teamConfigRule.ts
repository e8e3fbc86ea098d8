/** The keys and values of `.eddy/naming.json`. `media/naming.schema.json` is generated from this rule. */

import {
  annotated,
  boolean,
  both,
  described,
  type JsonRule,
  listOf,
  mapOf,
  objectOf,
  oneOf,
  problemAt,
  string,
  valueRule,
} from '../schema/jsonRules.ts';
import { defaultConvention } from './convention.ts';
import { compileSegmentPattern, getNameTemplate } from './nameTemplate.ts';
import { presets } from './presets.ts';

const anyString = valueRule(
  { type: 'string' },
  (node) => node.type === 'string',
  (l10n) => l10n.t('a string in quotes'),
);
const strings = listOf(
  string((l10n) => l10n.t('a non-empty string in quotes')),
  '["a", "b"]',
);

const template: JsonRule = {
  schema: {
    type: 'string',
    pattern: createTemplatePattern(),
    patternErrorMessage:
      'Write segments in braces, with one kind of separator between them. At least one segment must be required.',
  },
  check: (node) => {
    if (node.type === 'string' && getNameTemplate({ ...defaultConvention, template: node.value })) return [];
    return problemAt(node, (l10n) =>
      l10n.t(
        'Invalid template. Write segments in braces with one kind of separator between them, such as "{0}".',
        defaultConvention.template,
      ),
    );
  },
};

const segmentPattern = both(anyString, {
  schema: { format: 'regex' },
  check: (node) =>
    node.type === 'string' && compileSegmentPattern(node.value) === undefined
      ? problemAt(node, (l10n) => l10n.t('"{0}" is not a valid regular expression.', node.value))
      : [],
});

const segment = both(
  objectOf(
    {
      values: described(strings, 'List of allowed values.'),
      pattern: described(
        segmentPattern,
        'Regular expression that must match the whole segment. If it allows the separator, the segment can have several parts.',
      ),
    },
    '{ "values": ["a", "b"] }',
  ),
  {
    schema: { minProperties: 1 },
    check: (node) =>
      node.type === 'object' && node.members.length === 0
        ? problemAt(node, (l10n) =>
            l10n.t('A segment needs "values" (an array of strings) or "pattern" (a regular expression).'),
          )
        : [],
  },
);

/** The keys that both the file and each override can have. */
const conventionKeys = {
  preset: described(
    oneOf(Object.keys(presets)),
    'Predefined naming convention. Other properties override parts of it.',
    {
      enumDescriptions: Object.values(presets).map(
        ({ keys, example }) => `${keys.template}, such as ${example}`,
      ),
    },
  ),
  template: described(
    template,
    'Format of topic names: segments in braces, with one kind of separator (".", "-", or "_") between them. Text outside braces is fixed. {name?} is optional, {name+} takes one or more parts, and {name*} takes any number.',
    {
      examples: ['{domain}.{type}.{description}.{version}', '{domain}.{event+}.{version?}'],
      default: defaultConvention.template,
    },
  ),
  types: described(strings, 'Allowed values for {type}.', { default: defaultConvention.types }),
  domains: described(strings, 'Allowed values for {domain}. If empty, any value is allowed.', {
    examples: [['order', 'pay', 'coupon']],
  }),
  segments: described(
    mapOf(segment, '{ "region": { "values": ["eu", "us"] } }'),
    'Allowed values of other segments, by segment name.',
    { examples: [{ description: { pattern: '[a-z]+(_[a-z]+)*' } }] },
  ),
  ignore: described(
    strings,
    'Names to exclude from the naming convention. * matches any text, and ? matches one character.',
    { examples: [['legacy-*']] },
  ),
  severity: described(
    oneOf(['error', 'warning', 'information', 'hint', 'off']),
    'Severity of problems with names that break the naming convention. Invalid and colliding names are always reported.',
    { default: defaultConvention.severity },
  ),
  unusedTopics: described(
    boolean,
    'Report topics that code only publishes to, or only reads, as information.',
    { default: true },
  ),
  differentDefaults: described(
    boolean,
    'Report default topic names in code that differ from the configuration, as information.',
    { default: true },
  ),
};

const overrideExample = '{ "files": ["legacy/**"], "severity": "off" }';
const override = objectOf(
  {
    files: described(strings, 'Patterns in .gitignore syntax, relative to the folder that contains .eddy.', {
      examples: [['legacy/**']],
    }),
    ...conventionKeys,
  },
  overrideExample,
  { required: ['files'] },
);

const fileKeys = {
  $schema: described(anyString, 'Location of this schema, for editors without Eddy.'),
  ...conventionKeys,
  service: described(anyString, 'Service to suggest for names without one.', { examples: ['ecommerce'] }),
  enforce: described(
    boolean,
    'Do not allow new topics whose names break the naming convention. Clients of the embedded cluster get a POLICY_VIOLATION error.',
    { default: false },
  ),
  overrides: described(
    listOf(override, `[${overrideExample}]`),
    'Different rules for some files. If several overrides match a file, the last one applies.',
  ),
  baseline: described(
    strings,
    'Existing names that are excluded from the naming convention. Remove a name after you rename the topic.',
  ),
};

export const teamConfigRule = annotated(objectOf(fileKeys, '{ "preset": "eddy" }'), {
  title: 'Naming convention for Kafka topics',
  description:
    'Applies to files in the editor, Create Topic, the embedded cluster, and the command line. Properties in this file override the eddy.naming.* settings. For missing properties, the settings apply.',
  examples: [{ preset: 'eddy', domains: ['order', 'pay', 'coupon'], service: 'ecommerce' }],
  defaultSnippets: [
    {
      label: 'convention',
      description: 'Default naming convention with your domains',
      body: { preset: 'eddy', domains: ['$1'] },
    },
  ],
});

/** Returns the syntax of `getNameTemplate` as a regular expression, for editors that use the schema. */
function createTemplatePattern(): string {
  const hasSegment = String.raw`(?=.*\{)`;
  const hasNoDuplicate = String.raw`(?!.*(\{[^}?+*]*)[?+*]?\}.*\1[?+*]?\})`;
  const hasRequiredSegment = String.raw`(?!(\{[^}]*[?*]\}[._-]?)+$)`;
  const joinedBy = (separator: string, inNames: string, inFixedText: string): string => {
    const part = String.raw`(\{[A-Za-z][A-Za-z0-9${inNames}]*[?+*]?\}|[A-Za-z0-9${inFixedText}]+)`;
    return `${part}(${separator}${part})*`;
  };
  const forms = [joinedBy('\\.', '_-', '_-'), joinedBy('-', '_', '._'), joinedBy('_', '-', '.-')];
  return `^${hasSegment}${hasNoDuplicate}${hasRequiredSegment}(${forms.join('|')})$`;
}
