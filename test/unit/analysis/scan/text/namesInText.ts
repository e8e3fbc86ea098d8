/** Finds the topic names in a file whose format needs no syntax tree. */
import type { NameOccurrence } from '../../../../../src/analysis/scan/recogniserResult.ts';
import { findRecogniser } from '../../../../../src/analysis/scan/recognisers.ts';

export function namesInText(path: string, text: string): readonly NameOccurrence[] {
  return findRecogniser(path)?.find({ path, text, topicProperties: new Set() }).names ?? [];
}
