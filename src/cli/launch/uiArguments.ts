/** The options and the output that `ui` and `broker --ui` share. */
import { UsageError } from '../../base/errors.ts';
import { defaultUiPort } from '../definitions/toolDefinitions.ts';
import { parsePort } from './startArguments.ts';

export interface UiAddress {
  readonly port: number;
  /** The origin of a reverse proxy in front of the dashboard. */
  readonly origin: string | undefined;
}

export interface RunningUi {
  /** The address of the dashboard, with its token. */
  readonly link: string;
  /** The same link at the origin of the reverse proxy. */
  readonly forwardedLink: string | undefined;
  openBrowser(): void;
  /** Ends all sessions. Never rejects. */
  close(): Promise<void>;
}

export function parseUiPort(text: string | undefined, option: string): number {
  return parsePort(text, option) ?? Number(defaultUiPort);
}

/** Returns the origin in the form that a browser sends. */
export function parseUiOrigin(text: string | undefined, option: string): string | undefined {
  if (text === undefined) return undefined;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url !== undefined && /^https?:\/\/[\w.:[\]-]{1,260}\/$/.test(url.href)) return url.origin;
  throw new UsageError(`${option} must be one address without a path, such as https://eddy.example.com`);
}

export function announceUi(ui: RunningUi, skipsBrowser: boolean): void {
  process.stdout.write(`ui ${ui.link}\n`);
  if (ui.forwardedLink !== undefined) process.stdout.write(`forwarded ${ui.forwardedLink}\n`);
  if (!skipsBrowser) ui.openBrowser();
}
