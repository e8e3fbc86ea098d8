/** The values that the page of `eddy ui` stores in the browser. */
import { StoredValue } from '../page/storedValue.ts';

/** The values that all tabs of one port share. */
export const token = new StoredValue('eddy.token', () => localStorage);
export const hostState = new StoredValue('eddy.hostState', () => localStorage);
export const closedDrafts = new StoredValue('eddy.closedDrafts', () => localStorage);

/** The values of one tab. They survive a reload. */
export const tabId = new StoredValue('eddy.tabId', () => sessionStorage);
export const pageState = new StoredValue('eddy.page', () => sessionStorage);
export const largeValue = new StoredValue('eddy.largeValue', () => sessionStorage);
/** The warning that the page shows after it has reconnected or reloaded. */
export const reconnectWarning = new StoredValue('eddy.reconnectWarning', () => sessionStorage);
