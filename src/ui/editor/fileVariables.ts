/**
 * The variables that hold for a whole file, as the lens above it and its list show them. Pure; it never has
 * the value of a secret.
 */
import type { Localizer } from '../../base/localizer.ts';
import { type KafkaFile, type Span, truncateText } from '../../kafkaFile/syntax.ts';
import { definitionsAt } from '../../kafkaFile/variables/definitions.ts';
import { mayHaveVariables } from '../../kafkaFile/variables/reference.ts';
import { secretMask } from '../../kafkaFile/variables/scope.ts';
import { type Environment, environmentsPath } from '../../run/environments.ts';
import type { ClusterEnvironment } from './environments.ts';
import type { Lens } from './lenses.ts';

export interface ShownVariable {
  readonly name: string;
  readonly value: string;
  /** A span is its place in the file. */
  readonly origin: 'environment' | 'secret' | Span;
}

const mostInLens = 3;

/** Those of the environment first: the file shows its own anyway. */
export function fileVariables(file: KafkaFile, { values, secrets }: Environment): readonly ShownVariable[] {
  const all: readonly ShownVariable[] = [
    ...[...values].map(([name, value]) => ({ name, value, origin: 'environment' as const })),
    ...secrets.map((name) => ({ name, value: secretMask, origin: 'secret' as const })),
    ...definitionsAt(file).map(({ name, value }) => ({ name: name.text, value: value.text, origin: value })),
  ];
  return [...new Map(all.map((one) => [one.name, one])).values()];
}

/** None for a file without variables. */
export function variablesLens(
  file: KafkaFile,
  uri: string,
  environment: ClusterEnvironment,
  l10n: Localizer,
): readonly Lens[] {
  if (!mayHaveVariables(file.text)) return [];
  const [mistake] = environment.problems;
  if (mistake !== undefined) {
    const title = `$(warning) ${l10n.t('{0} has an error', environmentsPath)}`;
    return [{ title, tooltip: mistake, command: 'eddy.kafkaFile.editEnvironments', arguments: [uri] }];
  }
  const all = fileVariables(file, environment).map(
    ({ name, value }) => `${name} = ${truncateText(value.replace(/\s+/g, ' '))}`,
  );
  const more = all.length > mostInLens ? [`+${all.length - mostInLens}`] : [];
  const listed = [...all.slice(0, mostInLens), ...more].join(', ') || l10n.t('no variables');
  const title = `$(symbol-variable) ${environment.cluster.name}: ${listed}`;
  return [{ title, tooltip: all.join('\n'), command: 'eddy.kafkaFile.showVariables', arguments: [uri] }];
}
