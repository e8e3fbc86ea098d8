/**
 * The debug adapter of one run. It holds the run before a block or step and after a failure, and shows the
 * variables and what was sent and read so far. It knows the Debug Adapter Protocol, and no `vscode`.
 */
import type { Localizer } from '../base/localizer.ts';
import type { Action } from './actions.ts';
import { type Result, resultLines } from './outcome.ts';

export interface DebugRequest {
  readonly seq: number;
  readonly command: string;
  readonly arguments?: {
    readonly source?: { readonly path?: string };
    readonly breakpoints?: readonly { readonly line: number }[];
    readonly variablesReference?: number;
    readonly expression?: string;
    readonly context?: string;
  };
}

export interface StepperOptions {
  readonly source: { readonly name: string; readonly path: string };
  readonly actions: readonly Action[];
  readonly l10n: Localizer;
  send(message: object): void;
  /** The user has stopped the session. */
  cancel(): void;
}

interface Variable {
  readonly name: string;
  readonly value: string;
  readonly variablesReference: number;
}

type Place = Pick<Action, 'title' | 'line'>;

const threadId = 1;

export class Stepper {
  readonly #options: StepperOptions;
  readonly #done: Variable[] = [];
  /** By `variablesReference`, of which 0 is none. */
  readonly #lists: (readonly Variable[])[] = [[]];
  #variables: ReadonlyMap<string, string> = new Map();
  #breakpoints: readonly (number | undefined)[] = [];
  #place: Place = { title: '', line: 0 };
  #mode: 'stepping' | 'running' | 'ended' = 'running';
  #sequence = 0;
  #release = (): void => {};
  /** Resolves when the editor has sent its breakpoints. */
  readonly configured = this.#hold();

  constructor(options: StepperOptions) {
    this.#options = options;
  }

  async before(action: Action, variables = this.#variables): Promise<void> {
    this.#variables = variables;
    if (this.#breakpoints.includes(action.line)) await this.#stop(action, 'breakpoint');
    else if (this.#mode === 'stepping') await this.#stop(action, 'step');
  }

  async after(result: Result): Promise<void> {
    const { title, text, state, messages, kind } = result;
    const children = messages.map(([place = '', ...fields]) =>
      this.#variable(
        place,
        '',
        fields.map((field) => this.#field(field)),
      ),
    );
    this.#done.push(this.#variable(title, text.split('\n')[0] ?? '', children));
    this.#event('output', { category: 'stdout', output: `${resultLines(result).join('\n')}\n` });
    if (kind !== 'problem' && (state === 'failed' || state === 'errored'))
      await this.#stop(result, 'exception', text);
  }

  end(): void {
    if (this.#mode !== 'ended') this.#event('terminated');
    this.#mode = 'ended';
    this.#release();
  }

  handle(request: DebugRequest): void {
    const { seq, command } = request;
    this.#send({ type: 'response', request_seq: seq, command, success: true, body: this.#answer(request) });
    if (command === 'initialize') this.#event('initialized');
    else if (this.#mode !== 'ended') this.#steer(command);
  }

  #steer(command: string): void {
    switch (command) {
      case 'pause':
        this.#mode = 'stepping';
        return;
      case 'configurationDone':
        // Without breakpoints, debugging would be the same as running.
        this.#mode = this.#breakpoints.length === 0 ? 'stepping' : 'running';
        break;
      case 'next':
      case 'stepIn':
        this.#mode = 'stepping';
        break;
      case 'continue':
      case 'stepOut':
        this.#mode = 'running';
        break;
      case 'disconnect':
        this.#mode = 'ended';
        this.#options.cancel();
        break;
      default:
        return;
    }
    this.#release();
  }

  #answer({ command, arguments: given = {} }: DebugRequest): object {
    const { source, l10n } = this.#options;
    switch (command) {
      case 'initialize':
        return { supportsConfigurationDoneRequest: true };
      case 'setBreakpoints':
        return { breakpoints: this.#setBreakpoints(given) };
      case 'threads':
        return { threads: [{ id: threadId, name: source.name }] };
      case 'stackTrace':
        return {
          totalFrames: 1,
          stackFrames: [{ id: 1, name: this.#place.title, source, line: this.#place.line + 1, column: 1 }],
        };
      case 'scopes': {
        const variables = [...this.#variables].map(([name, value]) => this.#variable(name, value));
        const scopes = [
          this.#variable(l10n.t('Published and read'), '', this.#done),
          this.#variable(l10n.t('Variables'), '', variables),
        ];
        return { scopes: scopes.filter(({ variablesReference }) => variablesReference > 0) };
      }
      case 'variables':
        return { variables: this.#lists[given.variablesReference ?? 0] ?? [] };
      case 'evaluate': {
        const name = given.expression ?? '';
        // Copy Value asks for the value itself.
        const isCopy = given.context === 'variables' || given.context === 'clipboard';
        const result = isCopy ? name : (this.#variables.get(name) ?? l10n.t('not a variable of this block'));
        return { result, variablesReference: 0 };
      }
      default:
        return {};
    }
  }

  /** One inside a block moves to its first line. */
  #setBreakpoints({ source, breakpoints = [] }: NonNullable<DebugRequest['arguments']>): readonly object[] {
    if (source?.path !== this.#options.source.path) return breakpoints.map(() => ({ verified: false }));
    const { actions } = this.#options;
    this.#breakpoints = breakpoints.map(
      ({ line }) => (actions.findLast((action) => action.line < line) ?? actions[0])?.line,
    );
    return this.#breakpoints.map((line) =>
      line === undefined ? { verified: false } : { verified: true, line: line + 1 },
    );
  }

  async #stop(place: Place, reason: string, text?: string): Promise<void> {
    if (this.#mode === 'ended') return;
    this.#place = place;
    const held = this.#hold();
    this.#event('stopped', { reason, threadId, text, allThreadsStopped: true });
    await held;
  }

  #hold(): Promise<void> {
    return new Promise((resolve) => {
      this.#release = resolve;
    });
  }

  #field(line: string): Variable {
    const colon = line.indexOf(': ');
    return this.#variable(line.slice(0, colon), line.slice(colon + 2));
  }

  #variable(name: string, value: string, children: readonly Variable[] = []): Variable {
    return { name, value, variablesReference: children.length === 0 ? 0 : this.#lists.push(children) - 1 };
  }

  #event(event: string, body: object = {}): void {
    this.#send({ type: 'event', event, body });
  }

  #send(message: object): void {
    this.#sequence += 1;
    this.#options.send({ seq: this.#sequence, ...message });
  }
}
