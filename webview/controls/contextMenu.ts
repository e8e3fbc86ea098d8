/** A menu that opens at the pointer, or below an element. It closes when it loses the focus. */
import { effect } from '@preact/signals-core';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import { icon } from './icons.ts';
import { type MenuItemOptions, moveFocus } from './moreMenu.ts';

interface ContextMenuOptions {
  readonly label: string;
  readonly x: number;
  readonly y: number;
  /** The element that receives the focus when the menu closes. */
  readonly owner: HTMLElement;
  /** Can read signals. The menu is invisible until it has items, and closes if it loses them. */
  listItems(): readonly MenuItemOptions[];
}

const windowMarginPx = 4;

export function isContextMenuKey(event: KeyboardEvent): boolean {
  return event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
}

export function openContextMenu({ label, x, y, owner, listItems }: ContextMenuOptions): void {
  const menu = document.createElement('div');
  menu.className = 'more-popover context-menu';
  menu.role = 'menu';
  menu.ariaLabel = label;
  menu.tabIndex = -1;
  // An automatic popover would close when the user releases the mouse button that opened it.
  menu.popover = 'manual';
  (owner.closest('main') ?? document.body).append(menu);
  menu.showPopover();
  menu.focus();

  let isOpen = true;
  let hasItems = false;
  const remove = (): void => {
    if (!isOpen) return;
    isOpen = false;
    stopRendering();
    menu.remove();
  };
  const close = (): void => {
    remove();
    owner.focus();
  };
  const stopRendering = effect(() => {
    const items = listItems();
    if (hasItems && items.length === 0) return close();
    hasItems = items.length > 0;
    render(
      items.map((item) => renderItem(item, close)),
      menu,
    );
    menu.style.left = `${Math.max(0, Math.min(x, innerWidth - menu.offsetWidth - windowMarginPx))}px`;
    menu.style.top = `${Math.max(0, Math.min(y, innerHeight - menu.offsetHeight - windowMarginPx))}px`;
    if (document.activeElement === menu) moveFocus(menu, menu, 1);
  });
  menu.addEventListener('contextmenu', (event) => event.preventDefault());
  menu.addEventListener('keydown', (event) => onKeyDown(event, menu, close));
  // Safari does not focus a pressed button.
  menu.addEventListener('mousedown', (event) => event.preventDefault());
  menu.addEventListener('focusout', ({ relatedTarget }) => {
    if (!menu.contains(relatedTarget as Node | null)) remove();
  });
}

function renderItem(item: MenuItemOptions, close: () => void): TemplateResult {
  const onClick = (): void => {
    close();
    item.onPress();
  };
  return html`<button type="button" role="menuitem" class="more-item" title=${item.tooltip ?? nothing} ?disabled=${item.disabled ?? false} @click=${onClick}
    >${item.icon === undefined ? nothing : icon(item.icon)}${item.label}</button>`;
}

function onKeyDown(event: KeyboardEvent, menu: HTMLElement, close: () => void): void {
  const { key } = event;
  const target = event.target as HTMLElement;
  if (key === 'Escape' || key === 'Tab') close();
  else if (key === 'ArrowDown') moveFocus(menu, target, 1);
  else if (key === 'ArrowUp') moveFocus(menu, target, -1);
  else if (key === 'Home') moveFocus(menu, menu, 1);
  else if (key === 'End') moveFocus(menu, menu, -1);
  else return;
  event.preventDefault();
  event.stopPropagation();
}
