/** Measures the texts that a page displays. */

/** The visible part of one line of a text node. */
export interface TextBox {
  /** The text node's index in the page. */
  node: number;
  text: string;
  left: number;
  right: number;
  top: number;
  bottom: number;
  /** How a parent hides the start or the end of the line. */
  clipping: 'none' | 'scroll' | 'ellipsis' | 'cut';
}

/** Runs in the page, so it cannot use anything outside its body. */
export function measureTexts(): TextBox[] {
  const getClipping = (style: CSSStyleDeclaration): TextBox['clipping'] => {
    if (style.textOverflow === 'ellipsis') return 'ellipsis';
    return ['auto', 'scroll'].includes(style.overflowX) ? 'scroll' : 'cut';
  };
  const clip = (box: TextBox, parent: Element | null): TextBox => {
    if (parent === null) return box;
    const style = getComputedStyle(parent);
    if (style.overflowX !== 'visible' && !['inline', 'contents'].includes(style.display)) {
      const { left, right, top, bottom } = parent.getBoundingClientRect();
      if (box.left < left - 1 || box.right > right + 1) box.clipping = getClipping(style);
      box.left = Math.max(box.left, left);
      box.right = Math.min(box.right, right);
      box.top = Math.max(box.top, top);
      box.bottom = Math.min(box.bottom, bottom);
    }
    return clip(box, parent.parentElement);
  };
  const boxes: TextBox[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = 0; walker.nextNode() !== null; node++) {
    const { parentElement: parent, textContent } = walker.currentNode;
    const text = textContent?.trim() ?? '';
    const isVisible = parent?.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    // The error banner covers a part of the view on purpose.
    if (text === '' || !isVisible || parent?.closest('.vh, .band')) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    for (const { left, right, top, bottom } of range.getClientRects()) {
      boxes.push(clip({ node, text, left, right, top, bottom, clipping: 'none' }, parent));
    }
  }
  return boxes.filter((box) => box.bottom - box.top > 1);
}
