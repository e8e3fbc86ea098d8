/**
 * The keys and values of `.eddy/environments.json`. `media/environments.schema.json` is generated from this
 * rule.
 */

import { invalidNameMessage } from '../../formats/kafkaFile/variables/definitions.ts';
import { isVariableName, variableNamePattern } from '../../formats/kafkaFile/variables/reference.ts';
import { getMember, type JsonNode, printJson } from '../../formats/schema/exactJson.ts';
import {
  annotated,
  described,
  type JsonRule,
  mapOf,
  objectOf,
  onlyTrue,
  problemAt,
  valueRule,
} from '../../formats/schema/jsonRules.ts';

/** The set that applies to every cluster. */
export const sharedSetName = '$shared';

const variableName: JsonRule = {
  schema: {
    pattern: variableNamePattern.source,
    patternErrorMessage:
      'Start with a letter, and use letters, digits, _ and -. The names env and row are reserved.',
  },
  check: (key) =>
    key.type === 'string' && !isVariableName(key.value)
      ? problemAt(key, (l10n) => l10n.t(invalidNameMessage, key.value))
      : [],
};

/** Returns the text of a variable, null for a secret, or undefined for an invalid value. */
export function readVariableValue(node: JsonNode): string | null | undefined {
  if (node.type === 'string') return node.value;
  if (node.type === 'number' || node.type === 'boolean') return printJson(node);
  const secret = getMember(node, 'secret');
  return secret?.type === 'boolean' && secret.value ? null : undefined;
}

const secretExample = '{ "secret": true }';
const secretObject = objectOf(
  {
    secret: described(
      onlyTrue,
      'Eddy asks for the value once and saves it in the secret storage of VS Code.',
    ),
  },
  secretExample,
  { required: ['secret'] },
);

/** Only the schema rejects the other keys of a secret. Eddy ignores them. */
const variableValue = described(
  valueRule(
    { ...secretObject.schema, type: ['string', 'number', 'boolean', 'object'] },
    (node) => readVariableValue(node) !== undefined,
    (l10n) => l10n.t('a string, a number, a boolean or {0}', secretExample),
  ),
  'The value of {{name}} in .kafka files.',
  {
    defaultSnippets: [
      { label: 'text', body: '$1' },
      { label: 'secret', body: { secret: true } },
    ],
  },
);

const variables = mapOf(variableValue, '{ "region": "eu" }', variableName);

export const environmentsRule = annotated(
  objectOf(
    {
      $schema: { schema: { type: 'string' }, check: () => [] },
      [sharedSetName]: described(
        variables,
        "Variables for every cluster. A cluster's own set overrides them.",
      ),
      embedded: described(variables, 'Variables for the embedded cluster.'),
    },
    '{ "embedded": { "region": "eu" } }',
    {
      otherKeys: described(variables, 'Variables for the cluster of this name, or for --env with this name.'),
    },
  ),
  { title: 'Variables of .kafka files, by cluster' },
);
