/** Turns the fixes of shape warnings into edits of a PRODUCER block. */
import { type BlockEdit, editProducer } from '../../kafkaFile/editProducer.ts';
import type { ProducerBlock } from '../../kafkaFile/syntax.ts';
import type { ShapeFix, ShapeWarning } from './compareShape.ts';

export interface ShapeFixPlan {
  /** Omits the fixes that a block cannot express. */
  readonly fixes: readonly { readonly fix: ShapeFix; readonly edits: readonly BlockEdit[] }[];
  /** The edits for all fixes together. The edits of single fixes can overlap, so they cannot be joined. */
  readonly allEdits: readonly BlockEdit[];
}

export function planShapeFixes(
  block: ProducerBlock,
  warnings: readonly Pick<ShapeWarning, 'fix'>[],
): ShapeFixPlan {
  const fixes = warnings
    .flatMap(({ fix }) => (fix === undefined ? [] : { fix, edits: editProducer(block, fix.apply) }))
    .filter(({ edits }) => edits.length > 0);
  const allEdits = editProducer(block, (text) => fixes.reduce((fixed, { fix }) => fix.apply(fixed), text));
  return { fixes, allEdits };
}
