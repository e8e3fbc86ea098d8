/** The keys of the value editor, and their separation from VS Code's own commands. */
import { acceptCompletion, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, historyKeymap, redo, selectAll } from '@codemirror/commands';
import { foldKeymap } from '@codemirror/language';
import { nextDiagnostic } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import { type Command, type EditorView, keymap } from '@codemirror/view';

/** Tab accepts an open suggestion. Otherwise, it moves the focus. The tab handles Ctrl+Enter. */
export const editorKeys: Extension = keymap.of([
  ...closeBracketsKeymap,
  ...searchKeymap,
  ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'),
  ...historyKeymap,
  ...foldKeymap,
  { key: 'Mod-Shift-z', run: redo, preventDefault: true },
  { key: 'Tab', run: acceptCompletion },
  { key: 'F8', run: nextDiagnostic },
]);

export function takeOverHostCommands(view: EditorView, undo: Command): void {
  const menuCommands: Readonly<Record<string, Command>> = { undo, redo, selectAll };
  // VS Code runs its own command for every key that reaches the window, even if the key was handled. The
  // clipboard keys must reach it, and they have no binding here.
  view.dom.addEventListener('keydown', (event) => {
    if (event.defaultPrevented) event.stopPropagation();
  });
  // VS Code's menus call `execCommand`, which fires no event that can be cancelled. The browser's commands
  // would use another history, and only the rendered lines.
  const runInBrowser = document.execCommand.bind(document);
  document.execCommand = (name, ...rest): boolean => {
    const command = view.root.activeElement === view.contentDOM ? menuCommands[name] : undefined;
    return command === undefined ? runInBrowser(name, ...rest) : command(view);
  };
}
