/** The context menu of a message in the list or in a trace. */
import * as l10n from '@vscode/l10n';
import { openContextMenu } from '../controls/contextMenu.ts';
import * as state from './messagesState.ts';
import { listRecordCommands } from './recordCommands.ts';

/** Opens the menu of the current message: at the pointer, or below its row if the user pressed a key. */
export function openRowMenu(event: MouseEvent | KeyboardEvent): void {
  const selected = state.records.value?.selected;
  const grid = document.querySelector<HTMLElement>('.grid.records');
  if (!selected || grid === null) return;
  // Otherwise, the browser or VS Code would also open its own menu.
  event.preventDefault();
  event.stopPropagation();
  const row = document.getElementById(grid.getAttribute('aria-activedescendant') ?? '');
  const { left, bottom } = (row ?? grid).getBoundingClientRect();
  const { x, y } = event instanceof MouseEvent ? event : { x: left, y: bottom };
  openContextMenu({
    label: l10n.t('Message actions'),
    x,
    y,
    owner: grid,
    listItems() {
      // The details arrive shortly after the selection.
      const detail = state.detail.value;
      if (detail === null || !state.isSamePosition(detail, selected)) return [];
      const { resend, sendBack, others } = listRecordCommands(detail);
      return [resend, sendBack, ...others].filter((command) => command !== undefined);
    },
  });
}
