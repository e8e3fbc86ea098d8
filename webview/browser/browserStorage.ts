/** The values that the page of `eddy ui` stores in the browser. */
import { StoredValue } from '../page/storedValue.ts';

/** The values that all tabs of one port share. */
export const token = new StoredValue('eddy.token', () => localStorage);
export const hostState = new StoredValue('eddy.hostState', () => localStorage);

/** The values of one tab. They survive a reload. */
export const pageState = new StoredValue('eddy.page', () => sessionStorage);
export const largeValue = new StoredValue('eddy.largeValue', () => sessionStorage);
/** The warning that the page shows after it has reconnected. */
export const reconnectWarning = new StoredValue('eddy.reconnectWarning', () => sessionStorage);
