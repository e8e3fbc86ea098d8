/**
 * Lists the file-level variables for the code lens at the top of a file and for Show Variables. It never has
 * access to the values of secrets.
 */
import type { Localizer } from '../../base/localizer.ts';
import { type KafkaFile, type Span, truncateText } from '../../formats/kafkaFile/syntax.ts';
import { definitionsAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { mayHaveVariables } from '../../formats/kafkaFile/variables/reference.ts';
import { secretMask } from '../../formats/kafkaFile/variables/scope.ts';
import { type Environment, environmentsPath } from '../../services/run/environments.ts';
import type { ClusterEnvironment } from '../../services/run/storedSecrets.ts';
import type { Lens } from './lenses.ts';

export interface VariableListItem {
  readonly name: string;
  readonly value: string;
  /** Where the variable is defined. A `Span` is the location of a definition in the `.kafka` file. */
  readonly origin: 'environment' | 'secret' | Span;
}

const maxVariablesInLens = 3;

/**
 * Lists the environment's variables first, because the variables that the file defines are already visible in
 * the editor.
 */
export function fileVariables(
  file: KafkaFile,
  { values, secrets }: Environment,
): readonly VariableListItem[] {
  const variables: readonly VariableListItem[] = [
    ...[...values].map(([name, value]) => ({ name, value, origin: 'environment' as const })),
    ...secrets.map((name) => ({ name, value: secretMask, origin: 'secret' as const })),
    ...definitionsAt(file).map(({ name, value }) => ({ name: name.text, value: value.text, origin: value })),
  ];
  return [...new Map(variables.map((variable) => [variable.name, variable])).values()];
}

/** Returns no lens for a file without variables. */
export function variablesLens(
  file: KafkaFile,
  uri: string,
  environment: ClusterEnvironment,
  l10n: Localizer,
): readonly Lens[] {
  if (!mayHaveVariables(file.text)) return [];
  const [error] = environment.problems;
  if (error !== undefined) {
    const title = `$(warning) ${l10n.t('{0} has an error', environmentsPath)}`;
    return [{ title, tooltip: error, command: 'eddy.kafkaFile.editEnvironments', arguments: [uri] }];
  }
  const assignments = fileVariables(file, environment).map(
    ({ name, value }) => `${name} = ${truncateText(value.replace(/\s+/g, ' '))}`,
  );
  const overflowText =
    assignments.length > maxVariablesInLens ? [`+${assignments.length - maxVariablesInLens}`] : [];
  const summary =
    [...assignments.slice(0, maxVariablesInLens), ...overflowText].join(', ') || l10n.t('no variables');
  const title = `$(symbol-variable) ${environment.cluster.name}: ${summary}`;
  return [
    { title, tooltip: assignments.join('\n'), command: 'eddy.kafkaFile.showVariables', arguments: [uri] },
  ];
}
