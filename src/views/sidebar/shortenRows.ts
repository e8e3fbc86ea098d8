/** Fits the names of sibling rows into the side bar. VS Code would cut their end, where they differ. */
import { shortenNames } from '../../base/text/shortenNames.ts';
import { type TreeNode, withView } from './tree.ts';
import type { TopicLayout } from './viewOptions.ts';

/** A longer label hides a count at the side bar's default width. No API reports the actual width. */
const maxLabelLength = 23;

/**
 * @param prefix The start of all names, which the parent row shows.
 * @param maxWholeLength The length of the longest name that is not shortened.
 */
export function shortenRows(
  rows: readonly TreeNode[],
  layout: TopicLayout,
  prefix = '',
  maxWholeLength = maxLabelLength,
): readonly TreeNode[] {
  if (layout === 'list') return rows;
  const getName = ({ view }: TreeNode): string => view.label.slice(prefix.length);
  // A label with a space is a text, and not a name.
  const names = rows.map(getName).filter((name) => !name.includes(' '));
  const labels = shortenNames(names, maxLabelLength);
  return rows.map((row) => {
    const name = getName(row);
    const fits = labels.has(name) && name.length <= maxWholeLength;
    return withShortLabel(row, fits ? name : labels.get(name));
  });
}

export function withShortLabel(row: TreeNode, shortLabel: string | undefined): TreeNode {
  if (shortLabel === undefined || shortLabel === row.view.label) return row;
  return withView(row, { shortLabel });
}
