/** Distinguishes `name += "-x"`, whose literals are only parts of one value, from `names += "x"`. */
import { type Declaration, type Expression, simpleName, updatedValue } from '../program.ts';
import type { ResolvedValues } from './resolvedValues.ts';

const collectionName = /(?:List|Set|Map|Array|Collection)(?:Of)?\b/;

/** @param resolve returns the values of one of the variable's declarations and assignments */
export function isUpdatedScalar(
  declarations: readonly Declaration[],
  resolve: (declaration: Declaration) => ResolvedValues,
): boolean {
  if (!declarations.some(({ value }) => value === updatedValue)) return false;
  return !declarations.some((declaration) => {
    const { type, value } = declaration;
    const factory = value?.kind === 'call' ? simpleName(value.callee) : undefined;
    return collectionName.test(type ?? factory ?? '') || resolve(declaration).some(isCollection);
  });
}

function isCollection({ kind }: Expression): boolean {
  return kind === 'sequence' || kind === 'mapping';
}
