/**
 * A copy of the page's state in the session storage of the VS Code window. The state that VS Code stores ends
 * with its tab. Only this copy can pass the text that was typed without a host to the tab's replacement.
 */
import { asFields } from './saved.ts';
import { StoredValue } from './storedValue.ts';

const stored = new StoredValue('eddy.windowState', () => sessionStorage);

/** Returns undefined if the copy belongs to a workspace that the window had opened earlier. */
export function readWindowState(workspaceId: string): unknown {
  const copy = asFields(stored.read());
  return copy.workspaceId === workspaceId ? copy.state : undefined;
}

export function writeWindowState(workspaceId: string, state: unknown): void {
  stored.write({ workspaceId, state });
}
