/** Underlines the IDs that change after each send. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { findIdRanges } from '../../src/views/dashboard/publish/replaceIds.ts';
import type { SuggestedIds } from '../publish/suggestedIds.ts';

const idMark = Decoration.mark({ class: 'next-id' });

export function underlineIds(ids: SuggestedIds): Extension {
  if (ids.length === 0) return [];
  return EditorView.decorations.compute(['doc'], ({ doc }) => {
    const ranges = findIdRanges(doc.toString(), ids).filter(({ from, to }) => from < to);
    return Decoration.set(ranges.map(({ from, to }) => idMark.range(from, to)));
  });
}
