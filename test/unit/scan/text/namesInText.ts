/** The names in a text of a format that needs no syntax tree. */
import type { Occurrence } from '../../../../src/scan/recogniser.ts';
import { recogniserOf } from '../../../../src/scan/recognisers.ts';

export function namesInText(path: string, text: string): readonly Occurrence[] {
  return recogniserOf(path)?.find({ path, text, topicProperties: new Set() }).names ?? [];
}
