/** Fills and reads the value editor of the Publish view. Use these instead of `fill` and `inputValue`. */
import type { FrameLocator, Locator, Page } from 'playwright-core';

type Scope = Pick<Page | FrameLocator, 'getByRole'>;

export function valueEditor(scope: Scope): Locator {
  return scope.getByRole('textbox', { name: 'Value', exact: true });
}

/** Replaces the whole value, and leaves the focus in the editor. */
export async function fillValue(scope: Scope, text: string): Promise<void> {
  const editor = valueEditor(scope);
  // `fill` would select only the rendered lines.
  await editor.press('ControlOrMeta+a');
  if (text === '') return await editor.press('Backspace');
  await editor.evaluate((content, pasted) => {
    // A suggestion may have replaced the selected text in the meantime.
    const { view } = Reflect.get(content, 'cmTile').root;
    view.dispatch({ selection: { anchor: 0, head: view.state.doc.length } });
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/** Returns the whole text of the editor, with LF line endings. */
export function readValue(scope: Scope): Promise<string> {
  // The DOM has only the visible lines. This is the path that `EditorView.findFromDOM` uses.
  return valueEditor(scope).evaluate((content) => String(Reflect.get(content, 'cmTile').root.view.state.doc));
}
