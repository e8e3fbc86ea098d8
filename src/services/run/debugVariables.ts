/**
 * Computes the variables that the debugger shows for a block: those in its scope, and any other values that
 * its templates refer to.
 */
import type { KafkaFile, PositionedBlock } from '../../formats/kafkaFile/syntax.ts';
import { referenceAt } from '../../formats/kafkaFile/variables/reference.ts';
import { createBlockScope, maskSecrets, type RunVariables } from '../../formats/kafkaFile/variables/scope.ts';
import { substituteText } from '../../formats/kafkaFile/variables/substitute.ts';

export function getDebugVariables(
  file: KafkaFile,
  block: PositionedBlock,
  variables: RunVariables,
): ReadonlyMap<string, string> {
  // Use a copy of `generated`. Otherwise, inspecting a variable would cache its value for the rest of the
  // run.
  const scope = createBlockScope(file, block, { ...variables, generated: new Map(variables.generated) });
  const text = file.text.slice(block.start, block.end);
  const names = [
    ...[...text.matchAll(/\{\{/g)].flatMap(({ index }) => referenceAt(text, index)?.source ?? []),
    ...scope.definitions.map(({ name }) => name.text),
    ...variables.environment.keys(),
  ];
  return new Map(
    names.flatMap((name) => {
      const result = substituteText(`{{${name}}}`, scope);
      return 'value' in result ? [[name, maskSecrets(result.value, variables)]] : [];
    }),
  );
}
